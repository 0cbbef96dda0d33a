{{- if include "gossip.isJob" . }}
{{- /* Another mode is refused before the changed pods are. */}}
{{- include "gossip.checkChange" . }}
{{- $pods := int (include "gossip.pods" .) }}
{{- $settings := .Values.job | default dict }}
{{- /* All pods of a Job mount the same claims, so pods with claims of their own get a Job each. */}}
{{- $apart := .Values.data.claimPerPod }}
{{- range $index := until (int (ternary $pods 1 (not (empty $apart)))) }}
{{- $name := include "gossip.name" $ }}
{{- if $apart }}{{ $name = printf "%s-%d" $name $index }}{{ end }}
{{- $claim := printf "checkpoints-%s" $name }}
{{- $template := include "gossip.pod" (dict "root" $ "claim" $claim "index" (ternary (toString $index) "" (not (empty $apart)))) }}
{{- $checksum := sha256sum $template | trunc 16 }}
{{- $hasOwnDelays := semverCompare ">=1.29.0-0" $.Capabilities.KubeVersion.Version }}
{{- with lookup "batch/v1" "Job" $.Release.Namespace $name }}
{{- /* A Job that exists can neither gain nor lose this field. */}}
{{- $hasOwnDelays = hasKey .spec "backoffLimitPerIndex" }}
{{- if ne (get (.metadata.annotations | default dict) "checksum/pods") $checksum }}
{{- fail (printf "job: Kubernetes cannot change the pods of a Job; first 'kubectl delete job -l app.kubernetes.io/instance=%s --cascade=foreground', which keeps the checkpoints" $.Release.Name) }}
{{- end }}
{{- end }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $claim }}
  labels: {{- include "gossip.selector" $ | nindent 4 }}
  {{- if eq $.Values.checkpoints.whenDeleted "Retain" }}
  annotations: { helm.sh/resource-policy: keep }
  {{- end }}
spec: {{- include "gossip.claimSpec" $ | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  labels: {{- merge (include "gossip.labels" $ | fromYaml) ($settings.labels | default dict) | toYaml | nindent 4 }}
  annotations: {{- merge (dict "checksum/pods" $checksum) ($settings.annotations | default dict) | toYaml | nindent 4 }}
spec:
  {{- if not $apart }}
  completionMode: Indexed
  {{- if include "gossip.isPool" $ }}
  completions: {{ include "gossip.poolCeiling" $ }}
  # A pod succeeds only once the result is stored. The Job then ends all others, also those that have no machine.
  successPolicy:
    rules: [{ succeededCount: 1 }]
  {{- else }}
  completions: {{ $pods }}
  {{- end }}
  parallelism: {{ $pods }}
  {{- if $hasOwnDelays }}
  # Without this field, each lost pod doubles one delay for all. Its value is never reached.
  backoffLimitPerIndex: 2147483647
  {{- end }}
  {{- end }}
  {{- /* Kueue suspends a new Job, and resumes it when all its pods have room. An upgrade must not overwrite that. */}}
  {{- if not (include "gossip.queue" $) }}
  suspend: {{ $.Values.suspend | default false }}
  {{- end }}
  {{- with $settings.deadline }}
  activeDeadlineSeconds: {{ int . }}
  {{- end }}
  {{- if include "gossip.isPool" $ }}
  # One bad machine would reach any limit in the end, also one on failed indexes.
  backoffLimit: 2147483647
  {{- else }}
  backoffLimit: {{ include "gossip.retries" $ }}
  {{- end }}
  podFailurePolicy:
    rules:
      # evicted, preempted, or lost with its machine
      - action: Ignore
        onPodConditions: [{ type: DisruptionTarget, status: "True" }]
      {{- if include "gossip.isPool" $ }}
      # the pod has used up its retries, and no other pod answers it
      - action: FailJob
        onExitCodes: { containerName: gossip, operator: In, values: [3] }
      {{- else }}
      # bad input: another try would end alike
      - action: FailJob
        onExitCodes: { operator: In, values: [2] }
      {{- end }}
      # Every other end counts, also one by a signal: a probe that fails sends the same signal as a deletion, and may fail each time.
  template: {{- $template | nindent 4 }}
{{- end }}
{{- end }}
