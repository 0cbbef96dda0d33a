# yaml-language-server: $schema=../../docs/reference/schema.json
# The l2 weight is learned from each node's last rows. The best is 0.0038.
purpose: paper
problem: { data: ../data/breast_cancer.csv, loss: logistic, l2: 0.1, standardise: true, bias: true, test: 0.2 }
graph: ring:8
method: { name: bo-rep, validation: 0.5 }
stop: { time: 4000 }
record: { every: 100 }
