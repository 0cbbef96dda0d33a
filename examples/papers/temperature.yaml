# yaml-language-server: $schema=../../docs/reference/schema.json
# One large client and three small ones, with and without a hot start: gossip sweep examples/papers/temperature.yaml
experiment:
  purpose: paper
  problem: { loss: logistic, l2: 0.1, data: ../data/breast_cancer.csv, standardise: true, split: { kind: quantity, shares: [0.7, 0.18, 0.08, 0.04] } }
  clients: { count: 4, weights: samples }
  method: { name: fedavg, sampling: multinomial, sample: 2, local: { step-size: 0.3, decay: 1 } }
  stop: { time: 100 }
variants:
  weights:
    by rows: { clients.weights: samples }
    cooldown: { clients.reweighting: { kind: temperature, tau: 1, first-tau: 5, cooldown: 50 } }
measure: suboptimality
seeds: 5
