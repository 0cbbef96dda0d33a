# yaml-language-server: $schema=../docs/reference/schema.json
# Asynchronous FedAvg: the server applies each update as it arrives, so slow clients send updates of old models.
# The report draws that staleness for each client. `gossip cluster` runs the same file in real processes.
purpose: paper
problem:
  loss: logistic
  l2: 0.01
  data: data/breast_cancer.csv
  split: { kind: dirichlet, alpha: 0.5 }
  standardise: true
  bias: true
clients:
  count: 20
  weights: samples                # every row counts alike
  round-times: F80                # client 0 is five times as slow as client 19
  distribution: exponential
method:
  name: async-fedavg
  combine: latest-models          # an update replaces its client's part of the model; `differences` is the paper's rule
  local: { steps: 5, step-size: 0.05 }
stop: { time: 300 }
record: { every: 2 }
