{{/* The processors, the memory and the storage of pods. */}}

{{/* The experiment's nodes or clients; 1 where their number cannot be told from here. */}}
{{- define "gossip.allNodes" -}}
{{- $clients := (include "gossip.experiment" . | fromYaml).clients | default 0 -}}
{{- if kindIs "map" $clients }}{{ $clients = $clients.count | default 0 }}{{ end -}}
{{- max 1 (include "gossip.nodes" .) $clients -}}
{{- end -}}

{{/*
The MiB that a pod needs for copies of the model. For each node, the host holds about 45 models in float32, or 20 where the node's
state is on a GPU.
*/}}
{{- define "gossip.modelMebibytes" -}}
{{- $experiment := include "gossip.experiment" . | fromYaml -}}
{{- $method := $experiment.method | default "dadao" -}}
{{- if kindIs "map" $method }}{{ $method = $method.name | default "dadao" }}{{ end -}}
{{- $isProgram := or .Values.command (and (kindIs "map" $experiment.problem) (hasKey $experiment.problem "command")) -}}
{{- $hasExperiment := eq (include "gossip.hasExperiment" .) "true" -}}
{{- $isKnown := and $hasExperiment (not $isProgram) -}}
{{- $needsHost := false -}}
{{- range $section, $key := dict "problem" "regulariser" "local" "domain" "exchange" "clip" "nodes" "attack" -}}
{{- $keys := get $experiment $section -}}
{{- if and (kindIs "map" $keys) (get $keys $key) }}{{ $needsHost = true }}{{ end -}}
{{- end -}}
{{- $needsHost = or $needsHost $experiment.privacy (and (kindIs "map" $experiment.problem) $experiment.problem.domain) -}}
{{- $isOnGpu := and $isKnown (not $needsHost) (gt (int .Values.gpu.count) 0) (has $method (list "dadao" "a2cid2" "ad-psgd")) -}}
{{- $nodes := 1 -}}
{{- if and $hasExperiment (not .Values.command) (not (include "gossip.isService" .)) -}}
{{- $all := int64 (include "gossip.allNodes" .) -}}
{{- $nodes = divf $all (include "gossip.pods" .) | ceil -}}
{{- /* The pods of a pool stay as they are when their number changes, and the last one may have to hold all nodes. */ -}}
{{- if include "gossip.isPool" . -}}
{{- $most := int (include "gossip.mostNodes" .) -}}
{{- $nodes = ternary (min $all ($most | default $all)) (max $all $most) (gt $all 1) -}}
{{- /* Peers are not dealt. A pod has one for each GPU. */ -}}
{{- if eq (toString $method) "peers" }}{{ $nodes = max 1 .Values.gpu.count }}{{ end -}}
{{- end -}}
{{- end -}}
{{- divf (mulf ((.Values.model).parameters | default 0) 4 (ternary 20 45 $isOnGpu) $nodes) 1048576 | ceil | int64 -}}
{{- end -}}

{{/*
The size of a claim for checkpoints. Each pod of a pool keeps its snapshots of 20 s, which it writes at up to 10 MB/s, and an older one.
It gets 200 MB and room for three. The snapshot of a large model holds one node's checkpoint, with up to two vectors in float64.
Scaling must not change the claim, so it has room for a pod for each node, up to 32.
A claim that exists keeps its size, since its class may not be able to change it.
*/}}
{{- define "gossip.claimSize" -}}
{{- if ne .Values.checkpoints.size "auto" }}{{ .Values.checkpoints.size }}
{{- else if include "gossip.isPool" . -}}
{{- $snapshot := mulf ((.Values.model).parameters | default 0) 16 -}}
{{- $ofPod := ternary (addf 200000000 (mulf 3 $snapshot)) 0.0 (gt $snapshot 0.0) -}}
{{- $pods := min 32 (include "gossip.allNodes" .) -}}
{{- $needed := printf "%dGi" (add 1 (divf (mulf $pods $ofPod) 1073741824 | ceil | int64)) -}}
{{- $claim := lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "checkpoints-%s" (include "gossip.name" .)) -}}
{{- dig "spec" "resources" "requests" "storage" $needed $claim -}}
{{- else }}1Gi
{{- end -}}
{{- end -}}

{{/* A quantity of so many MiB. */}}
{{- define "gossip.mebibytes" -}}
{{- if mod . 1024 }}{{ . }}Mi{{ else }}{{ div . 1024 }}Gi{{ end -}}
{{- end -}}

{{/* The memory limit; nothing for none. */}}
{{- define "gossip.memory" -}}
{{- $given := include "gossip.text" (.Values.resources.limits).memory -}}
{{- if eq $given "auto" -}}
{{- $base := ternary 8192 (ternary 4096 1024 (not (empty .Values.command))) (gt (int .Values.gpu.count) 0) -}}
{{- include "gossip.mebibytes" (add $base (mul 2 (include "gossip.modelMebibytes" .))) -}}
{{- else }}{{ $given }}
{{- end -}}
{{- end -}}

{{/* The requests of a pod that trains. */}}
{{- define "gossip.requests" -}}
{{- $requests := deepCopy (.Values.resources.requests | default dict) -}}
{{- $gpus := int .Values.gpu.count -}}
{{- if eq (toString $requests.cpu) "auto" -}}
{{- $cpu := ternary (toString $gpus) "100m" (gt $gpus 0) -}}
{{- $_ := set $requests "cpu" (include "gossip.atMost" (list $cpu (toString ((.Values.resources.limits).cpu | default "")))) -}}
{{- end -}}
{{- if eq (toString $requests.memory) "auto" -}}
{{- $mebibytes := add (ternary 3072 256 (gt $gpus 0)) (include "gossip.modelMebibytes" .) -}}
{{- $_ := set $requests "memory" (include "gossip.mebibytes" $mebibytes) -}}
{{- end -}}
{{- with $requests.memory -}}
{{- $_ := set $requests "memory" (include "gossip.atMost" (list (include "gossip.text" .) (include "gossip.memory" $))) -}}
{{- end -}}
{{- with $requests }}{{ toYaml . }}{{ end -}}
{{- end -}}

{{/* The number that a quantity such as 1.5Gi or 100m stands for. */}}
{{- define "gossip.amount" -}}
{{- $units := dict "" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 -}}
{{- $units = merge $units (dict "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624) -}}
{{- mulf (regexFind "^[0-9.]+" .) (get $units (regexFind "[A-Za-z]*$" .)) -}}
{{- end -}}

{{/* A request, or its limit where that is lower: Kubernetes refuses a request above the limit. Takes both as texts; the limit may be empty. */}}
{{- define "gossip.atMost" -}}
{{- $request := first . -}}
{{- $limit := last . | default $request -}}
{{- ternary $limit $request (lt (include "gossip.amount" $limit | float64) (include "gossip.amount" $request | float64)) -}}
{{- end -}}
