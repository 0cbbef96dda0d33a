# What a fresh install of mode=service runs: its pods predict which orders will be returned.
problem:
  stream: { input: http, loss: logistic, labels: [kept, returned] }
method: sea-omd
graph: complete:4 # replicas sets the size
