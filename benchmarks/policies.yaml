# The episodes in which three optimizers come within 1 % of the best return, 10.081: gossip sweep benchmarks/policies.yaml
experiment:
  problem: { loss: corridor, data: ../examples/papers/corridors.csv }
  clients: { count: 4 }
  method: { name: fedavg, local: { batch: 1, steps: 5 } }
  stop: { gradients: 4000, time: 200 }     # a gradient or a Hessian product takes one episode
  record: { every: 1, optimum: never }
variants:
  optimizer:
    REINFORCE: { method.local.optimizer: sgd }
    N-PG-IGT: { method.local.optimizer: igt, method.local.state: keep }
    N-HARPG: { method.local.optimizer: harpg, method.local.state: keep }
    N-PG-IGT, constant: { method.local.optimizer: igt, method.local.state: keep, method.local.eta: 0.2 }
    N-HARPG, constant: { method.local.optimizer: harpg, method.local.state: keep, method.local.eta: 0.2 }
sweep:
  method.local.step-size: [0.1, 0.3, 1, 3, 10]
seeds: 20
measure: loss
target: -9.98
