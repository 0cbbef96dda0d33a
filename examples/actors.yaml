# yaml-language-server: $schema=../docs/reference/schema.json
# Handwritten digits, ten classes, on 32 actors that use all cores. The result has the same bits as on one thread.
purpose: paper
problem:
  loss: softmax
  l2: 0.5
  data: data/digits.csv
  split: { kind: dirichlet, alpha: 0.3 }
  standardise: true
graph: small-world:32,k=4,p=0.2
runtime: actors
actors: { nodes-per-actor: 1 }
stop: { error: 1.0e-6 }
record: { every: 5 }
