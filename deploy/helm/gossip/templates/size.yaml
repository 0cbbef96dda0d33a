{{- if include "gossip.isService" . }}
# A pod reads these when it starts. They are no part of its template, so another number of replicas restarts no pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "gossip.name" . }}-size
  labels: {{- include "gossip.labels" . | nindent 4 }}
data:
  replicas: "{{ include "gossip.pods" . }}"
  seeds: "{{ include "gossip.seeds" . }}"
{{- end }}
