# yaml-language-server: $schema=../../docs/reference/schema.json
# The task before that of orthogonal.yaml: to tell digits by their upper halves.
purpose: paper
problem: { loss: torch, model: mlp, hidden: [100], data: ../data/digits.csv, columns: [1-32], scale: 16, test: 0.2 }
clients: { count: 4 }
method: { name: fedavg, local: { steps: 5, step-size: 0.3, batch: 32 } }
stop: { time: 60 }
record: { every: 20, one-process: false }
