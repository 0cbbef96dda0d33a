# yaml-language-server: $schema=../docs/reference/schema.json
# Base-(k+1) graphs reach exact consensus on any number of nodes (Takezawa et al., 2023): gossip sweep examples/base-graphs.yaml
experiment:
  purpose: paper
  problem:                         # each node starts from the fit to its own rows
    loss: least-squares
    l2: 0.01
    data: data/breast_cancer.csv
    split: sorted
    standardise: true
    bias: true
  method: { name: d-sgd, step-size: 0 }    # plain averaging in rounds; the error is the distance to the mean
  stop: { error: 1.0e-24, time: 20 }
sweep:
  graph: [ring:25, exponential:25, one-peer-exponential:25, "base:25,1", "base:25,2", "base:25,4"]
