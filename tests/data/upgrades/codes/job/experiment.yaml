# study b67feb9be7d0e357
# This is the part of one member. Only all members together repeat the run.
name: run
seed: 1
folder: ..
reading: 2
method: dadao
problem:
  data: rows.csv
  loss: least-squares
  columns: [code, dose]
  categories: 10
  dates: text
  missing: refuse
  decimal: auto
  l2: 0.1
  scale: 1
  standardise: false
  bias: true
  batch: full
graph: path:3
edge-rates: auto
clients:
  weights: uniform
start:
  kind: zero
  far-levels: false
  from: auto
runtime:
  kind: cluster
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
stop:
  time: 5
  at-once: false
record:
  every: 1
  events: false
  state: false
  optimum: always
# The defaults that the run computed from its data. This is only a record: to change a value, set its key.
derived:
  problem.l: 13.97194084787612
  problem.mu: 0.1
