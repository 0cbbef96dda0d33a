# yaml-language-server: $schema=../docs/reference/schema.json
# Which measurements enter the model as the penalty falls: gossip sweep examples/lasso-path.yaml
experiment: lasso.yaml
sweep:
  problem.regulariser.l1: { from: 0.1, to: 100, steps: 16, scale: log }
measure: test-loss
