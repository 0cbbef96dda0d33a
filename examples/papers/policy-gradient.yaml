# yaml-language-server: $schema=../../docs/reference/schema.json
# Four agents learn one policy from 200 episodes each. They start at the left end of a slippery corridor, which pays a little.
# The right end pays much. The loss is the negative expected return. The keys are those that do best in benchmarks/policies.yaml.
experiment:
  problem: { loss: corridor, data: corridors.csv }
  clients: { count: 4 }
  method: fedavg
  stop: { gradients: 800 }     # a gradient or a Hessian product takes one episode
  record: { every: 1, optimum: never }
variants:
  optimizer:
    REINFORCE: { method.local: { batch: 1, steps: 5, step-size: 0.3 } }
    N-PG-IGT: { method.local: { optimizer: igt, eta: 0.2, state: keep, batch: 1, steps: 5, step-size: 0.3 } }
    N-HARPG: { method.local: { optimizer: harpg, eta: 0.2, state: keep, batch: 1, steps: 5, step-size: 0.3 } }
measure: loss
