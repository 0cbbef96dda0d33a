{{- if include "gossip.isPool" . }}
# A pod reads this when it starts. It is no part of the pod's template, so it may change while the Job runs.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "gossip.name" . }}-retries
  labels: {{- include "gossip.labels" . | nindent 4 }}
data:
  retries: "{{ include "gossip.retries" . }}"
{{- end }}
