# yaml-language-server: $schema=../docs/reference/schema.json
# Eight hospitals find the few measurements that predict how diabetes progresses.
problem:
  loss: least-squares
  data: data/diabetes.csv
  standardise: true
  bias: true
  free-intercept: true        # the intercept is not penalised, and the target is centred
  test: 0.2
  regulariser: { l1: 10 }
graph: ring:8
method: extra
stop: { error: 1.0e-12, time: 50000 }
record: { every: 10 }
