{{- include "gossip.check" . }}
{{- if include "gossip.hasExperiment" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "gossip.configMap" . }}
  labels: {{- include "gossip.labels" . | nindent 4 }}
  annotations:
    # pods that an upgrade has not replaced yet need it when they restart
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false
immutable: true
data:
  experiment.yaml: |
    {{- include "gossip.experiment" . | trimSuffix "\n" | nindent 4 }}
{{- end }}
