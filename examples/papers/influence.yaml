# yaml-language-server: $schema=../../docs/reference/schema.json
# Eight clients with different digits train a network. Afterwards: gossip worth runs/influence --retrain
purpose: paper
problem: { loss: torch, model: mlp, hidden: [16], l2: 0.003, data: ../data/digits.csv, split: { kind: dirichlet, alpha: 1 }, scale: 16, test: 0.3 }
clients: { count: 8, weights: samples }
method: { name: fedavg, local: { steps: 1, step-size: 0.2 }, server: momentum }
stop: { time: 150 }
record: { every: 50, curvature: { name: ek-fac, damping: 0.1 }, one-process: false }
