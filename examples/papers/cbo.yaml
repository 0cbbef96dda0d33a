# yaml-language-server: $schema=../../docs/reference/schema.json
# Eight nodes with a Rastrigin function each. Their mean has hundreds of minima; the least is 5.75, at (2, -1, 1, 2).
experiment:
  problem: { loss: rastrigin, data: ripples.csv }
  graph: ring:8
  stop: { gradients: 102400, time: 1000 }     # a value counts as a gradient
sweep:
  method:
    - cbo
    - { name: cbo, particles: 16 }
    - { name: cbo, sigma: 1.4 }
    - allreduce-gd
seeds: 3
measure: loss
