experiment:
  problem: { stream: { kind: iid, loss: quadratic, sigma: 0.3 } }
  method: { name: ogd, domain: { ball: 1 } }
  stop: { rounds: 10 }
sweep: { method.name: [ogd] }
