apiVersion: v2
name: gossip
description: One experiment on a cluster of pods that gossip, with nobody in the middle.
type: application
version: 0.9.0
appVersion: "0.9.0"
# the pod's ordinal as a label came with 1.28
kubeVersion: ">=1.28.0-0"
keywords: [optimization, decentralized, gossip, federated]
