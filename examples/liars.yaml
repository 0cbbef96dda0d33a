# yaml-language-server: $schema=../docs/reference/schema.json
# Rule × attack × heterogeneity, with two liars among ten clients: gossip sweep examples/liars.yaml (docs/how-to/lying-nodes.md)
experiment:
  problem: { loss: logistic, l2: 0.1, data: data/breast_cancer.csv, standardise: true }
  clients: 10
  method: { name: fedavg, local: { step-size: 0.5 } }
  nodes: { attack: { nodes: [0, 9] } }
  stop: { time: 200 }
  record: { every: 10 }
sweep:
  problem.split: [iid, sorted]
  nodes.attack.kind: [label-flip, sign, inner-product, little-is-enough, constant, silent]
variants:
  rule:
    mean: {}
    median: { method.aggregator: { kind: median, liars: 2 } }
    trimmed: { method.aggregator: { kind: trimmed, liars: 2 } }
    krum: { method.aggregator: { kind: krum, liars: 2 } }
    multi-krum: { method.aggregator: { kind: multi-krum, liars: 2 } }
    geometric: { method.aggregator: { kind: geometric, liars: 2 } }
    centred: { method.aggregator: { kind: centred, liars: 2, clip: 0.1 } }
    mixed+trimmed: { method.aggregator: { kind: trimmed, liars: 2, nearest-neighbour-mixing: true } }
