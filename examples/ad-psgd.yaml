# yaml-language-server: $schema=../docs/reference/schema.json
# Plain asynchronous SGD by randomized gossip on the same problem, to compare with.
purpose: paper
problem:
  loss: logistic
  l2: 0.1
  data: data/breast_cancer.csv
  standardise: true
  bias: true
  batch: 16
graph: exponential:16
method: { name: ad-psgd, step-size: 0.02 }
stop: { time: 500 }
