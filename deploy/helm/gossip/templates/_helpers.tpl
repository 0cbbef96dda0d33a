{{/* The name that all objects begin with: the release's, as a Service may have it. At most 50 characters, for "-2147483647" and the like behind it. */}}
{{- define "gossip.name" -}}
{{- $name := ternary .Release.Name (printf "%s-gossip" .Release.Name) (contains "gossip" .Release.Name) -}}
{{- $name = ternary (printf "gossip-%s" .Release.Name) $name (regexMatch "^[0-9]" $name) -}}
{{- replace "." "-" $name | trunc 50 | trimSuffix "-" -}}
{{- end -}}

{{/* "true" for a job or a pool, else nothing. After `helm upgrade --reuse-values`, values that an earlier chart lacked are missing. */}}
{{- define "gossip.isJob" -}}
{{- if has (.Values.mode | default "") (list "job" "pool") }}true{{ end -}}
{{- end -}}

{{/* "true" for a pool, else nothing. A pool is a job whose pods may come and go. */}}
{{- define "gossip.isPool" -}}
{{- if eq (.Values.mode | default "") "pool" }}true{{ end -}}
{{- end -}}

{{/* The most pods of a pool. Each needs an index below the Job's completions, which cannot change. */}}
{{- define "gossip.poolCeiling" -}}1000{{- end -}}

{{/* The most nodes that a pod of a pool takes; 0 for as many as fit. */}}
{{- define "gossip.mostNodes" -}}
{{- int (.Values.pool).mostNodes -}}
{{- end -}}

{{/* How often the pods of a job may fail together, or each pod of a pool by itself. */}}
{{- define "gossip.retries" -}}
{{- int (dig "retries" 6 (.Values.job | default dict)) -}}
{{- end -}}

{{/* The queue of a job that Kueue admits, else nothing. */}}
{{- define "gossip.queue" -}}
{{- if include "gossip.isJob" . }}{{ get ((.Values.job).labels | default dict) "kueue.x-k8s.io/queue-name" }}{{ end -}}
{{- end -}}

{{/* "true" for a service of online learners, else nothing. */}}
{{- define "gossip.isService" -}}
{{- if eq (.Values.mode | default "") "service" }}true{{ end -}}
{{- end -}}

{{/* Seconds for which a pod goes on answering after SIGTERM. */}}
{{- define "gossip.drain" -}}
{{- if include "gossip.isService" . }}{{ int (dig "drainSeconds" 10 (.Values.service | default dict)) }}{{ else }}0{{ end -}}
{{- end -}}

{{/* The Secret with the invitation of a site, else nothing. */}}
{{- define "gossip.invitation" -}}
{{- (.Values.site).invitation | default "" -}}
{{- end -}}

{{/* The number of pods: a site is one. */}}
{{- define "gossip.pods" -}}
{{- if include "gossip.invitation" . }}1{{ else }}{{ int .Values.replicas }}{{ end -}}
{{- end -}}

{{/* "true" where pods get an experiment file, else nothing. */}}
{{- define "gossip.hasExperiment" -}}
{{- if or .Values.experiment (not (or .Values.command (include "gossip.invitation" .))) }}true{{ end -}}
{{- end -}}

