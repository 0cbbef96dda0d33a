name: run
seed: 1
folder: ..
reading: 6
method: dadao
problem:
  data: ../clinics/sites
  loss: logistic
  categories: auto
  dates: text
  missing: refuse
  decimal: auto
  l2: 0.1
  scale: 1
  standardise: false
  bias: false
  batch: full
graph: pings.csv
edge-rates: auto
clients:
  weights: uniform
start:
  kind: zero
  from: auto
runtime:
  kind: sequential
  threads: auto
  processes: auto
  time: real
actors:
  nodes-per-actor: auto
cluster:
  time-scale: 0.02
  min-time-scale: 0.0002
  float32: false
  checkpoint-every: 2
links:
  gradient-ms: 5
  timing: cluster
stop:
  time: 20
record:
  every: 10
  events: false
  state: false
  optimum: always
# The defaults that the run computed from its data. This is only a record: to change a value, set its key.
derived:
  problem.l: 0.3614271480286614
  problem.mu: 0.1
