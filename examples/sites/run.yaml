# yaml-language-server: $schema=../../docs/reference/schema.json
# Three hospitals, each with its own table (docs/how-to/train-across-sites.md).
name: study
problem:
  data: tables          # for 'gossip run' on one machine; at sites, --data replaces it
  target: benign
  loss: logistic
graph: complete:3       # three sites
method: newton          # the fit of the pooled table, with standard errors
