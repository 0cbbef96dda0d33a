# yaml-language-server: $schema=../../docs/reference/schema.json
# A loss that takes a simulation. Both optimizers ask it twenty times for each client.
experiment:
  problem: { loss: process, command: [python3, simulated_loss.py] }
  clients: { count: 2 }
  method: fedavg
  stop: { time: 20 }
  record: { every: 5 }
variants:
  optimizer:
    SGD: { method.local: { step-size: 3 } }
    SSO: { method.local: { optimizer: sso, inner: 20, target-step: 2, step-size: 2.5 } }
