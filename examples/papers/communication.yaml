# yaml-language-server: $schema=../../docs/reference/schema.json
# What a byte buys: Fashion-MNIST (Debian's dataset-fashion-mnist), 1920 gradients per node, every step size by the same search.
# Unless its name says otherwise, each method sends as many bytes as 96 whole models per node. See docs/measurements.md.
experiment:
  purpose: paper
  problem:
    loss: torch
    data: /usr/share/datasets/fashion-mnist/train-images-idx3-ubyte.gz
    test: /usr/share/datasets/fashion-mnist/t10k-images-idx3-ubyte.gz
    scale: 255
    batch: 16
variants:
  model:
    MLP: { problem.model: mlp, problem.hidden: [48] }
    CNN: { problem.model: cnn }
    transformer: { problem.model: transformer }
  nodes:
    16: { graph: { spec: "ring:16" }, clients: { count: 16 } }
    64: { graph: { spec: "ring:64" }, clients: { count: 64 } }
  data:
    alike: { problem.split: iid }
    unlike: { problem.split: { kind: dirichlet, alpha: 0.1 } }
  links: # a gradient takes 1 ms
    data centre: { links: { latency: 0.1, bandwidth: 10000 } }
    home: { links: { latency: 20, bandwidth: 20 } }
  method:
    FedAvg:
      { graph.spec: null, stop.time: 48, record.every: 6, method: { name: fedavg, local: { steps: 40, decay: 0.25 } } }
    FedAvgM:
      { graph.spec: null, stop.time: 48, record.every: 6, method: { name: fedavg, server: { kind: momentum, beta: 0.5 }, local: { steps: 40, decay: 0.25 } } }
    outer Nesterov:
      { graph.spec: null, stop.time: 48, record.every: 6, method: { name: fedavg, server: nesterov, local: { steps: 40, decay: 0.25 } } }
    FedAdam:
      { graph.spec: null, stop.time: 48, record.every: 6, method: { name: fedavg, server: adam, local: { steps: 40, decay: 0.25 } } }
    FedYogi:
      { graph.spec: null, stop.time: 48, record.every: 6, method: { name: fedavg, server: yogi, local: { steps: 40, decay: 0.25 } } }
    SCAFFOLD:
      { graph.spec: null, stop.time: 24, record.every: 3, method: { name: fedavg, local: { steps: 80, decay: 0.25, correction: scaffold } } }
    FedDyn:
      { graph.spec: null, stop.time: 48, record.every: 6, method: { name: fedavg, local: { steps: 40, decay: 0.25, correction: fedspeed, proximal: 0.01, ascent: 0, mix: 0 } } }
    defaults with a server, 1/4 of the bytes:
      { graph.spec: null, stop.time: 192 }
    AD-PSGD:
      { clients.count: null, stop.time: 1920, record.every: 240, edge-rates.local-steps: 20, method: { name: ad-psgd, decay: 0.25 } }
    A²CiD²:
      { clients.count: null, stop.time: 1920, record.every: 240, edge-rates.local-steps: 20, method: { name: a2cid2, decay: 0.25 } }
    AD-PSGD with memory:
      { clients.count: null, stop.time: 1920, record.every: 240, edge-rates.local-steps: 20, method: { name: ad-psgd, decay: 0.25, memory: true } }
    AD-PSGD with Nesterov:
      { clients.count: null, stop.time: 1920, record.every: 240, edge-rates.local-steps: 20, method: { name: ad-psgd, decay: 0.25, outer: nesterov } }
    CHOCO, 5/4 of the bytes:
      { clients.count: null, stop.time: 1920, record.every: 240, exchange.bits: 2, method: { name: choco, decay: 0.25 } }
    LEAD, 5/4 of the bytes:
      { clients.count: null, stop.time: 1920, record.every: 240, exchange.bits: 2, method: { name: lead } }
    defaults on a graph, 1/4 of the bytes:
      { clients.count: null, stop.time: 1920 }
seeds: 3
measure: test-accuracy
