# yaml-language-server: $schema=../docs/reference/schema.json
# Spot machines come and go as a trace says, and three methods meet the same absences: gossip sweep examples/preemptions.yaml
experiment:
  purpose: paper
  problem:
    loss: logistic
    l2: 0.01
    data: data/breast_cancer.csv
    standardise: true
  graph: grid:4x4
  nodes: { downtime: { file: data/preemptions.csv } }
  stop: { error: 1.0e-2, time: 2000 }
variants:
  method:
    dadao: { method: { name: dadao, constants: tuned }, edge-rates.total: 32 }
    ad-psgd: { method: ad-psgd, edge-rates.total: 32 }
    d-sgd: { method: d-sgd }
seeds: 3
