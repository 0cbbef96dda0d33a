# yaml-language-server: $schema=../../docs/reference/schema.json
# The weights of attention grow for ever, in the direction of a support vector machine that separates each sequence's best token. See docs/methods/papers.md.
problem: { loss: process, command: [python3, attention.py, "0.05"] }
graph: ring:4
method: { name: nids, step-size: 1 }
stop: { time: 3000 }
record: { every: 100, at: [1, 10, 30] }
