# yaml-language-server: $schema=../docs/reference/schema.json
# A convolutional network on four nodes with unlike digits. Each trains with AdamW, and pairs average fragments in 8 bits.
# The same file runs with 'gossip run', 'gossip cluster', 'gossip node' and 'gossip invite'.
problem: { loss: torch, model: cnn, data: data/digits.csv, test: 0.2, split: { kind: dirichlet, alpha: 0.5 } }
graph: complete:4
method: { name: peers, step-size: 0.003 }
stop: { time: 400 }
