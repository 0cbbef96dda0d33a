experiment:
  problem: { data: rows.csv, loss: least-squares, l2: 0.1, columns: [dose], bias: true }
  method: { name: dadao, constants: adaptive }
  graph: path:3
  stop: { error: 1.0e-4, time: 3000 }
sweep:
  nodes.downtime.fraction: [0, 0.3]
seeds: 2
