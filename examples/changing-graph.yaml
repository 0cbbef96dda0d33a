# yaml-language-server: $schema=../docs/reference/schema.json
# The network changes all the time; the nodes do not notice.
purpose: paper
problem:
  loss: logistic
  l2: 0.1
  data: data/breast_cancer.csv
  split: sorted                             # half of the nodes see one class only
  standardise: true
graph:
  schedule: [ring:16, star:16, "geometric:16,r=0.4", hypercube:4]
  every: 0.5                                # each holds for half a unit of time
stop: { error: 1.0e-8 }
