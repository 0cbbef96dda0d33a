# yaml-language-server: $schema=../docs/reference/schema.json
# DADAO on twenty graph families of 64 nodes, ranked by the exchanges that it needs: gossip sweep examples/topologies.yaml
experiment:
  purpose: paper
  problem:
    loss: least-squares
    l2: 1
    data: data/breast_cancer.csv
    split: sorted                  # each node sees one class only, so the graph matters
    standardise: true
  method: dadao                    # each graph gets the smallest uniform rates that the proof allows
  stop: { error: 1.0e-6, time: 100000 }
sweep:
  graph:
    - ring:64
    - star:64
    - tree:64
    - complete:64
    - grid:8x8
    - torus:8x8
    - hypercube:6
    - exponential:64
    - caveman:8x8
    - blocks:4x16
    - geometric:64,0.25
    - small-world:64,4,0.1
    - scale-free:64
    - margulis:8
    - regular:64,4
    - designed:64,4
    - wheel:64
    - kleinberg:8x8
    - random-tree:64
    - erdos-renyi:64,0.1
seeds: 3
