# study ab1172019887694c
# This is the part of one member. Only all members together repeat the run.
name: run
seed: 1
folder: ..
reading: 7
method:
  name: dadao
  constants: adaptive
problem:
  data: rows.csv
  loss: least-squares
  categories: auto
  dates: text
  missing: refuse
  decimal: auto
  l2: 0.01
  scale: 1
  standardise: false
  bias: false
  batch: full
graph: ring:3
edge-rates: auto
clients:
  weights: uniform
start:
  kind: zero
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
  time: 200
  excess-loss: 1E-06
record:
  every: 1
  events: false
  state: false
  optimum: always
