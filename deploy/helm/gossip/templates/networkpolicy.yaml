{{- if .Values.networkPolicy.enabled }}
{{- $sites := (.Values.site).peers | default (list (dict "ipBlock" (dict "cidr" "0.0.0.0/0")) (dict "ipBlock" (dict "cidr" "::/0"))) }}
{{- /* The sidecar of gcsfuse shares the pod's network, and must reach its bucket at addresses that the chart cannot know. */}}
{{- $hasBucket := eq (toString (get (.Values.podAnnotations | default dict) "gke-gcsfuse/volumes")) "true" }}
{{- $limitsEgress := or (not $hasBucket) .Values.networkPolicy.extraEgress }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "gossip.name" . }}
  labels: {{- include "gossip.labels" . | nindent 4 }}
spec:
  podSelector: {{- include "gossip.members" . | nindent 4 }}
  policyTypes: [Ingress{{ if $limitsEgress }}, Egress{{ end }}]
  ingress:
    - from:
        - podSelector: {{- include "gossip.members" . | nindent 12 }}
      ports:
        - { port: control, protocol: TCP }
    - from:
        {{- if .Values.networkPolicy.httpFrom }}
        {{- toYaml .Values.networkPolicy.httpFrom | nindent 8 }}
        {{- else }}
        - podSelector: {}
        {{- end }}
      ports:
        - { port: http, protocol: TCP }
    {{- if and (include "gossip.invitation" .) (not (.Values.site).outboundOnly) }}
    - from: {{- toYaml $sites | nindent 8 }}
      ports:
        - { port: control, protocol: TCP }
    {{- end }}
  {{- if $limitsEgress }}
  egress:
    - to:
        - podSelector: {{- include "gossip.members" . | nindent 12 }}
      ports:
        - { port: control, protocol: TCP }
    - to:
        {{- if .Values.networkPolicy.dns }}
        {{- toYaml .Values.networkPolicy.dns | nindent 8 }}
        {{- else }}
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: kube-system }
          podSelector:
            matchExpressions: [{ key: k8s-app, operator: In, values: [kube-dns] }]
        {{- end }}
      ports:
        - { port: 53, protocol: UDP }
        - { port: 53, protocol: TCP }
        # OpenShift's DNS pods listen here
        - { port: 5353, protocol: UDP }
        - { port: 5353, protocol: TCP }
    {{- if include "gossip.invitation" . }}
    # other sites choose their own ports
    - to: {{- toYaml $sites | nindent 8 }}
      ports:
        - { protocol: TCP }
    {{- end }}
    {{- with .Values.networkPolicy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- end }}
{{- end }}
