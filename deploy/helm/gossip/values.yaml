# Every value with its default. `values.schema.json` holds the same keys with their types and refuses others.

# statefulset: the run goes on until it is uninstalled, as learners do. job: it obeys `stop`, writes the model and completes.
# service: online learners answer predictions and take labels, behind the Service NAME-http.
# pool: a job whose pods may come and go, and whose `replicas` may change while it trains. It needs Kubernetes 1.31.
mode: statefulset

# true stops all pods and keeps their checkpoints; false continues.
suspend: false

# The Job of mode=job and of mode=pool.
job:
  # Seconds after which the job fails; 0: never. They count anew after a suspension.
  deadline: 0
  # How often pods may crash, be killed or be deleted before the job fails. Evictions do not count, and bad input fails it at once.
  # A pool counts for each pod apart, also bad input. A further error of that pod fails the pool only if no other pod answers.
  retries: 6
  # Labels and annotations of the Job itself. With the label kueue.x-k8s.io/queue-name, Kueue starts all its pods together.
  labels: {}
  annotations: {}

pool:
  # The most nodes that one pod takes; 0: as many as fit. Memory that is `auto` has room for so many nodes, or else for all.
  mostNodes: 0

# The pod that hands out a job's model.
results:
  # 1: it always runs. 0: `kubectl scale` starts it. auto: 0 where pods have GPUs and their claim is not ReadWriteMany, else 1.
  replicas: auto
  # Its machines. Each value that is empty is that of the training pods. But where these have GPUs, it keeps only their selection of
  # kubernetes.io/arch and kubernetes.io/os, unless it always runs on their ReadWriteOnce claim. With such a claim, it tolerates their pool.
  nodeSelector: {}
  tolerations: []
  affinity: {}

service:
  # Seconds for which a pod that is told to stop goes on answering, until Kubernetes sends it no more requests. They add to the grace period.
  drainSeconds: 10

# Pods. Each holds an even share of the experiment's nodes, so no more than there are nodes. A service has one node in each of any number.
# A pool has up to 1000 pods, and those that get no node wait as spares.
replicas: 4

# The experiment file as text: --set-file experiment=my.yaml. Empty: the example in files/experiment.yaml, or in files/service.yaml.
experiment: ""

# A program that runs instead of `gossip node`, such as [python, /app/train.py]. Its pods have no probes.
# In a pool, its `gossip.join` gets the pool's folder.
command: []

# More arguments of `gossip node`, `gossip join` or the command, such as ["--set", "cluster.checkpoint-every=10"].
extraArgs: []

image:
  repository: gossip
  # Empty: the chart's appVersion.
  version: ""
  # The whole tag. Empty: the version, with "-python" behind it for a command or a loss in Python, or else "-cuda" where pods have a GPU,
  # or else "-cpu" for the network of a pool.
  tag: ""
  # "sha256:..." of the image that was pushed: pods run exactly that one, whatever the tag points at later.
  digest: ""
  pullPolicy: IfNotPresent
  # Names of Secrets, such as ["registry"].
  pullSecrets: []

# Where the experiment's data are, mounted read-only at mountPath; paths in the experiment begin with it.
data:
  # The source of a volume as Kubernetes writes it: {persistentVolumeClaim: {claimName: patients}}, {nfs: ...}, {csi: ...},
  # {configMap: {name: small}}. Empty: no volume; the example's data are in the image.
  volume: {}
  # Instead of a volume: pod N mounts your claim data-NAME-N, where NAME is the name of the StatefulSet or Job.
  claimPerPod: false
  mountPath: /data
  # A folder of the volume.
  subPath: ""

# Changes to the pods' security context, whose user, group and fsGroup are 1654. To read another user's data, name their group in
# supplementalGroups, or their owner in runAsUser. A StatefulSet with data.claimPerPod has no fsGroup, which would change these data.
podSecurityContext: {}

# One site of an invitation, whose other members are elsewhere: one pod that runs `gossip join`. It needs mode=job.
site:
  # A Secret whose key `invitation` holds the file of `gossip invite`, and `key` that of `gossip key` if it lists members. Empty: no site.
  invitation: ""
  # The site's name. Empty: the release's.
  name: ""
  # The site's table, such as /data/patients.csv.
  data: ""
  # true: the site only dials out. It gets no Service, and needs no publicHost.
  outboundOnly: false
  # The address at which the other sites reach the Service below.
  publicHost: ""
  # Whether programs and plug-ins of the invitation may run.
  allowPrograms: false
  # LoadBalancer, ClusterIP, or NodePort with ports.control in the cluster's range of node ports.
  service: { type: LoadBalancer, loadBalancerIP: "", annotations: {} }
  # The other sites, as peers of a NetworkPolicy. Empty: any address.
  peers: []

