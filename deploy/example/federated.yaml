# Values for a job of asynchronous FedAvg: twelve clients in three pods, each at its own pace. The data are in the image.
#   helm install federated deploy/helm/gossip -f deploy/example/federated.yaml --set image.repository=registry.example/gossip
mode: job
replicas: 3
experiment: |
  purpose: paper
  problem:
    loss: logistic
    l2: 0.1
    data: /opt/gossip/examples/data/breast_cancer.csv
    split: { kind: dirichlet, alpha: 0.5 }
    standardise: true
  clients: { count: 12, weights: samples }
  method: { name: async-fedavg, combine: latest-models }
  stop: { error: 1.0e-6, time: 2000 }
  runtime: { kind: cluster }
