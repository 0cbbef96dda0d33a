# yaml-language-server: $schema=../docs/reference/schema.json
# One problem for many methods: --set method=extra, msda (least squares), adom-plus, dgd, gossip, ...
purpose: paper
problem:
  loss: logistic
  l2: 0.1
  data: data/breast_cancer.csv
  split: { kind: dirichlet, alpha: 0.5 }
  standardise: true
graph: grid:4x4
method: dadao
stop: { error: 1.0e-6, time: 20000 }
