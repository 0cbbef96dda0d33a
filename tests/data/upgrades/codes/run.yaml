problem: { data: rows.csv, loss: least-squares, l2: 0.1, categories: 10, columns: [code, dose], bias: true }
graph: path:3
stop: { time: 5 }
