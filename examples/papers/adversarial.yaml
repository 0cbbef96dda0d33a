# yaml-language-server: $schema=../../docs/reference/schema.json
# Accuracy under attack, with and without training against it: gossip sweep examples/papers/adversarial.yaml
experiment:
  purpose: paper
  problem:
    data: ../data/breast_cancer.csv
    loss: logistic
    l2: 0.001
    standardise: true
    bias: true
    test: 0.3
    perturbation: { kind: adversarial, radius: 0.3 }
  method: { name: fedavg, local: { steps: 3, step-size: 0.3 } }
  clients: { count: 8 }
  stop: { rounds: 200 }
  record: { measures: [attacked-accuracy] }
sweep:
  problem.perturbation.train: [false, true]
  method.local.step-size: [0.03, 0.1, 0.3]
measure: attacked-accuracy
