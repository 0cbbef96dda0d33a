{{/* What all pods of a release have in common: their rights, their machines, and what lets them into the run. */}}

{{/*
The kubelet gives all files of a writable volume to the fsGroup. Kubernetes makes every claim that a StatefulSet names for each pod
writable, so pods with such claims of data get no fsGroup.
*/}}
{{- define "gossip.securityContext" -}}
{{- $context := dict "runAsNonRoot" true "runAsUser" 1654 "runAsGroup" 1654 "seccompProfile" (dict "type" "RuntimeDefault") -}}
{{- $_ := set $context "fsGroupChangePolicy" "OnRootMismatch" -}}
{{- if or (include "gossip.isJob" .) (not .Values.data.claimPerPod) }}{{ $_ := set $context "fsGroup" 1654 }}{{ end -}}
{{- range $key, $value := .Values.podSecurityContext }}{{ $_ := set $context $key $value }}{{ end -}}
{{- toYaml $context -}}
{{- end -}}

{{- define "gossip.podBasics" -}}
serviceAccountName: {{ include "gossip.serviceAccount" . }}
automountServiceAccountToken: false
enableServiceLinks: false
terminationGracePeriodSeconds: {{ add .Values.terminationGracePeriodSeconds (include "gossip.drain" .) }}
securityContext: {{- include "gossip.securityContext" . | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . }}
  {{- end }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- end -}}

{{/*
The machines of a pod. Pods that share a claim which only one machine can mount also stay together. Takes root, claim, and wanted,
which has a nodeSelector, tolerations and an affinity.
*/}}
{{- define "gossip.placement" -}}
{{- $affinity := deepCopy (.wanted.affinity | default dict) -}}
{{- if and .claim (include "gossip.isClaimOfOneMachine" .root) -}}
{{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" (dict "gossip/claim" (trimPrefix "checkpoints-" .claim))) -}}
{{- $near := $affinity.podAffinity | default dict -}}
{{- $key := "requiredDuringSchedulingIgnoredDuringExecution" -}}
{{- $_ := set $affinity "podAffinity" (set $near $key (append (get $near $key | default list) $term)) -}}
{{- end -}}
{{- with .wanted.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .wanted.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $affinity }}
affinity: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* "true" where the pods that train ask for GPUs, else nothing. */}}
{{- define "gossip.hasGpus" -}}
{{- $limit := get (.Values.resources.limits | default dict) .Values.gpu.resource -}}
{{- if or (gt (int .Values.gpu.count) 0) (gt (int $limit) 0) }}true{{ end -}}
{{- end -}}

{{/* "true" where only one machine at a time can mount a claim of checkpoints, else nothing. */}}
{{- define "gossip.isClaimOfOneMachine" -}}
{{- if not (contains "ReadWriteMany" (include "gossip.accessModes" .)) }}true{{ end -}}
{{- end -}}

{{/* The machines that the training pods ask for. A pool with GPUs usually has a taint that is named after their resource. */}}
{{- define "gossip.trainingPlacement" -}}
{{- $wanted := pick .Values "nodeSelector" "tolerations" "affinity" -}}
{{- $tolerations := .Values.tolerations | default list -}}
{{- $isOpen := include "gossip.hasGpus" . -}}
{{- range $tolerations }}{{ if eq (toString .key) $.Values.gpu.resource }}{{ $isOpen = false }}{{ end }}{{ end -}}
{{- if $isOpen -}}
{{- $_ := set $wanted "tolerations" (append $tolerations (dict "key" .Values.gpu.resource "operator" "Exists" "effect" "NoSchedule")) -}}
{{- end -}}
{{- toYaml $wanted -}}
{{- end -}}

{{/*
The number of results pods. This pod has no GPU. With a claim for one machine, it would draw the training pods to its own machine, or
keep theirs running after the job. So it then runs only while somebody fetches the model.
*/}}
{{- define "gossip.resultsReplicas" -}}
{{- $given := toString (dig "replicas" "auto" (.Values.results | default dict)) -}}
{{- if ne $given "auto" }}{{ $given }}
{{- else if and (include "gossip.hasGpus" .) (include "gossip.isClaimOfOneMachine" .) }}0
{{- else }}1
{{- end -}}
{{- end -}}

