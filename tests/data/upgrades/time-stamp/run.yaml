problem: { data: rows.csv, loss: least-squares, l2: 0.01 }
graph: ring:3
method: { name: dadao, constants: adaptive }
stop: { excess-loss: 1.0e-6, time: 200 }
