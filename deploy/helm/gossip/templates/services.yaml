# the pods' names: gossip-0.gossip, also before they are ready, since they find each other by them
apiVersion: v1
kind: Service
metadata:
  name: {{ include "gossip.name" . }}
  labels:
    {{- include "gossip.labels" . | nindent 4 }}
    app.kubernetes.io/component: peers
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "gossip.selector" . | nindent 4 }}
  ports:
    - { name: control, port: {{ .Values.ports.control }}, targetPort: control, protocol: TCP }
    - { name: http, port: {{ .Values.ports.http }}, targetPort: http, protocol: TCP }
---
# the page, and the routes of a service, of whichever pod is ready
apiVersion: v1
kind: Service
metadata:
  name: {{ include "gossip.name" . }}-http
  labels:
    {{- include "gossip.labels" . | nindent 4 }}
    app.kubernetes.io/component: page
spec:
  type: ClusterIP
  # a page's events and its commands reach the same pod, but any pod of a service takes any request
  sessionAffinity: {{ if include "gossip.isService" . }}None{{ else }}ClientIP{{ end }}
  selector: {{- include "gossip.selector" . | nindent 4 }}
  ports:
    - { name: http, port: {{ .Values.ports.http }}, targetPort: http, protocol: TCP }
{{- if and (include "gossip.invitation" .) (not (.Values.site).outboundOnly) }}
{{- $service := .Values.site.service | default dict }}
---
# the way in for other sites, also while this one waits for them
apiVersion: v1
kind: Service
metadata:
  name: {{ include "gossip.name" . }}-site
  labels:
    {{- include "gossip.labels" . | nindent 4 }}
    app.kubernetes.io/component: site
  {{- with $service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $service.type | default "LoadBalancer" }}
  {{- with $service.loadBalancerIP }}
  loadBalancerIP: {{ . | quote }}
  {{- end }}
  publishNotReadyAddresses: true
  selector: {{- include "gossip.selector" . | nindent 4 }}
  ports:
    - name: control
      port: {{ .Values.ports.control }}
      targetPort: control
      protocol: TCP
      {{- if eq ($service.type | default "") "NodePort" }}
      # a site announces the port that it listens on
      nodePort: {{ .Values.ports.control }}
      {{- end }}
{{- end }}
