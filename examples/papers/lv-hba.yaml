# yaml-language-server: $schema=../../docs/reference/schema.json
# The problem of bilevel.yaml, with a learned bound on the model's length in the place of the l2 weight.
purpose: paper
problem: { data: ../data/breast_cancer.csv, loss: logistic, l2: 0, standardise: true, bias: true, test: 0.2 }
graph: ring:8
method: { name: lv-hba, validation: 0.5 }
stop: { time: 4000 }
record: { every: 100 }
