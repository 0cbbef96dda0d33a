# yaml-language-server: $schema=../../docs/reference/schema.json
# One learner that tells spam from ham on request. It needs no list of features, and no step size.
problem:
  stream: { input: http, loss: logistic, labels: [ham, spam] }
method: sea-omd
