# yaml-language-server: $schema=../docs/reference/schema.json
# Eight clinics learn one classifier from their own breast-cancer records, one by one, and share a vector a round with their
# neighbours on a ring. The records are split by label, so that a clinic alone learns another problem; the report says what gossip buys.
purpose: paper
problem:
  stream: { file: data/breast_cancer.csv, loss: logistic, order: random, passes: 3 }
  split: { kind: dirichlet, alpha: 0.3 }
  standardise: true
  bias: true
graph: ring:8
method:
  name: sea-omd
  domain: { ball: 3 }
  optimism: average
  mixing: adapt-then-combine
