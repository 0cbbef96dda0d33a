# 6 graphs, 5 methods, 10 seeds on 16 nodes, to an error of 1e-6: benchmarks/sweep.sh
experiment:
  purpose: paper
  problem:
    loss: least-squares
    l2: 0.1
    data: ../examples/data/breast_cancer.csv
    split: { kind: dirichlet, alpha: 0.5 }
    standardise: true
  stop: { error: 1.0e-6, time: 100000 }
sweep:
  graph: [complete:16, grid:4x4, star:16, ring:16, "erdos-renyi:16,p=0.3", hypercube:4]
variants:
  method:
    DADAO: { method: dadao }
    MSDA: { method: msda }
    ADOM+: { method: adom-plus }
    ADOM+ in steps: { method: { name: adom-plus, multi-consensus: true } }
    continuized: { method: continuized }
seeds: 10
pair: { method: DADAO }
