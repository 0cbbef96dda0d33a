# yaml-language-server: $schema=../../docs/reference/schema.json
# A small ReLU network for y = |a| + max(0, a - b) - 1 with noise: the convex program beside gradient descent.
experiment:
  problem: { loss: relu-network, units: 32, l2: 0.02, data: kinks.csv, bias: true }
  graph: ring:4
  stop: { time: 1000 }
sweep:
  method:
    - relu-admm
    - { name: allreduce-gd, step-size: 0.1 }
seeds: 3
measure: loss
