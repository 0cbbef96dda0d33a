{{/* What the schema cannot see. */}}
{{- define "gossip.check" -}}
{{- $nodes := int (include "gossip.nodes" .) -}}
{{- $takesAnyNumber := or .Values.command (include "gossip.invitation" .) (include "gossip.isService" .) (include "gossip.isPool" .) -}}
{{- if and (not $takesAnyNumber) (gt $nodes 0) (gt (int .Values.replicas) $nodes) -}}
{{- fail (printf "replicas: %d, but the experiment has %d nodes; at most as many pods as nodes" (int .Values.replicas) $nodes) -}}
{{- end -}}
{{- if and .Values.auth.existingSecret (or .Values.auth.clusterSecret .Values.auth.httpToken) -}}
{{- fail "auth: existingSecret, and clusterSecret or httpToken; either the Secret or its values" -}}
{{- end -}}
{{- if and .Values.auth.existingSecret .Values.auth.secondSecret -}}
{{- fail "auth: existingSecret and secondSecret; the key second-secret in that Secret" -}}
{{- end -}}
{{- if and .Values.data.claimPerPod (not (include "gossip.isJob" .)) (hasKey (.Values.podSecurityContext | default dict) "fsGroup") -}}
{{- fail "podSecurityContext.fsGroup: Kubernetes would give that group all files on the claims of data.claimPerPod; supplementalGroups instead, or mode=job" -}}
{{- end -}}
{{- if include "gossip.isPool" . -}}
{{- include "gossip.checkPool" . -}}
{{- include "gossip.checkPoolExperiment" . -}}
{{- else if ne (include "gossip.mostNodes" .) "0" -}}
{{- fail "pool.mostNodes: a limit, but only the pods of a pool choose their nodes; 0, or mode=pool" -}}
{{- end -}}
{{- include "gossip.checkMode" . -}}
{{- include "gossip.checkGpus" . -}}
{{- include "gossip.checkChange" . -}}
{{- if .Values.tls.enabled -}}
{{- if and .Values.tls.existingSecret .Values.tls.certManager.enabled -}}
{{- fail "tls: existingSecret and certManager; one of the two" -}}
{{- else if not (or .Values.tls.existingSecret .Values.tls.certManager.enabled) -}}
{{- fail "tls: enabled without a certificate; tls.existingSecret=NAME or tls.certManager.enabled=true" -}}
{{- else if and .Values.tls.certManager.enabled (not .Values.tls.certManager.issuer.name) -}}
{{- fail "tls.certManager.issuer.name: nothing; the name of an Issuer or ClusterIssuer" -}}
{{- end -}}
{{- else if or .Values.tls.existingSecret .Values.tls.certManager.enabled -}}
{{- fail "tls: a certificate, but enabled is false; tls.enabled=true" -}}
{{- end -}}
{{- $ports := list (int .Values.ports.control) (int .Values.ports.http) -}}
{{- if ne (len (uniq $ports)) 2 -}}
{{- fail (printf "ports: %s; two different ones" (join ", " $ports)) -}}
{{- end -}}
{{- end -}}

