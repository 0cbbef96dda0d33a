apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gossip
spec:
  replicas: 4
  serviceName: gossip
  # none is ready before the others are there
  podManagementPolicy: Parallel
  updateStrategy: { type: RollingUpdate }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels: {}
  template:
    spec:
      serviceAccountName: gossip
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        runAsGroup: 1654
        fsGroup: 1654
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {}
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {}
      containers:
        - name: gossip
          image: gossip:0.9.0
          imagePullPolicy: IfNotPresent
          # a mistake is the last line of the log, and so the reason that `describe pod` shows
          terminationMessagePolicy: FallbackToLogsOnError
          command: [gossip]
          args:
            - node
            - /etc/gossip/experiment.yaml
          env:
            - { name: HOME, value: /tmp }
            - name: GOSSIP_REPLICA
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } }
            - { name: GOSSIP_NAME, value: "gossip-$(GOSSIP_REPLICA)" }
            - { name: GOSSIP_REPLICAS, value: "4" }
            - { name: GOSSIP_HOST, value: "::" }
            - { name: GOSSIP_PUBLIC_HOST, value: "$(GOSSIP_NAME).gossip" }
            - { name: GOSSIP_PORT, value: "4053" }
            - { name: GOSSIP_CHECKPOINT, value: /var/lib/gossip }
            - name: GOSSIP_MEMORY_LIMIT
              valueFrom: { resourceFieldRef: { resource: limits.memory } }
            - { name: GOSSIP_SEEDS, value: "gossip-0.gossip:4053,gossip-1.gossip:4053,gossip-2.gossip:4053,gossip-3.gossip:4053" }
            - { name: GOSSIP_SECRET_FILE, value: /var/run/secrets/gossip/cluster-secret }
            - name: GOSSIP_SECOND_SECRET
              valueFrom: { secretKeyRef: { name: gossip-auth, key: second-secret, optional: true } }
            - { name: GOSSIP_HTTP, value: "[::]:8080" }
            - { name: GOSSIP_HTTP_TOKEN_FILE, value: /var/run/secrets/gossip/http-token }
          ports:
            - { name: control, containerPort: 4053, protocol: TCP }
            - { name: http, containerPort: 8080, protocol: TCP }
          livenessProbe:
            httpGet: { path: /health/live, port: http }
            failureThreshold: 6
            periodSeconds: 10
            timeoutSeconds: 3
          readinessProbe:
            httpGet: { path: /health/ready, port: http }
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 3
          startupProbe:
            httpGet: { path: /health/live, port: http }
            failureThreshold: 120
            periodSeconds: 5
            timeoutSeconds: 3
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: auth, mountPath: /var/run/secrets/gossip, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            - { name: experiment, mountPath: /etc/gossip, readOnly: true }
            - { name: checkpoints, mountPath: /var/lib/gossip }
      volumes:
        - name: auth
          secret: { secretName: gossip-auth, defaultMode: 0440 }
        - name: tmp
          emptyDir: {}
        - name: experiment
          configMap: { name: gossip }
  volumeClaimTemplates:
    - metadata:
        name: checkpoints
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
