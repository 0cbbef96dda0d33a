# yaml-language-server: $schema=../../docs/reference/schema.json
# Batches that grow beside fixed ones, for forty rounds: gossip sweep examples/papers/adadagrad.yaml
experiment:
  purpose: paper
  problem: { loss: logistic, l2: 0.1, data: ../data/breast_cancer.csv, standardise: true, split: sorted }
  clients: { count: 8 }
  method: fedavg
  stop: { time: 40 }
variants:
  method:
    exact: { method.local.step-size: 2 }
    batches of 32: { method.local: { batch: 32, step-size: 1, decay: 1 } }
    growing SGD: { method.local: { batch: 2, batch-noise: 0.9, step-size: 2 } }
    AdAdaGrad: { method.protocol: adadagrad, method.local.step-size: 0.5 }
    AdAdaGradNorm: { method.protocol: adadagrad-norm, method.local.step-size: 2 }
measure: suboptimality
seeds: 3
