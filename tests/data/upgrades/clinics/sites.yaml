# Run it with: gossip run sites.yaml
name: sites                    # results go to runs/<name>
reading: 6                     # later releases will read the data by the same rules
problem:
  data: sites                  # one file for each node
  target: y                    # 0 to 0
  loss: least-squares          # 'gossip list losses' shows the others
  l2: 0                        # no penalty, as in R's glm; one above 0 shrinks the coefficients, and no p-values are shown
  standardise: true            # gives every feature mean 0 and deviation 1
  bias: true                   # adds an intercept
  free-intercept: true         # leaves it out of l2, so that the target's zero does not matter
  reference: first             # the levels of a text column are compared with its first
  # test: 0.2                  # share of rows held out to test the model
graph: ring:3                  # a fit is the same on any edges; they matter for 'gossip new --method dadao'
clients: { weights: samples }  # every row counts the same, as in one pooled table
method: newton                 # 3 coefficients are few enough for Hessians: about ten passes, with standard errors
stop: { time: 1000 }           # the most passes over the rows; the fit ends by itself at the optimum
