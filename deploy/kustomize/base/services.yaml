# the pods' names: gossip-0.gossip, also before they are ready, since they find each other by them
apiVersion: v1
kind: Service
metadata:
  name: gossip
  labels:
    app.kubernetes.io/component: peers
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  ports:
    - { name: control, port: 4053, targetPort: control, protocol: TCP }
    - { name: http, port: 8080, targetPort: http, protocol: TCP }
---
# the page, of whichever pod is ready
apiVersion: v1
kind: Service
metadata:
  name: gossip-http
  labels:
    app.kubernetes.io/component: page
spec:
  type: ClusterIP
  # a page's events and its commands reach the same pod
  sessionAffinity: ClientIP
  ports:
    - { name: http, port: 8080, targetPort: http, protocol: TCP }
