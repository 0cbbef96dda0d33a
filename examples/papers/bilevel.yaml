# The l2 weight is learned from each node's last rows: see the row l2 of state.csv. Try --set method=lv-hba --set problem.l2=0
problem: { data: ../data/breast_cancer.csv, loss: logistic, l2: 0.1, standardise: true, bias: true, test: 0.2 }
graph: ring:8
method: bo-rep
stop: { time: 2000 }
record: { state: true }
