# yaml-language-server: $schema=../../docs/reference/schema.json
# Eight tasks with 40 arms each. Their rewards have different weights on the same two of 16 features, f4 and f11.
experiment:
  purpose: paper
  problem: { loss: least-squares, data: arms.csv, client-column: task }
  graph: ring:8
  method: multitask-bandits
  stop: { time: 150 }
  record: { every: 10 }
variants:
  nodes:
    alone: { method.sharing: none }
    gossip: { method.sharing: gossip }
    all-reduce: { method.sharing: all-reduce }
    features known: { method.sharing: none, problem.columns: [f4, f11] }
seeds: 5
measure: bandit-regret
