apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gossip
spec:
  podSelector:
    matchLabels: {}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {}
      ports:
        - { port: control, protocol: TCP }
    - from:
        - podSelector: {}
      ports:
        - { port: http, protocol: TCP }
  egress:
    - to:
        - podSelector:
            matchLabels: {}
      ports:
        - { port: control, protocol: TCP }
    - to:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: kube-system }
          podSelector:
            matchExpressions: [{ key: k8s-app, operator: In, values: [kube-dns] }]
      ports:
        - { port: 53, protocol: UDP }
        - { port: 53, protocol: TCP }
        # OpenShift's DNS pods listen here
        - { port: 5353, protocol: UDP }
        - { port: 5353, protocol: TCP }
