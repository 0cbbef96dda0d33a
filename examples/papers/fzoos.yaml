# yaml-language-server: $schema=../../docs/reference/schema.json
# Values only, 600 of them for each of four nodes with unlike rows, in thirty dimensions.
experiment:
  purpose: paper
  problem: { loss: logistic, l2: 0.1, data: ../data/breast_cancer.csv, split: sorted, standardise: true }
  graph: ring:4
  stop: { gradients: 2400, time: 1000 }       # a value counts as a gradient
sweep:
  method:
    - { name: fzoos, step-size: 0.3 }
    - { name: fzoos, step-size: 0.3, features: 0 }
    - { name: finite-differences, step-size: 3 }
    - { name: finite-differences, step-size: 0.1, directions: 2 }
seeds: 3