{{- define "gossip.checkMode" -}}
{{- $isJob := include "gossip.isJob" . -}}
{{- if and $isJob (not .Values.checkpoints.persistent) -}}
{{- fail "checkpoints.persistent: false, but a job keeps its model on this claim; true" -}}
{{- end -}}
{{- if and $isJob (contains "ReadWriteOncePod" (include "gossip.accessModes" .)) -}}
{{- fail "checkpoints.accessModes: ReadWriteOncePod, but a second pod hands a job's model out; ReadWriteOnce or ReadWriteMany" -}}
{{- end -}}
{{- if and (include "gossip.queue" .) .Values.suspend -}}
{{- fail "suspend: true, but Kueue would resume a job of its queue; false, and spec.active=false in the job's Workload" -}}
{{- end -}}
{{- if include "gossip.isService" . -}}
{{- $input := regexFind "\"input\":\"[a-z]*\"" (include "gossip.experiment" . | fromYaml | toJson) -}}
{{- if .Values.command -}}
{{- fail "command: a program, but mode=service runs an experiment; mode=statefulset" -}}
{{- else if ne $input "\"input\":\"http\"" -}}
{{- fail "experiment: no problem.stream.input: http, which mode=service needs; such an experiment, or mode=statefulset" -}}
{{- else if not .Values.checkpoints.persistent -}}
{{- fail "checkpoints.persistent: false, but a service keeps the labels that it has learnt on these claims; true" -}}
{{- end -}}
{{- end -}}
{{- if and .Values.data.claimPerPod .Values.data.volume -}}
{{- fail "data: volume and claimPerPod; one of the two" -}}
{{- end -}}
{{- if and .Values.data.claimPerPod (not $isJob) (has "Delete" (list .Values.checkpoints.whenScaled .Values.checkpoints.whenDeleted)) -}}
{{- fail "checkpoints: Delete, which would also delete the claims of data.claimPerPod; Retain" -}}
{{- end -}}
{{- if include "gossip.invitation" . -}}
{{- if not $isJob -}}
{{- fail "site.invitation: a site ends with the model; mode=job" -}}
{{- else if not (or .Values.site.publicHost .Values.site.outboundOnly) -}}
{{- fail "site.publicHost: nothing; the address at which the other sites reach this one, or site.outboundOnly=true" -}}
{{- else if and .Values.site.publicHost .Values.site.outboundOnly -}}
{{- fail "site: publicHost and outboundOnly; one of the two" -}}
{{- else if .Values.experiment -}}
{{- fail "experiment: a file, but the invitation has the experiment; one of the two" -}}
{{- end -}}
{{- else if (.Values.site).outboundOnly -}}
{{- fail "site.outboundOnly: true without site.invitation; the Secret with the invitation" -}}
{{- end -}}
{{- end -}}

{{- define "gossip.checkPool" -}}
{{- $version := .Capabilities.KubeVersion.Version -}}
{{- $pods := int .Values.replicas -}}
{{- $ceiling := int (include "gossip.poolCeiling" .) -}}
{{- $most := int (include "gossip.mostNodes" .) -}}
{{- $nodes := int (include "gossip.nodes" .) -}}
{{- $annotations := (.Values.job).annotations | default dict -}}
{{- $isElastic := eq (get $annotations "kueue.x-k8s.io/elastic-job") "true" -}}
{{- if not (semverCompare ">=1.31.0-0" $version) -}}
{{- fail (printf "mode: pool, but Kubernetes is %s; 1.31 or later, or mode=job" $version) -}}
{{- else if include "gossip.invitation" . -}}
{{- fail "site.invitation: a site, whose rows cannot move in a pool; mode=job" -}}
{{- else if .Values.data.claimPerPod -}}
{{- fail "data.claimPerPod: true, but each pod of a pool must read all data; data.volume, or mode=job" -}}
{{- else if include "gossip.isClaimOfOneMachine" . -}}
{{- $modes := include "gossip.accessModes" . -}}
{{- fail (printf "checkpoints.accessModes: %s, but all machines of a pool share one claim; ReadWriteMany" $modes) -}}
{{- else if gt $pods $ceiling -}}
{{- fail (printf "replicas: %d; at most %d in a pool" $pods $ceiling) -}}
{{- else if and $most (lt (mul $pods $most) $nodes) -}}
{{- $found := printf "%d, so %d pods hold only %d of %d nodes" $most $pods (mul $pods $most) $nodes -}}
{{- fail (printf "pool.mostNodes: %s; a higher limit, or more replicas" $found) -}}
{{- else if and $isElastic (hasKey $annotations "kueue.x-k8s.io/job-min-parallelism") -}}
{{- fail "job.annotations: Kueue's elastic-job and job-min-parallelism; one of the two" -}}
{{- end -}}
{{- end -}}

{{/* Experiments whose nodes cannot move. With extraArgs, which may change any key, only the pods can tell. */}}
{{- define "gossip.checkPoolExperiment" -}}
{{- $experiment := include "gossip.experiment" . | fromYaml -}}
{{- if or .Values.extraArgs .Values.command -}}
{{- else if $experiment.privacy -}}
{{- fail "experiment: privacy, but two parts of a pool could each spend a node's budget; mode=job" -}}
{{- else if contains "\"input\":\"http\"" (toJson $experiment.problem) -}}
{{- fail "experiment: problem.stream.input: http, but a pool ends with a model; mode=service" -}}
{{- else if contains "\"secure\":true" (toJson $experiment.exchange) -}}
{{- fail "experiment: exchange.secure, but each pod of a pool can read all rows; false, or mode=job" -}}
{{- end -}}
{{- end -}}

