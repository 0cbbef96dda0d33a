# yaml-language-server: $schema=../../docs/reference/schema.json
# A low temperature hardly learns the rare client's rows, and a high one overfits them.
experiment:
  problem: { loss: process, command: [python3, cooldown.py] }
  clients: { count: 2, weights: [0.95, 0.05] }
  method: { name: fedavg, local: { step-size: 0.3 } }
  stop: { time: 100 }
  record: { every: 10 }
variants:
  temperature:
    low: { clients.reweighting: { kind: temperature, tau: 1 } }
    middle: { clients.reweighting: { kind: temperature, tau: 2 } }
    high: { clients.reweighting: { kind: temperature, tau: 5 } }
    cooldown: { clients.reweighting: { kind: temperature, tau: 1, first-tau: 5, cooldown: 15 } }
seeds: 10
measure: test-loss
