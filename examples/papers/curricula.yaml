# yaml-language-server: $schema=../../docs/reference/schema.json
# Rows and clients in the order of their losses: gossip sweep examples/papers/curricula.yaml
experiment:
  purpose: paper
  problem: { loss: logistic, l2: 0.1, data: ../data/breast_cancer.csv, standardise: true, split: sorted }
  clients: { count: 8 }
  method: { name: fedavg, local: { steps: 5, step-size: 0.2 } }
  stop: { time: 60 }
variants:
  order:
    none: { method.name: fedavg }
    easy rows: { method.protocol: { kind: curriculum, rows: easy } }
    hard rows: { method.protocol: { kind: curriculum, rows: anti }, method.local.step-size: 0.02 }
    easy clients: { method.protocol: { kind: curriculum, rows: all, clients: easy, rounds: 20 } }
    hard clients: { method.protocol: { kind: curriculum, rows: all, clients: anti, rounds: 20 } }
measure: suboptimality