# Each pod keeps the checkpoints of its nodes and goes on from them. The pods of a job share one claim, which also holds the results.
checkpoints:
  # false: on the pod's own disk, which goes with the pod.
  persistent: true
  # auto: 1Gi. The new claim of a pool also gets room for its snapshots, by model.parameters.
  size: auto
  # Empty: the cluster's default class.
  storageClass: ""
  # Without ReadWriteMany, all pods of a job that share a claim run on one machine.
  # Empty: ReadWriteMany for a pool, which needs it, and otherwise ReadWriteOnce.
  accessModes: []
  # What happens to claims of pods that were scaled away, and of a release that was uninstalled: Retain or Delete.
  whenScaled: Retain
  whenDeleted: Retain

# GPUs of each pod; above 0 objectives compute on `device`: cuda:N, or round-robin over all GPUs of the pod.
# Such pods tolerate the taint that is named after `resource`, unless `tolerations` has that key.
gpu:
  count: 0
  resource: nvidia.com/gpu
  # Where a pod computes. Empty takes all its GPUs: cuda:0 for one, and round-robin for several.
  device: ""

model:
  # The numbers in one model, such as 11000000 for ResNet-18. Memory that is `auto` grows with them, and so does a pool's claim.
  parameters: 0

resources:
  # auto: 100m and 256Mi; with GPUs a processor for each, and 3Gi. The copies of the model come on top.
  # A request for memory, and one that is auto, is never above its limit.
  requests: { cpu: auto, memory: auto }
  # auto: 1Gi; 4Gi with a command; 8Gi with a GPU. Twice the copies of the model come on top.
  limits: { memory: auto }

# What lets a process into the cluster, and a person to the page.
auth:
  # A Secret with the keys cluster-secret, http-token and, during a rotation, second-secret. Empty: one is made.
  existingSecret: ""
  # The values of the Secret that is made. Empty: random, and kept at upgrades. Tools that only render the chart (Argo CD,
  # `helm template | kubectl apply`) cannot see what is there, so random values would change at every rendering: give
  # existingSecret or both of these.
  clusterSecret: ""
  httpToken: ""
  # Another secret that pods accept, during a rotation.
  secondSecret: ""

# Mutual TLS between pods. Either of the two below gives the Secret with tls.crt, tls.key and ca.crt.
tls:
  enabled: false
  existingSecret: ""
  certManager:
    enabled: false
    issuer: { name: "", kind: Issuer, group: cert-manager.io }
    duration: 2160h
    renewBefore: 720h

ports:
  # The one port between the pods.
  control: 4053
  http: 8080

# Where the kubelet looks, and how long it is patient.
probes:
  startup: { periodSeconds: 5, failureThreshold: 120, timeoutSeconds: 3 }
  liveness: { periodSeconds: 10, failureThreshold: 6, timeoutSeconds: 3 }
  readiness: { periodSeconds: 5, failureThreshold: 3, timeoutSeconds: 3 }

# Seconds for a pod to save, hand over and leave after SIGTERM.
terminationGracePeriodSeconds: 30

# A cluster goes on while a majority is there: drains take pods one by one. A job has no budget.
disruptionBudget:
  enabled: true
  maxUnavailable: 1

networkPolicy:
  enabled: true
  # Who may reach the HTTP port, as peers of a NetworkPolicy. Empty: every pod of the namespace.
  httpFrom: []
  # Whom pods may ask for names, as peers of a NetworkPolicy. Empty: the cluster's DNS (k8s-app: kube-dns in kube-system).
  # With a DNS cache on each machine: [{ipBlock: {cidr: 169.254.20.10/32}}].
  dns: []
  # Egress rules beside pods of this release and DNS, such as to a tracing collector. [{}] allows all.
  # Where this is empty and podAnnotations has gke-gcsfuse/volumes: "true", the policy limits only ingress, so that the bucket can be mounted.
  extraEgress: []

serviceAccount:
  # Empty: one is made. No token is mounted: processes never ask the Kubernetes API.
  name: ""
  annotations: {}

metrics:
  # A ServiceMonitor of the Prometheus operator.
  serviceMonitor: { enabled: false, interval: 15s, labels: {} }
  # A PrometheusRule with the alerts.
  rules: { enabled: false, labels: {} }
  # A ConfigMap with the board, which Grafana's sidecar finds by its labels.
  dashboard: { enabled: false, labels: { grafana_dashboard: "1" } }

# OTLP endpoint for traces and metrics, such as http://collector:4317; empty: none. Port 4318 gets HTTP, others gRPC.
otlpEndpoint: ""

# Pods on different machines and zones where that can be had. Empty: the two rules of the chart.
topologySpreadConstraints: []
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
runtimeClassName: ""
podAnnotations: {}
podLabels: {}
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
# Containers that run first, such as to fetch data. Unless they say otherwise, they have the image, variables, rights and mounts of the main one.
initContainers: []
