# yaml-language-server: $schema=../docs/reference/schema.json
# Sixteen hospitals, each with its own patients and its own mix of cases, agree on one classifier of tumours
# without showing each other a single record.
name: quickstart
seed: 1
problem:
  loss: logistic
  l2: 0.01                                  # makes the problem strongly convex
  data: data/breast_cancer.csv              # one file, split over the nodes
  split: { kind: dirichlet, alpha: 0.5 }    # every node sees another mix of the classes
  standardise: true
  bias: true
graph: barbell:16                           # two cliques of eight, joined by one edge
method: { name: dadao, constants: certified }
stop: { error: 1.0e-8, time: 5000 }
record: { every: 1 }
