# yaml-language-server: $schema=../docs/reference/schema.json
# Sixteen hospitals, each with its own patients and its own mix of cases, agree on one classifier of tumours
# without showing each other a single record.
name: quickstart
seed: 1
problem:
  loss: logistic
  l2: 0.01                                # the penalty on large coefficients
  data: data/breast_cancer.csv
  split: { kind: dirichlet, alpha: 0.5 }  # each node has another mix of the classes
  standardise: true
  bias: true
clients: { weights: samples }             # every row counts alike
graph: barbell:16                         # two groups of eight, joined by one link
method: { name: dadao, constants: auto }
stop: { error: 1.0e-8, time: 5000 }
record: { every: 1 }
