# yaml-language-server: $schema=../docs/reference/schema.json
# A server and twenty clients of different speed train a small network on handwritten digits (FedFix, local momentum).
purpose: paper
problem:
  loss: torch
  model: mlp
  hidden: [64]
  data: data/digits.csv
  split: { kind: dirichlet, alpha: 0.1 }
  scale: 16
  test: 0.2
clients: { count: 20, round-times: F80 }
method:
  name: fedfix
  interval: 0.5
  local: { steps: 10, step-size: 0.02, optimizer: momentum, batch: 32 }
stop: { time: 100 }
record: { every: 5 }
