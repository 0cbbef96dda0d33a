{{- if not (include "gossip.isJob" .) }}
{{- $name := include "gossip.name" . }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "gossip.labels" . | nindent 4 }}
  annotations:
    gossip/claims: {{ include "gossip.claims" . | quote }}
spec:
  replicas: {{ if .Values.suspend }}0{{ else }}{{ .Values.replicas }}{{ end }}
  serviceName: {{ $name }}
  # none is ready before the others are there
  podManagementPolicy: Parallel
  updateStrategy: { type: RollingUpdate }
  {{- if include "gossip.isService" . }}
  # a new pod is behind the Service on every machine before the next one stops
  minReadySeconds: 5
  {{- end }}
  {{- if .Values.checkpoints.persistent }}
  # a suspension scales to 0, and must keep the claims
  persistentVolumeClaimRetentionPolicy: { whenDeleted: {{ .Values.checkpoints.whenDeleted }}, whenScaled: {{ if .Values.suspend }}Retain{{ else }}{{ .Values.checkpoints.whenScaled }}{{ end }} }
  {{- end }}
  selector:
    matchLabels: {{- include "gossip.selector" . | nindent 6 }}
  template: {{- include "gossip.pod" (dict "root" .) | nindent 4 }}
  {{- if or .Values.checkpoints.persistent .Values.data.claimPerPod }}
  volumeClaimTemplates:
    {{- if .Values.checkpoints.persistent }}
    - metadata:
        name: checkpoints
        labels: {{- include "gossip.selector" . | nindent 10 }}
      spec: {{- include "gossip.claimSpec" . | nindent 8 }}
    {{- end }}
    {{- if .Values.data.claimPerPod }}
    # names the user's claims; Kubernetes makes an empty one only where that is missing
    - metadata:
        name: data
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    {{- end }}
  {{- end }}
{{- end }}
