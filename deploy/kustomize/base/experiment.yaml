# What a fresh install runs: eight hospitals, each with patients of its own. The data are in the image.
problem:
  loss: logistic
  l2: 0.1
  data: /opt/gossip/examples/data/breast_cancer.csv
  split: { kind: dirichlet, alpha: 0.5 }
  standardise: true
graph: exponential:8
method: { name: dadao, constants: tuned }
stop: { error: 0.001, time: 2000 }   # only a job obeys it
runtime: { kind: cluster }
cluster: { min-time-scale: 0.005 }
