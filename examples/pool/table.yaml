# yaml-language-server: $schema=../../docs/reference/schema.json
# A table in a pool. Each machine runs: gossip node examples/pool/table.yaml --nodes any --out /shared/table
problem: { data: ../data/breast_cancer.csv, loss: logistic, l2: 0.01, standardise: true, test: 0.2 }
graph: complete:8
method: lbfgs