{{/* Values with which pods would never get their GPU. */}}
{{- define "gossip.checkGpus" -}}
{{- $count := int .Values.gpu.count -}}
{{- $device := .Values.gpu.device | default "" -}}
{{- if and (gt $count 0) (hasPrefix "cuda:" $device) (ge (int (trimPrefix "cuda:" $device)) $count) -}}
{{- fail (printf "gpu.device: %s, but gpu.count is %d; a number below that, or round-robin" $device $count) -}}
{{- end -}}
{{- $followsResults := and (include "gossip.isClaimOfOneMachine" .) (eq (include "gossip.resultsReplicas" .) "1") -}}
{{- if and (include "gossip.isJob" .) (include "gossip.hasGpus" .) $followsResults -}}
{{- $results := include "gossip.resultsPlacement" . | fromYaml -}}
{{- $pool := omit (.Values.nodeSelector | default dict) "kubernetes.io/arch" "kubernetes.io/os" -}}
{{- $pool = omit $pool "topology.kubernetes.io/zone" "topology.kubernetes.io/region" -}}
{{- if not (or $pool (and (.Values.affinity).nodeAffinity ($results.affinity).nodeAffinity)) -}}
{{- $cure := "auto, a nodeSelector that names the pool, or checkpoints.accessModes={ReadWriteMany}" -}}
{{- fail (printf "results.replicas: 1, but that pod could take the claim to a machine without GPUs; %s" $cure) -}}
{{- end -}}
{{- range $key, $value := .Values.nodeSelector -}}
{{- if ne (get ($results.nodeSelector | default dict) $key) $value -}}
{{- $cure := "the pool of nodeSelector, or results.replicas=auto" -}}
{{- fail (printf "results.nodeSelector: another %s, where the training pods cannot follow their claim; %s" $key $cure) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* What the cluster would refuse halfway, or what would break a run. `lookup` finds nothing where the chart is only rendered. */}}
{{- define "gossip.checkChange" -}}
{{- $name := include "gossip.name" . -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- $results := lookup "apps/v1" "Deployment" .Release.Namespace (printf "%s-results" $name) -}}
{{- $wasPool := contains "\"subPath\":\"out\"" (toJson $results.spec) -}}
{{- $isOtherJob := and $results (ne $wasPool (eq (include "gossip.isPool" .) "true")) -}}
{{- if and .Release.IsUpgrade (or $isOtherJob (ternary $set $results (eq (include "gossip.isJob" .) "true"))) -}}
{{- fail "mode: not the one that this release was installed with; a release with another name" -}}
{{- end -}}
{{- with (($set.metadata).annotations | default dict) -}}
{{- if and (hasKey . "gossip/claims") (ne (get . "gossip/claims") (include "gossip.claims" $)) -}}
{{- fail (printf "checkpoints: Kubernetes cannot change the claims of a StatefulSet; first 'kubectl delete statefulset %s --cascade=orphan', which keeps pods and claims" $name) -}}
{{- end -}}
{{- end -}}
{{- if and ($set.spec).replicas (not .Values.suspend) -}}
{{- $hasTls := false -}}
{{- range $set.spec.template.spec.volumes }}{{ $hasTls = or $hasTls (eq .name "tls") }}{{ end -}}
{{- if ne $hasTls .Values.tls.enabled -}}
{{- fail "tls.enabled: a change that the running pods would refuse; first upgrade with suspend=true, wait until the pods are gone, and then make this change with suspend=false" -}}
{{- end -}}
{{- end -}}
{{- $stored := (lookup "v1" "Secret" .Release.Namespace (include "gossip.secret" .)).data | default dict -}}
{{- $known := list (get $stored "cluster-secret") (get $stored "second-secret") -}}
{{- if and $stored .Values.auth.clusterSecret (not .Values.suspend) (not (has (b64enc .Values.auth.clusterSecret) $known)) -}}
{{- fail "auth.clusterSecret: a secret that the running pods would refuse; first roll it out as auth.secondSecret, or change it with suspend=true" -}}
{{- end -}}
{{- end -}}
