# yaml-language-server: $schema=../../docs/reference/schema.json
# Clients with different rows take many local steps. FedSpeed removes the bias that FedAvg and FedProx keep.
experiment:
  purpose: paper
  problem: { loss: logistic, l2: 0.1, data: ../data/breast_cancer.csv, standardise: true, split: sorted }
  clients: { count: 8 }
  method: { name: fedavg, local: { steps: 20, step-size: 0.1 } }
  stop: { time: 60 }
  record: { every: 5 }
measure: suboptimality
variants:
  correction:
    FedAvg: { method.local.correction: none }
    FedProx: { method.local.correction: fedprox }
    FedSpeed: { method.local.correction: fedspeed, method.local.ascent: 0.01 }
