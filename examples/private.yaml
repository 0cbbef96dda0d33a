# yaml-language-server: $schema=../docs/reference/schema.json
# Eight hospitals train one classifier, and hide each patient with differential privacy (docs/how-to/privacy.md).
purpose: paper
problem:
  loss: logistic
  l2: 0.05
  data: data/breast_cancer.csv
  # Rough public sizes of the 30 features. "standardise: true" would put exact statistics of the patients into the model.
  means: [14, 19, 92, 650, 0.1, 0.1, 0.09, 0.05, 0.18, 0.063, 0.4, 1.2, 3, 40, 0.007, 0.025, 0.03, 0.012, 0.02, 0.004, 16, 26, 110, 880, 0.13, 0.25, 0.27, 0.11, 0.29, 0.08]
  deviations: [4, 4, 20, 400, 0.01, 0.05, 0.08, 0.04, 0.03, 0.007, 0.3, 0.6, 2, 50, 0.003, 0.02, 0.03, 0.006, 0.008, 0.003, 5, 6, 30, 600, 0.02, 0.2, 0.2, 0.07, 0.06, 0.02]
  bias: true
  test: 0.3
graph: complete:8
method: { name: ad-psgd, step-size: 0.1 }
privacy: { epsilon: 3, delta: 1.0e-5, protects: rows }
stop: { time: 50 }            # every gradient costs privacy, so the run is short
