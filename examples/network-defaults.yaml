# yaml-language-server: $schema=../docs/reference/schema.json
# A network and its data. Gossip chooses the graph, the method, the step size and the bits, and says what it chose.
problem: { loss: torch, model: cnn, data: data/digits.csv, test: 0.2 }
