# yaml-language-server: $schema=../docs/reference/schema.json
# Stochastic gradients: DADAO falls fast to a floor that the noise sets.
purpose: paper
problem:
  loss: logistic
  l2: 0.1
  data: data/breast_cancer.csv
  standardise: true
  bias: true
  batch: 16
graph: exponential:16
stop: { time: 500 }
