# yaml-language-server: $schema=../docs/reference/schema.json
# Four learners on one live stream: which is best here? It waits for lines on standard input, such as {"x": [17.99, 10.38, 0.1184, 0.3001], "y": 0}.
purpose: paper
problem:
  stream: { input: stdin, loss: logistic, features: 4 }
  standardise: true
  bias: true
method:
  - { name: adagrad, domain: { ball: 5 } }
  - { name: ogd, domain: { ball: 5 }, step-size: 0.1 }
  - { name: ogd, domain: { ball: 5 }, step-size: 1 }
  - { name: sea-omd, domain: { ball: 5 }, gradient-bound: 5, smoothness: 1 }
