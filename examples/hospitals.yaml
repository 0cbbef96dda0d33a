# yaml-language-server: $schema=../docs/reference/schema.json
# Eight hospitals train one classifier. Afterwards, gossip worth runs/hospitals tells each what its records contribute.
purpose: paper
problem:
  loss: logistic
  l2: 0.05
  data: data/breast_cancer.csv
  split: { kind: dirichlet, alpha: 2 }
  standardise: true
  bias: true
  test: 0.3                   # the rows to judge by
graph: ring:8
stop: { error: 1.0e-10, time: 10000 }
record: { every: 10 }
