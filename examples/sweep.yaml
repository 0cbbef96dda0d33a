# yaml-language-server: $schema=../docs/reference/schema.json
# Four methods on two graphs with five seeds, compared with DADAO seed by seed: gossip sweep examples/sweep.yaml
experiment:
  purpose: paper
  problem:
    loss: least-squares
    l2: 0.1
    data: data/breast_cancer.csv
    split: { kind: dirichlet, alpha: 0.5 }
    standardise: true
  stop: { error: 1.0e-6, time: 5000 }
sweep:
  graph: [grid:4x4, star:16]
variants:                          # each changes several keys at once
  method:
    DADAO: { method: dadao }
    ADOM+: { method: { name: adom-plus, multi-consensus: true } }
    EXTRA: { method: extra }
    MSDA: { method: msda }
seeds: 5                           # a seed means the same split, clocks and start in every cell
pair: { method: DADAO }
