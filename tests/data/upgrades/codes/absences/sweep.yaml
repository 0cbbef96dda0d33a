name: sweep
experiment:
  problem: {data: rows.csv, loss: least-squares, l2: 0.1, columns: [dose], bias: true}
  method: {name: dadao, constants: adaptive}
  graph: path:3
  stop: {error: 1.0e-4, time: 3000}
  reading: 8
  folder: ..
sweep:
  nodes.downtime.fraction: [0, 0.3]
seeds: [1, 2]
measure: auto
band: quantiles
confidence: 0.95
