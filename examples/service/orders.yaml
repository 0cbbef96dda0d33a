# yaml-language-server: $schema=../../docs/reference/schema.json
# Three shops predict which orders will be returned. Each learns from its own labels, and from its neighbours' models.
problem:
  stream: { input: http, loss: logistic, labels: [kept, returned] }
method: sea-omd
graph: complete:3
