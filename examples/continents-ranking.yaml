# yaml-language-server: $schema=../docs/reference/schema.json
# Graphs for the sites of continents.yaml, ranked by their seconds: gossip sweep examples/continents-ranking.yaml
experiment: continents.yaml
variants:
  network:
    ring: { graph: 'ring:8' }
    star: { graph: 'star:8' }
    cube: { graph: 'hypercube:3' }
    complete: { graph: 'complete:8' }
    plan: { edge-rates: { kind: optimal, objective: time } }
seeds: 5
