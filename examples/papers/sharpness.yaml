# yaml-language-server: $schema=../../docs/reference/schema.json
# Gradient descent on a small network: the sharpness rises until it meets 2/η, the edge of stability. The report draws all three.
purpose: paper
problem: { loss: torch, model: mlp, hidden: [16], data: ../data/digits.csv, scale: 16, test: 0.2 }
clients: { count: 2 }
method: { name: fedavg, local: { steps: 1, step-size: 0.5 } }
stop: { time: 200 }
record: { every: 25, measures: [hessian-trace, sharpness, stability-edge], one-process: false }
