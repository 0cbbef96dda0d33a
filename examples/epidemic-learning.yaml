# yaml-language-server: $schema=../docs/reference/schema.json
# New random neighbours in each round beat fixed ones (de Vos et al., 2023): gossip sweep examples/epidemic-learning.yaml
experiment:
  purpose: paper
  problem:
    loss: softmax
    data: data/digits.csv
    test: 0.2
    scale: 16
    bias: true
    batch: 8
    split: { kind: dirichlet, alpha: 0.1 }   # most nodes have two or three digits
  method: { name: d-sgd, step-size: 0.5, local-steps: 3 }
  stop: { time: 100 }
  record: { every: 5, optimum: never }
variants:
  topology:
    fixed: { graph: "regular:96,d=3" }
    epidemic: { graph: { spec: "regular:96,d=3", draws: 100, every: 1 } }
    complete: { graph: complete:96 }
measure: node-accuracy-mean
seeds: 3
