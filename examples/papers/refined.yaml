# yaml-language-server: $schema=../../docs/reference/schema.json
# refined-norms.csv has two columns of the metrics.csv of the linear run with step size 1 and record: { every: 1, measures: [gradient-norm] }.
experiment:
  purpose: paper
  problem: { loss: logistic, l2: 0.001, data: ../data/breast_cancer.csv, standardise: true, batch: 16 }
  clients: { count: 8 }
  method: { name: fedavg, local: { steps: 10 } }
  stop: { time: 60 }
  record: { every: 5 }
measure: suboptimality
sweep:
  method.local.step-size: [1, 3, 10]
variants:
  schedule:
    constant: { method.local.decay: 0 }
    linear: { method.local.decay: 1 }
    refined: { method.local.shape: { kind: refined, norms: refined-norms.csv } }
