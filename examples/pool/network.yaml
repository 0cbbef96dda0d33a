# yaml-language-server: $schema=../../docs/reference/schema.json
# A network with BatchNorm in a pool. First write module.pt with: python3 examples/pool/network.py
# Each machine runs: gossip node examples/pool/network.yaml --nodes any --out /shared/network
problem: { loss: torch, module: module.pt, data: ../data/digits.csv, test: 0.2, batch: 32, device: auto }
graph: complete:4
method: { name: peers, step-size: 0.003 }
# The job has 4 × 2,000 batches, however many machines take them.
stop: { time: 2000 }