{{/*
The machines that the results pod asks for. It needs no machine with GPUs unless it stays beside the training pods, but the image needs
the same kind of processor. It tolerates their machines if its claim may be bound to one of them.
*/}}
{{- define "gossip.resultsPlacement" -}}
{{- $wanted := include "gossip.trainingPlacement" . | fromYaml -}}
{{- $processor := pick (.Values.nodeSelector | default dict) "kubernetes.io/arch" "kubernetes.io/os" -}}
{{- if not (include "gossip.hasGpus" .) -}}
{{- else if not (include "gossip.isClaimOfOneMachine" .) -}}
{{- $wanted = dict "nodeSelector" $processor -}}
{{- else if eq (include "gossip.resultsReplicas" .) "0" -}}
{{- $wanted = dict "nodeSelector" $processor "tolerations" $wanted.tolerations -}}
{{- end -}}
{{- $own := omit (.Values.results | default dict) "replicas" -}}
{{- range $key, $value := $own }}{{ if $value }}{{ $_ := set $wanted $key $value }}{{ end }}{{ end -}}
{{- toYaml $wanted -}}
{{- end -}}

{{- define "gossip.containerBasics" -}}
image: {{ include "gossip.image" . }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
# a mistake is the last line of the log, and so the reason that `describe pod` shows
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end -}}

{{- define "gossip.accessEnv" -}}
{{- if include "gossip.invitation" . -}}
- { name: GOSSIP_INVITATION, value: /var/run/secrets/gossip-invitation/invitation }
- { name: GOSSIP_KEY, value: /var/run/secrets/gossip-invitation/key }
{{- else -}}
{{- if include "gossip.isService" . -}}
- { name: GOSSIP_SEEDS, valueFrom: { configMapKeyRef: { name: {{ include "gossip.name" . }}-size, key: seeds } } }
{{- else -}}
- { name: GOSSIP_SEEDS, value: "{{ include "gossip.seeds" . }}" }
{{- end }}
- { name: GOSSIP_SECRET_FILE, value: /var/run/secrets/gossip/cluster-secret }
- name: GOSSIP_SECOND_SECRET
  valueFrom: { secretKeyRef: { name: {{ include "gossip.secret" . }}, key: second-secret, optional: true } }
{{- end }}
{{- if .Values.tls.enabled }}
- { name: GOSSIP_CERTIFICATE, value: /var/run/secrets/gossip-tls/tls.crt }
- { name: GOSSIP_CERTIFICATE_KEY, value: /var/run/secrets/gossip-tls/tls.key }
- { name: GOSSIP_AUTHORITY, value: /var/run/secrets/gossip-tls/ca.crt }
{{- end }}
{{- end -}}

{{/* The results pod hands out only what a job with these values has written or confirmed. */}}
{{- define "gossip.jobLabel" -}}
{{- $inputs := pick .Values "data" "site" "extraArgs" "extraEnv" "extraVolumes" "extraVolumeMounts" "initContainers" -}}
{{- list (include "gossip.experiment" .) (include "gossip.image" .) $inputs | toJson | sha256sum | trunc 16 -}}
{{- end -}}

{{- define "gossip.httpEnv" -}}
- { name: GOSSIP_HTTP, value: "[::]:{{ .Values.ports.http }}" }
- { name: GOSSIP_HTTP_TOKEN_FILE, value: /var/run/secrets/gossip/http-token }
{{- end -}}

{{- define "gossip.accessMounts" -}}
- { name: auth, mountPath: /var/run/secrets/gossip, readOnly: true }
{{- if .Values.tls.enabled }}
- { name: tls, mountPath: /var/run/secrets/gossip-tls, readOnly: true }
{{- end }}
{{- if include "gossip.invitation" . }}
- { name: invitation, mountPath: /var/run/secrets/gossip-invitation, readOnly: true }
{{- end }}
- { name: tmp, mountPath: /tmp }
{{- end -}}

{{- define "gossip.accessVolumes" -}}
{{- /* Without an fsGroup, the files of a Secret belong to root alone. */ -}}
{{- $mode := ternary "0440" "0444" (hasKey (include "gossip.securityContext" . | fromYaml) "fsGroup") -}}
- name: auth
  secret: { secretName: {{ include "gossip.secret" . }}, defaultMode: {{ $mode }} }
{{- if .Values.tls.enabled }}
- name: tls
  secret: { secretName: {{ include "gossip.tlsSecret" . }}, defaultMode: {{ $mode }} }
{{- end }}
{{- with include "gossip.invitation" . }}
- name: invitation
  secret: { secretName: {{ . }}, defaultMode: {{ $mode }} }
{{- end }}
- name: tmp
  emptyDir: {}
{{- end -}}

{{/* Changes with the secrets, so that pods restart. It is too short to test guesses against. */}}
{{- define "gossip.authChecksum" -}}
{{- with .Values.auth -}}
{{- list .clusterSecret (.secondSecret | default "") .httpToken | toJson | sha256sum | trunc 5 | quote -}}
{{- end -}}
{{- end -}}
