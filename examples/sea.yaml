# yaml-language-server: $schema=../docs/reference/schema.json
# The SEA learner beside AdaGrad and plain online gradient descent, on streams that jump more and more often: gossip sweep examples/sea.yaml
# A stream of s segments has the gradient variation s - 1. The learner's dynamic regret follows that number, and not the number of rounds.
experiment: online.yaml
sweep:
  problem.stream.segments: [4, 16, 64]
  method.name: [sea-omd, adagrad, ogd]
measure: dynamic-regret
seeds: 3
