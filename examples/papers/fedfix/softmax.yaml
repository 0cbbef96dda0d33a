# yaml-language-server: $schema=../../../docs/reference/schema.json
# FedFix's comparison: ten clients with mixtures of classes (Dirichlet 0.1), the fastest five times as fast as the slowest (F80),
# five local steps of 0.05. The loss of the server's model against simulated time; the best there is has 0.4502143102.
purpose: paper
problem:
  loss: softmax
  data: ../../../tests/data/federated/dirichlet_softmax.csv
  client-column: client
  target: label
  bias: true
  l2: 0.001
clients: { round-times: F80 }
method: { name: fedfix, interval: 0.5, local: { steps: 5, step-size: 0.05 } }
stop: { time: 200 }
record: { every: 10, average-from: 0.9 }
