# yaml-language-server: $schema=../docs/reference/schema.json
# Sixteen nodes on a ring train one small convolutional network on handwritten digits (TorchSharp). Nobody sees another's
# images; neighbours average their models now and then, and a continuous momentum makes them agree faster (A2CiD2).
purpose: paper
problem:
  loss: torch
  model: cnn
  data: data/digits.csv
  split: { kind: dirichlet, alpha: 1 }
  scale: 16
  test: 0.2
  batch: 16
graph: ring:16
edge-rates: { total: 16 }
method: { name: a2cid2, step-size: 0.05 }
stop: { time: 200 }
record: { every: 10 }
