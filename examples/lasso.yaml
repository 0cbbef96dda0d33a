# yaml-language-server: $schema=../docs/reference/schema.json
# Eight hospitals find the few measurements that predict how diabetes progresses.
problem:
  data: data/diabetes.csv
  target: progression
  test: 0.2
  regulariser: { l1: 10 }
graph: ring:8
method: extra
stop: { error: 1.0e-12, time: 50000 }
record: { every: 10 }
