# yaml-language-server: $schema=../docs/reference/schema.json
# Twenty clients with handwritten digits, hardly two kinds of them each, the fastest five times as fast as the slowest.
# The server updates its model twice in the time of the slowest client, with whoever is back by then (FedFix).
purpose: paper
problem:
  loss: softmax
  data: data/digits.csv
  split: { kind: dirichlet, alpha: 0.1 }
  standardise: true
  bias: true
  l2: 0.01
clients: { count: 20, round-times: F80 }
method:
  name: fedfix
  interval: 0.5
  local: { steps: 5, step-size: 0.05 }
stop: { time: 200 }
record: { every: 5 }
