experiment:
  problem: { data: rows.csv, loss: least-squares, l2: 0.1, categories: 10, columns: [code, dose], bias: true }
  method: { name: ad-psgd, step-size: 0.01 }
  graph: path:3
  stop: { time: 5 }
variants:
  kind:
    plain: {}
    private: { privacy: { noise: 2, generator: system } }
seeds: 2
