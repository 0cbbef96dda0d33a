# yaml-language-server: $schema=../docs/reference/schema.json
# Six generators meet the demand of 30 buses at the least cost. Buses gossip one price along the power lines, and keep their costs to themselves.
problem: { loss: dispatch, data: data/ieee30.csv }
graph: data/ieee30.edges
method: { name: ad-psgd, memory: true }
stop: { error: 1.0e-20, time: 20000 }
record: { every: 10 }
