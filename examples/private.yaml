# yaml-language-server: $schema=../docs/reference/schema.json
# Eight hospitals train one classifier, and hide each patient with differential privacy (docs/how-to/privacy.md).
problem:
  loss: logistic
  l2: 0.05
  data: data/breast_cancer.csv
  standardise: true
  bias: true
  test: 0.3
graph: complete:8
method: { name: ad-psgd, step-size: 0.1 }
privacy: { epsilon: 3, delta: 1.0e-5, protects: rows }
stop: { time: 50 }            # every gradient costs privacy, so the run is short
