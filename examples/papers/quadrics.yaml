# yaml-language-server: $schema=../../docs/reference/schema.json
# Node 1 alone knows that the ten coefficients must have the length 30; a ball gives the same optimum here: gossip sweep examples/papers/quadrics.yaml
experiment:
  purpose: paper
  problem: { data: ../data/diabetes.csv, loss: least-squares, l2: 0.1, standardise: true, bias: true }
  local: { domain: { 1: { quadrics: sphere.csv } } }
  graph: ring:8
  method: { name: nids, step-size: 0.06 }
  stop: { time: 200 }
sweep:
  local.domain: [{ 1: { quadrics: sphere.csv } }, { 1: { ball: 30 } }]
  method.step-size: [0.03, 0.06]
