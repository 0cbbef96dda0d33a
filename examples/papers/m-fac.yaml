# yaml-language-server: $schema=../../docs/reference/schema.json
# SGD and M-FAC with equal gradients and bytes, each at its best step size.
experiment:
  purpose: paper
  problem: { loss: logistic, l2: 0.001, data: ../data/breast_cancer.csv, standardise: true, batch: 16 }
  clients: { count: 8 }
  method: fedavg
  stop: { time: 60 }
  record: { every: 5 }
measure: suboptimality
variants:
  optimizer:
    SGD: { method.local: { steps: 10, step-size: 1 } }
    M-FAC: { method.local: { optimizer: m-fac, window: 8, damping: 0.1, state: keep, steps: 10, step-size: 0.1 } }
