# yaml-language-server: $schema=../docs/reference/schema.json
# Eight sites on four continents. How many seconds will their cluster need? gossip forecast examples/continents.yaml
purpose: paper
problem:
  loss: logistic
  l2: 0.1
  data: data/breast_cancer.csv
  split: { kind: dirichlet, alpha: 0.5 }
  standardise: true
graph: complete:8                    # its nodes are the table's sites, in their order
links:
  timing: cluster                    # nodes wait for messages and gradients as on a real cluster
  latencies: data/round-trips.csv
  gradient-ms: 20
method: { name: dadao, constants: certified }
stop: { error: 1.0e-6, time: 5000 }
record: { every: 1 }
