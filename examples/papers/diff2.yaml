# yaml-language-server: $schema=../../docs/reference/schema.json
# DIFF2 beside private gradient descent, which is every: 1, at the same epsilon: gossip sweep examples/papers/diff2.yaml
experiment:
  purpose: paper
  problem: { loss: logistic, l2: 0.1, data: ../data/breast_cancer.csv, standardise: true }
  clients: { count: 8 }
  method: { name: fedavg, protocol: { kind: diff2 }, local: { step-size: 0.2 } }
  privacy: { epsilon: 3, clip: 2 }
  stop: { time: 30 }
sweep:
  method.protocol.every: [1, 10]
measure: suboptimality
seeds: 3
