# yaml-language-server: $schema=../../docs/reference/schema.json
# Eight nodes with a Rastrigin function each. Their mean has hundreds of minima; the least is 5.75, at (2, -1, 1, 2).
experiment:
  problem: { loss: rastrigin, data: ripples.csv }
  graph: ring:8
  stop: { gradients: 102400, time: 100000 }   # a value counts as a gradient
sweep:
  method:
    - cbo
    - { name: cbo, particles: 16 }
    - finite-differences
    - allreduce-gd
seeds: 5
measure: loss
