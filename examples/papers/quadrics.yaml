# Node 1 alone knows that the ten coefficients must have the length 30.
problem: { data: ../data/diabetes.csv, loss: least-squares, l2: 0.1, standardise: true, bias: true }
local: { domain: { 1: { quadrics: sphere.csv } } }
graph: ring:8
method: nids
stop: { time: 100 }
