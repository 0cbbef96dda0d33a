# yaml-language-server: $schema=../../docs/reference/schema.json
# Eighteen hospitals estimate what shortens the lives of their lung-cancer patients, by Cox's model, whose loss PyTorch wrote to cox.pt (cox.py).
# Each compares its patients with each other, and no row leaves it.
name: survival
purpose: paper
problem:
  loss: torch
  module: cox.pt
  returns: loss
  dtype: float64
  data: ../data/lung.csv
  client-column: inst
  target: [time, status]
  drop: meal.cal
  missing: mean
  standardise: true
graph: small-world:18,k=4,p=0.2
method: { name: extra, step-size: 0.015 }
stop: { time: 200 }
record: { every: 5 }
