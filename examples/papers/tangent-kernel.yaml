# yaml-language-server: $schema=../../docs/reference/schema.json
# The wider a network, the closer its loss follows the linear dynamics of its tangent kernel. See docs/methods/papers.md.
experiment:
  problem: { loss: process }
  graph: ring:4
  method: { name: nids, step-size: 0.5 }
  stop: { time: 300 }
  record: { every: 10 }
variants:
  model:
    kernel: { problem.command: [python3, tangent-kernel.py, infinite] }
    width 16: { problem.command: [python3, tangent-kernel.py, "16"] }
    width 256: { problem.command: [python3, tangent-kernel.py, "256"] }
    width 4096: { problem.command: [python3, tangent-kernel.py, "4096"] }
seeds: 5
measure: loss
