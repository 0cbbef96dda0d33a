{{- if and .Values.disruptionBudget.enabled (not (include "gossip.isJob" .)) }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "gossip.name" . }}
  labels: {{- include "gossip.labels" . | nindent 4 }}
spec:
  maxUnavailable: {{ .Values.disruptionBudget.maxUnavailable }}
  # a pod that never became ready must not hold up a drain
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "gossip.selector" . | nindent 6 }}
{{- end }}
