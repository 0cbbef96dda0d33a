# yaml-language-server: $schema=../../docs/reference/schema.json
# Three hospitals, each with its own table (docs/how-to/train-across-sites.md).
name: study
problem:
  data: tables          # for 'gossip run' on one machine; at sites, --data replaces it
  target: benign
  loss: logistic
  l2: 0.01
  standardise: true
  bias: true
graph: complete:3       # three sites
clients: { weights: samples }   # every row counts alike, as in one pooled table
stop: { error: 1.0e-8, time: 20000 }
