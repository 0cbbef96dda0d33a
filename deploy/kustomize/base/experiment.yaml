# What a fresh install runs: eight hospitals, each with patients of its own. The data are in the image.
purpose: paper
problem:
  loss: logistic
  l2: 0.1
  data: /opt/gossip/examples/data/breast_cancer.csv
  split: { kind: dirichlet, alpha: 0.5 }
  standardise: true
clients: { weights: samples }
graph: exponential:8
method: { name: dadao, constants: auto }
stop: { error: 1.0e-8, time: 2000 }  # only a job obeys it
runtime: { kind: cluster }
cluster: { min-time-scale: 0.005 }
