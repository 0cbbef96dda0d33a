{{/*
The pods that train. These templates take a dict: root; claim, the claim of a job's checkpoints; and index, the pod's number as text
where the pod has a Job of its own.
*/}}

{{- define "gossip.pod" -}}
{{- $pod := . -}}
{{- with .root -}}
{{- $isJob := include "gossip.isJob" . -}}
metadata:
  labels:
    {{- with .Values.podLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- include "gossip.selector" . | nindent 4 }}
    {{- with $pod.claim }}
    gossip/claim: {{ trimPrefix "checkpoints-" . }}
    {{- end }}
  {{- if or .Values.podAnnotations (not $isJob) }}
  annotations:
    {{- if not $isJob }}
    checksum/auth: {{ include "gossip.authChecksum" . }}
    {{- end }}
    {{- with .Values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- end }}
spec:
  {{- include "gossip.podBasics" . | nindent 2 }}
  {{- if $isJob }}
  restartPolicy: Never
  subdomain: {{ include "gossip.name" . }}
  {{- with $pod.index }}
  hostname: {{ include "gossip.name" $pod.root }}-{{ . }}
  {{- end }}
  {{- end }}
  {{- if .Values.command }}
  # as process 1, a script would ignore SIGTERM
  shareProcessNamespace: true
  {{- end }}
  {{- with .Values.runtimeClassName }}
  runtimeClassName: {{ . }}
  {{- end }}
  {{- $wanted := include "gossip.trainingPlacement" . | fromYaml }}
  {{- include "gossip.placement" (dict "root" . "claim" $pod.claim "wanted" $wanted) | nindent 2 }}
  topologySpreadConstraints:
    {{- if .Values.topologySpreadConstraints }}
    {{- toYaml .Values.topologySpreadConstraints | nindent 4 }}
    {{- else }}
    {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
    - maxSkew: 1
      topologyKey: {{ . }}
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels: {{- include "gossip.selector" $pod.root | nindent 10 }}
    {{- end }}
    {{- end }}
  {{- with .Values.initContainers }}
  initContainers:
    {{- range . }}
    {{- $container := include "gossip.container" $pod | fromYaml }}
    {{- range $key, $value := . }}{{ $_ := set $container $key $value }}{{ end }}
    {{- toYaml (list $container) | nindent 4 }}
    {{- end }}
  {{- end }}
  containers:
    - name: gossip
      {{- include "gossip.container" $pod | nindent 6 }}
      {{- include "gossip.command" . | nindent 6 }}
      ports:
        - { name: control, containerPort: {{ .Values.ports.control }}, protocol: TCP }
        - { name: http, containerPort: {{ .Values.ports.http }}, protocol: TCP }
      {{- if not .Values.command }}
      {{- range $probe, $settings := .Values.probes }}
      {{ $probe }}Probe:
        {{- /* A process is alive as soon as it serves HTTP, however long it then reads its data. */}}
        httpGet: { path: /health/{{ ternary "ready" "live" (eq $probe "readiness") }}, port: http }
        {{- toYaml $settings | nindent 8 }}
      {{- end }}
      {{- end }}
  volumes: {{- include "gossip.volumes" $pod | nindent 4 }}
{{- end -}}
{{- end -}}

{{- define "gossip.command" -}}
{{- $args := list -}}
{{- if .Values.command -}}
{{- else if include "gossip.invitation" . -}}
{{- $args = list "join" "$(GOSSIP_INVITATION)" "--out" "/out" -}}
{{- with .Values.site.data }}{{ $args = concat $args (list "--data" .) }}{{ end -}}
{{- if .Values.site.allowPrograms }}{{ $args = append $args "--allow-programs" }}{{ end -}}
{{- else -}}
{{- $args = list "node" "/etc/gossip/experiment.yaml" -}}
{{- if include "gossip.isJob" . -}}
{{- $args = concat $args (list "--out" "/out") -}}
{{- /* an evicted pod may need much longer than the usual minute to return */ -}}
{{- $hasWait := hasKey ((include "gossip.experiment" . | fromYaml).cluster | default dict) "wait-for-return" -}}
{{- if not (or $hasWait (include "gossip.isPool" .)) -}}
{{- $args = concat $args (list "--set" "cluster.wait-for-return=3600") -}}
{{- end -}}
{{- end -}}
{{- end -}}
command: {{ .Values.command | default (list "gossip") | toJson }}
args: {{ concat $args (.Values.extraArgs | default list) | toJson }}
{{- end -}}

{{/* What init containers share with the main one. */}}
{{- define "gossip.container" -}}
{{- $pod := . -}}
{{- with .root -}}
{{ include "gossip.containerBasics" . }}
env: {{- include "gossip.env" $pod | nindent 2 }}
resources:
  {{- with include "gossip.requests" . }}
  requests: {{- . | nindent 4 }}
  {{- end }}
  {{- $limits := deepCopy (.Values.resources.limits | default dict) }}
  {{- with include "gossip.memory" . }}{{ $_ := set $limits "memory" . }}{{ end }}
  {{- if gt (int .Values.gpu.count) 0 }}
  {{- $_ := set $limits .Values.gpu.resource (.Values.gpu.count | int) }}
  {{- end }}
  {{- with $limits }}
  limits: {{- toYaml . | nindent 4 }}
  {{- end }}
volumeMounts:
  {{- include "gossip.accessMounts" . | nindent 2 }}
  {{- if include "gossip.hasExperiment" . }}
  - { name: experiment, mountPath: /etc/gossip, readOnly: true }
  {{- end }}
  {{- if or .Values.data.volume .Values.data.claimPerPod }}
  - name: data
    mountPath: {{ .Values.data.mountPath }}
    readOnly: true
    {{- with .Values.data.subPath }}
    subPath: {{ . }}
    {{- end }}
  {{- end }}
  {{- if $pod.claim }}
  - { name: checkpoints, mountPath: /var/lib/gossip, subPath: checkpoints }
  {{- if include "gossip.isPool" . }}
  - { name: checkpoints, mountPath: /out, subPath: out }
  {{- else }}
  - { name: checkpoints, mountPath: /out, subPathExpr: "out-$(GOSSIP_REPLICA)" }
  {{- end }}
  {{- else }}
  - { name: checkpoints, mountPath: /var/lib/gossip }
  {{- end }}
  {{- if .Values.command }}
  - { name: shm, mountPath: /dev/shm }
  {{- end }}
  {{- with .Values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end -}}
{{- end -}}

{{- define "gossip.env" -}}
{{- $pod := . -}}
{{- with .root -}}
{{- $name := include "gossip.name" . -}}
{{- $isSite := include "gossip.invitation" . -}}
- { name: HOME, value: /tmp }
{{- if include "gossip.isPool" . }}
{{ include "gossip.poolEnv" . }}
{{- else }}
- name: GOSSIP_REPLICA
  {{- if $pod.index }}
  value: {{ quote $pod.index }}
  {{- else if $pod.claim }}
  valueFrom: { fieldRef: { fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']" } }
  {{- else }}
  valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } }
  {{- end }}
- { name: GOSSIP_NAME, value: {{ if $isSite }}{{ .Values.site.name | default .Release.Name | quote }}{{ else }}"{{ $name }}-$(GOSSIP_REPLICA)"{{ end }} }
{{- if include "gossip.isService" . }}
- { name: GOSSIP_REPLICAS, valueFrom: { configMapKeyRef: { name: {{ $name }}-size, key: replicas } } }
{{- else }}
- { name: GOSSIP_REPLICAS, value: "{{ include "gossip.pods" . }}" }
{{- end }}
{{- if and .Values.command (not $isSite) }}
- { name: GOSSIP_PEERS, value: "{{ include "gossip.pods" . }}" }
{{- end }}
{{- if (.Values.site).outboundOnly }}
- { name: GOSSIP_OUTBOUND_ONLY, value: "true" }
{{- else }}
- { name: GOSSIP_HOST, value: "::" }
- { name: GOSSIP_PUBLIC_HOST, value: {{ if $isSite }}{{ quote .Values.site.publicHost }}{{ else }}"$(GOSSIP_NAME).{{ $name }}"{{ end }} }
- { name: GOSSIP_PORT, value: "{{ .Values.ports.control }}" }
{{- end }}
{{- end }}
{{- if include "gossip.isPool" . }}
# Only a new Job may train anew in the pool's folders, and its values stay the same if only the data have changed.
- { name: JOB_UID, valueFrom: { fieldRef: { fieldPath: "metadata.labels['batch.kubernetes.io/controller-uid']" } } }
- { name: GOSSIP_JOB, value: "{{ include "gossip.jobLabel" . }}/$(JOB_UID)" }
{{- else if and (include "gossip.isJob" .) (not .Values.command) }}
- { name: GOSSIP_JOB, value: "{{ include "gossip.jobLabel" . }}" }
{{- end }}
- { name: GOSSIP_CHECKPOINT, value: /var/lib/gossip }
{{- if (.Values.resources.limits).memory }}
- name: GOSSIP_MEMORY_LIMIT
  valueFrom: { resourceFieldRef: { resource: limits.memory } }
{{- end }}
{{ include "gossip.accessEnv" . }}
{{ include "gossip.httpEnv" . }}
{{- if include "gossip.isService" . }}
- { name: GOSSIP_DRAIN_SECONDS, value: "{{ include "gossip.drain" . }}" }
{{- end }}
{{- if gt (int .Values.gpu.count) 0 }}
- { name: GOSSIP_DEVICE, value: "{{ .Values.gpu.device | default (ternary "round-robin" "cuda:0" (gt (int .Values.gpu.count) 1)) }}" }
{{- end }}
{{- with .Values.otlpEndpoint }}
- { name: OTEL_EXPORTER_OTLP_ENDPOINT, value: {{ . | quote }} }
{{- if and (regexMatch ":4318(/|$)" .) (not (contains "OTEL_EXPORTER_OTLP_PROTOCOL" (toJson $pod.root.Values.extraEnv))) }}
- { name: OTEL_EXPORTER_OTLP_PROTOCOL, value: http/protobuf }
{{- end }}
{{- end }}
{{- with .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end -}}
{{- end -}}

{{/* A member of a pool goes by its pod's name and address. Nothing here may depend on the number of pods. */}}
{{- define "gossip.poolEnv" -}}
- { name: GOSSIP_NODES, value: any }
{{- if .Values.command }}
- { name: GOSSIP_FOLDER, value: /var/lib/gossip }
{{- end }}
{{- with int (include "gossip.mostNodes" .) }}
- { name: GOSSIP_MOST_NODES, value: "{{ . }}" }
{{- end }}
- { name: GOSSIP_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
- { name: GOSSIP_HOST, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
- { name: GOSSIP_PORT, value: "{{ .Values.ports.control }}" }
- name: GOSSIP_FAILURES
  valueFrom: { fieldRef: { fieldPath: "metadata.annotations['batch.kubernetes.io/job-index-failure-count']" } }
- { name: GOSSIP_RETRIES, valueFrom: { configMapKeyRef: { name: {{ include "gossip.name" . }}-retries, key: retries } } }
{{- end -}}

{{- define "gossip.volumes" -}}
{{- $pod := . -}}
{{- with .root -}}
{{ include "gossip.accessVolumes" . }}
{{- if include "gossip.hasExperiment" . }}
- name: experiment
  configMap: { name: {{ include "gossip.configMap" . }} }
{{- end }}
{{- range $kind, $source := .Values.data.volume }}
{{- /* A read-only mount is not enough: the kubelet gives all files of a writable source to the fsGroup. These kinds have no such field. */}}
{{- $isOfCluster := has $kind (list "configMap" "secret" "projected" "downwardAPI" "emptyDir" "ephemeral" "gitRepo" "hostPath" "image") }}
- name: data
  {{ $kind }}: {{- toYaml (ternary $source (set (deepCopy $source) "readOnly" true) $isOfCluster) | nindent 4 }}
{{- end }}
{{- with $pod.index }}
- name: data
  persistentVolumeClaim: { claimName: data-{{ include "gossip.name" $pod.root }}-{{ . }}, readOnly: true }
{{- end }}
{{- if $pod.claim }}
- name: checkpoints
  persistentVolumeClaim: { claimName: {{ $pod.claim }} }
{{- else if not .Values.checkpoints.persistent }}
- name: checkpoints
  emptyDir: {}
{{- end }}
{{- if .Values.command }}
# the usual 64 MB are too few for a model's mirror and for the workers of a DataLoader
- name: shm
  emptyDir: { medium: Memory }
{{- end }}
{{- with .Values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end -}}
{{- end -}}
