# yaml-language-server: $schema=../docs/reference/schema.json
# Sixteen hospitals, each with its own patients and its own mix of cases, agree on one classifier of tumours
# without showing each other a single record.
problem:
  data: data/breast_cancer.csv
  target: benign
  l2: 0.01                                # the penalty on large coefficients
  split: { kind: dirichlet, alpha: 0.5 }  # each node has another mix of the classes
graph: barbell:16                         # two groups of eight, joined by one link
stop: { error: 1.0e-8, time: 5000 }
