# yaml-language-server: $schema=../../docs/reference/schema.json
# A network that knows the upper halves of digits learns the lower ones. How much does it forget? gossip sweep examples/papers/orthogonal.yaml
experiment:
  purpose: paper
  problem: { loss: torch, model: mlp, hidden: [100], data: ../data/digits.csv, columns: [33-64], scale: 16, test: 0.2, after: first-task.yaml }
  clients: { count: 4 }
  method: { name: fedavg, local: { steps: 5, step-size: 0.3, batch: 32 } }
  stop: { time: 60 }
  record: { every: 20, measures: [earlier-accuracy] }
variants:
  server:
    plain: { method.server: plain }
    FOT 0.9: { method.server: { kind: orthogonal, energy: 0.9 } }
    FOT 0.97: { method.server: { kind: orthogonal, energy: 0.97 } }
measure: earlier-accuracy
