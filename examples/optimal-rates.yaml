# yaml-language-server: $schema=../docs/reference/schema.json
# The sixteen hospitals of quickstart.yaml, but a semidefinite program (SDP) decides how often each pair talks.
# One link joins the two cliques: it gets a fifth of all exchanges,
# and the run needs less than a third of those that equal rates need.
problem:
  data: data/breast_cancer.csv
  target: benign
  l2: 0.01
  split: { kind: dirichlet, alpha: 0.5 }
graph: barbell:16
edge-rates: optimal                       # plan.json in the output folder holds them with their proof
stop: { error: 1.0e-8, time: 5000 }
