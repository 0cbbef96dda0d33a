name: sweep
experiment:
  problem: {stream: {kind: iid, loss: quadratic, sigma: 0.3}}
  method: {name: ogd, domain: {ball: 1}}
  stop: {rounds: 10}
  reading: 6
  folder: ..
sweep:
  method.name: [ogd]
measure: auto
band: quantiles
confidence: 0.95
seeds: [1]
