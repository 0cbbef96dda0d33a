# yaml-language-server: $schema=../docs/reference/schema.json
# Rule × attack × heterogeneity, with two liars among ten clients: gossip sweep examples/liars.yaml (docs/how-to/lying-nodes.md)
experiment:
  purpose: paper
  problem: { loss: softmax, l2: 0.001, data: data/digits.csv, scale: 16, test: 0.2 }
  clients: 10
  method: { name: fedavg, local: { step-size: 1 } }
  stop: { time: 100 }
  record: { every: 10, optimum: never }
variants:
  clients:
    alike: { problem.split: iid }
    unlike: { problem.split: { kind: dirichlet, alpha: 0.3 } }
  attack:
    none: {}
    label-flip: { nodes.attack: { kind: label-flip, nodes: [0, 9] } }
    sign: { nodes.attack: { kind: sign, nodes: [0, 9] } }
    inner-product: { nodes.attack: { kind: inner-product, nodes: [0, 9] } }
    little-is-enough: { nodes.attack: { kind: little-is-enough, nodes: [0, 9] } }
    silent: { nodes.attack: { kind: silent, nodes: [0, 9] } }
  rule:
    mean: {}
    median: { method.aggregator: { kind: median, liars: 2 } }
    trimmed: { method.aggregator: { kind: trimmed, liars: 2 } }
    krum: { method.aggregator: { kind: krum, liars: 2 } }
    multi-krum: { method.aggregator: { kind: multi-krum, liars: 2 } }
    geometric: { method.aggregator: { kind: geometric, liars: 2 } }
    centred: { method.aggregator: { kind: centred, liars: 2, clip: 0.1 } }
    nnm+trimmed: { method.aggregator: { kind: trimmed, liars: 2, nearest-neighbour-mixing: true } }
measure: test-accuracy
