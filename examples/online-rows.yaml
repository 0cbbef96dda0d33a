# yaml-language-server: $schema=../docs/reference/schema.json
# A classifier that learns from breast-cancer records one by one, while the fraction of malignant ones rises and falls twice.
# Optimistic mirror descent expects the last gradient again. On so few rows, its proven bound says nothing; see online.yaml.
purpose: paper
problem:
  stream: { file: data/breast_cancer.csv, loss: logistic, label-shift-periods: 2, passes: 3 }
  standardise: true
  bias: true
method:
  name: sea-omd
  curvature: convex
  domain: { ball: 3 }
  optimism: last-gradient