{{- define "gossip.selector" -}}
app.kubernetes.io/name: gossip
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "gossip.labels" -}}
{{ include "gossip.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
{{- end -}}

{{- define "gossip.experiment" -}}
{{- $example := ternary "files/service.yaml" "files/experiment.yaml" (eq (include "gossip.isService" .) "true") | .Files.Get -}}
{{- /* A StatefulSet that runs the example of an earlier chart keeps it, since its checkpoints belong to that one. */ -}}
{{- if and .Release.IsUpgrade (not .Values.experiment) -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "gossip.name" .) -}}
{{- range dig "spec" "template" "spec" "volumes" list $set -}}
{{- if eq .name "experiment" -}}
{{- $text := lookup "v1" "ConfigMap" $.Release.Namespace .configMap.name | dig "data" "experiment.yaml" "" -}}
{{- if hasPrefix "# What a fresh install runs: eight hospitals" $text }}{{ $example = $text }}{{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- .Values.experiment | default $example -}}
{{- end -}}

{{/* Named by its content: a pod keeps the file that it was made with. */}}
{{- define "gossip.configMap" -}}
{{- printf "%s-%s" (include "gossip.name" .) (include "gossip.experiment" . | sha256sum | trunc 10) -}}
{{- end -}}

{{/* A value as text. Helm reads 20261226 as a number, and may print it with an exponent. */}}
{{- define "gossip.text" -}}
{{- if kindIs "float64" . }}{{ int64 . }}{{ else }}{{ . | default "" }}{{ end -}}
{{- end -}}

{{/* "true" where pods run a command, or where the experiment's loss is a program that starts with python or python3; else nothing. */}}
{{- define "gossip.needsPython" -}}
{{- $problem := (include "gossip.experiment" . | fromYaml).problem | toJson -}}
{{- if or .Values.command (regexMatch `"command":\[?"python3?[" ]` $problem) }}true{{ end -}}
{{- end -}}

{{/* "true" for a pool whose experiment has a network, which needs libtorch; else nothing. */}}
{{- define "gossip.needsTorch" -}}
{{- $problem := (include "gossip.experiment" . | fromYaml).problem | toJson -}}
{{- if and (include "gossip.isPool" .) (contains `"loss":"torch"` $problem) }}true{{ end -}}
{{- end -}}

{{- define "gossip.image" -}}
{{- $version := include "gossip.text" .Values.image.version | default .Chart.AppVersion -}}
{{- $suffix := "" -}}
{{- if include "gossip.needsPython" . }}{{ $suffix = "-python" -}}
{{- else if gt (int .Values.gpu.count) 0 }}{{ $suffix = "-cuda" -}}
{{- else if include "gossip.needsTorch" . }}{{ $suffix = "-cpu" -}}
{{- end -}}
{{- $tag := include "gossip.text" .Values.image.tag | default (print $version $suffix) -}}
{{- printf "%s:%s%s" .Values.image.repository $tag (ternary (printf "@%s" .Values.image.digest) "" (ne .Values.image.digest "")) -}}
{{- end -}}

{{- define "gossip.secret" -}}
{{- .Values.auth.existingSecret | default (printf "%s-auth" (include "gossip.name" .)) -}}
{{- end -}}

{{- define "gossip.serviceAccount" -}}
{{- .Values.serviceAccount.name | default (include "gossip.name" .) -}}
{{- end -}}

{{- define "gossip.tlsSecret" -}}
{{- .Values.tls.existingSecret | default (printf "%s-tls" (include "gossip.name" .)) -}}
{{- end -}}

{{/* Whom a pod asks for the way in: all, by the names that they have for ever. A pool has one name with all addresses. */}}
{{- define "gossip.seeds" -}}
{{- $name := include "gossip.name" . -}}
{{- $seeds := list -}}
{{- if include "gossip.isPool" . -}}
{{- $seeds = list (printf "%s:%d" $name (int .Values.ports.control)) -}}
{{- else -}}
{{- range until (int .Values.replicas) -}}
{{- $seeds = append $seeds (printf "%s-%d.%s:%d" $name . $name (int $.Values.ports.control)) -}}
{{- end -}}
{{- end -}}
{{- join "," $seeds -}}
{{- end -}}

{{/* How many nodes the experiment has, where its graph says so as generator:size; 0 where it cannot be told from here. */}}
{{- define "gossip.nodes" -}}
{{- $text := include "gossip.experiment" . -}}
{{- if not (contains ":" $text) -}}
{{- fail (printf "experiment: not an experiment file but '%s'; --set-file experiment=%s reads the file" (trunc 50 $text) (trunc 50 $text)) -}}
{{- end -}}
{{- $experiment := fromYaml $text -}}
{{- if hasKey $experiment "Error" -}}
{{- fail (printf "experiment: no YAML (%s)" ($experiment.Error | replace "\n" " ")) -}}
{{- end -}}
{{- if not (hasKey $experiment "problem") -}}
{{- fail "experiment: no problem, which every experiment has" -}}
{{- end -}}
{{- $graph := $experiment.graph | default "" -}}
{{- $graph = toString (kindIs "map" $graph | ternary (get (kindIs "map" $graph | ternary $graph dict) "spec") $graph) -}}
{{- $size := regexFind "[0-9]+(x[0-9]+)*" (regexFind "^[a-z-]+:[0-9]+(x[0-9]+)*" $graph) -}}
{{- if eq $graph "petersen" -}}10
{{- else if eq $size "" -}}0
{{- else if hasPrefix "hypercube:" $graph -}}{{- $n := 1 -}}{{- range until (int $size) -}}{{- $n = mul 2 $n -}}{{- end -}}{{ $n }}
{{- else -}}{{- $n := 1 -}}{{- range splitList "x" $size -}}{{- $n = mul $n (int .) -}}{{- end -}}{{ $n }}
{{- end -}}
{{- end -}}

{{/* The access modes of the claims for checkpoints, with commas between them. */}}
{{- define "gossip.accessModes" -}}
{{- $usual := ternary "ReadWriteMany" "ReadWriteOnce" (eq (include "gossip.isPool" .) "true") -}}
{{- .Values.checkpoints.accessModes | default (list $usual) | join "," -}}
{{- end -}}

{{/* All values that decide the claims of a StatefulSet, which cannot change. */}}
{{- define "gossip.claims" -}}
{{- with .Values.checkpoints -}}
{{- if .persistent }}{{ include "gossip.claimSize" $ }} {{ include "gossip.accessModes" $ }} {{ .storageClass | default "default" }}{{ else }}none{{ end -}}
{{- end -}}
{{- if .Values.data.claimPerPod }}, data{{ end -}}
{{- end -}}

{{- define "gossip.claimSpec" -}}
accessModes: {{- include "gossip.accessModes" . | splitList "," | toYaml | nindent 2 }}
{{- with .Values.checkpoints.storageClass }}
storageClassName: {{ . }}
{{- end }}
resources:
  requests:
    storage: {{ include "gossip.claimSize" . }}
{{- end -}}

{{/* The pods that may talk to each other, as a selector. */}}
{{- define "gossip.members" -}}
{{- if include "gossip.isJob" . -}}
matchLabels:
  app.kubernetes.io/instance: {{ .Release.Name | quote }}
matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [gossip, gossip-results] }]
{{- else -}}
matchLabels: {{- include "gossip.selector" . | nindent 2 }}
{{- end -}}
{{- end -}}
