# yaml-language-server: $schema=../docs/reference/schema.json
# Cliques that hold all classes come near the complete graph (Bellet et al., 2022): gossip sweep examples/d-cliques.yaml
experiment:
  purpose: paper
  problem:
    loss: softmax
    data: data/digits.csv
    test: 0.2
    scale: 16
    bias: true
    batch: 8
    split: { kind: classes, classes: 1 }     # one digit a node; ten nodes in a row have all ten
  method: { name: d-sgd, step-size: 0.5 }
  stop: { time: 200 }
  record: { every: 10, optimum: never }
variants:
  topology:
    ring: { graph: ring:100 }
    d-cliques: { graph: data/d-cliques.edges }
    complete: { graph: complete:100 }
measure: node-accuracy-mean
seeds: 3
