# yaml-language-server: $schema=../../docs/reference/schema.json
# All client optimizers on two problems, with 600 gradients for each client and equal bytes. A Hessian product counts as a gradient; SSO's inner steps do not.
# Each has its best step size on the first problem, of a grid with factors of three. The second has the same steps.
# SSO has a third of its best one, which is close to its limit.
#   gossip sweep examples/papers/everything.yaml
#   gossip plot runs/everything --grid problem
experiment:
  purpose: paper
  problem: { loss: logistic, l2: 0.001, data: ../data/breast_cancer.csv, standardise: true, batch: 16 }
  clients: { count: 8 }
  method: fedavg
  stop: { time: 60 }
  record: { every: 5 }
measure: suboptimality
variants:
  optimizer:
    SGD: { method.local: { steps: 10, step-size: 1 } }
    Momentum: { method.local: { optimizer: momentum, state: keep, steps: 10, step-size: 0.1 } }
    Adam: { method.local: { optimizer: adam, state: keep, steps: 10, step-size: 0.03 } }
    AdamW: { method.local: { optimizer: adamw, state: keep, steps: 10, step-size: 0.03 } }
    diffGrad: { method.local: { optimizer: diffgrad, state: keep, steps: 10, step-size: 0.1 } }
    FRUGAL: { method.local: { optimizer: frugal, gap: 20, state: keep, steps: 10, step-size: 0.03 } }
    M-FAC: { method.local: { optimizer: m-fac, window: 8, damping: 0.1, state: keep, steps: 10, step-size: 0.1 } }
    N-PG-IGT: { method.local: { optimizer: igt, eta: 0.5, state: keep, steps: 10, step-size: 0.03 } }
    N-HARPG: { method.local: { optimizer: harpg, eta: 0.5, state: keep, steps: 5, step-size: 0.3 } }
    SSO: { method.local: { optimizer: sso, inner: 5, steps: 10, step-size: 0.1 } }
  problem:
    cancer: { problem.split: iid }
    digits: { problem: { loss: softmax, l2: 0.001, data: ../data/digits.csv, scale: 16, batch: 16, split: dirichlet } }
