# yaml-language-server: $schema=../../docs/reference/schema.json
# Adam and diffGrad with equal gradients and bytes, each at its best step size.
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
    Adam: { method.local: { optimizer: adam, state: keep, steps: 10, step-size: 0.03 } }
    diffGrad: { method.local: { optimizer: diffgrad, state: keep, steps: 10, step-size: 0.1 } }
