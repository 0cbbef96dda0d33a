# yaml-language-server: $schema=../docs/reference/schema.json
# Eight hospitals, each with patients of its own, in real processes on real clocks. `gossip cluster examples/cluster.yaml`
# runs them all on this machine, `gossip node examples/cluster.yaml --nodes ...` one process of a cluster anywhere.
purpose: paper
problem:
  loss: logistic
  l2: 0.1
  data: data/breast_cancer.csv
  split: { kind: dirichlet, alpha: 0.5 }
  standardise: true
clients: { weights: samples }
graph: exponential:8
method: { name: dadao, constants: auto }
runtime: { kind: cluster, processes: 4 }
cluster: { min-time-scale: 0.005 }              # seconds; a unit of time is one expected gradient per node
stop: { error: 1.0e-10, time: 5000 }
record: { every: 5 }
