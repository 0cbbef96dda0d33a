# yaml-language-server: $schema=../../docs/reference/schema.json
# A table in a pool. Each machine runs: gossip node examples/pool/table.yaml --nodes any --out /shared/table
problem: { data: ../data/breast_cancer.csv, target: benign, test: 0.2 }
