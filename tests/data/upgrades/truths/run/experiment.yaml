name: truths
seed: 1
folder: ..
reading: 9
method:
  name: sea-omd
  curvature: convex
  domain: all
  optimism: last-gradient
  map: diagonal
problem:
  categories: auto
  dates: text
  missing: mean
  decimal: auto
  scale: 1
  standardise: false
  bias: true
  stream:
    file: rows.csv
    loss: least-squares
    order: file
    passes: 100000
    label-shift-periods: 0
    feature-rotation: 0
  formula: y ~ x + flag
edge-rates: auto
start:
  kind: zero
  far-levels: false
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
record:
  events: false
  state: true
# The defaults that the run computed from its data. This is only a record: to change a value, set its key.
derived:
  stop.rounds: 4000000
