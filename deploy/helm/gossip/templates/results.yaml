{{- if include "gossip.isJob" . }}
{{- $name := include "gossip.name" . }}
{{- $claim := printf "checkpoints-%s%s" $name (ternary "-0" "" (not (empty .Values.data.claimPerPod))) }}
# Nothing can run in a pod that has completed. This one hands the model out during the job and after it.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-results
  labels: {{- include "gossip.labels" . | nindent 4 }}
spec:
  replicas: {{ include "gossip.resultsReplicas" . }}
  strategy: { type: Recreate }
  selector:
    matchLabels:
      app.kubernetes.io/name: gossip-results
      app.kubernetes.io/instance: {{ .Release.Name | quote }}
  template:
    metadata:
      labels:
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        app.kubernetes.io/name: gossip-results
        app.kubernetes.io/instance: {{ .Release.Name | quote }}
        gossip/claim: {{ trimPrefix "checkpoints-" $claim }}
      annotations:
        checksum/auth: {{ include "gossip.authChecksum" . }}
        {{- /* An autoscaler may move this pod despite its emptyDir, even where the training pods must stay. */}}
        {{- $evictable := dict "cluster-autoscaler.kubernetes.io/safe-to-evict" "true" }}
        {{- $inherited := omit (.Values.podAnnotations | default dict) "karpenter.sh/do-not-disrupt" }}
        {{- toYaml (merge $evictable $inherited) | nindent 8 }}
    spec:
      {{- include "gossip.podBasics" . | nindent 6 }}
      {{- include "gossip.placement" (dict "root" . "claim" $claim "wanted" (include "gossip.resultsPlacement" . | fromYaml)) | nindent 6 }}
      containers:
        - name: gossip
          {{- include "gossip.containerBasics" . | nindent 10 }}
          command: [gossip]
          args: [export, --serve]
          env:
            - { name: HOME, value: /tmp }
            - { name: GOSSIP_RESULTS, value: /out }
            {{- /* A script's model is the file that it saves. */}}
            {{- if not .Values.command }}
            - { name: GOSSIP_JOB, value: "{{ include "gossip.jobLabel" . }}" }
            {{- include "gossip.accessEnv" . | nindent 12 }}
            {{- end }}
            {{- include "gossip.httpEnv" . | nindent 12 }}
          ports:
            - { name: http, containerPort: {{ .Values.ports.http }}, protocol: TCP }
          readinessProbe:
            httpGet: { path: /health/ready, port: http }
            {{- toYaml .Values.probes.readiness | nindent 12 }}
          resources:
            requests: { cpu: 10m, memory: {{ include "gossip.atMost" (list "64Mi" (include "gossip.memory" .)) | quote }} }
            {{- with include "gossip.memory" . }}
            limits: { memory: {{ quote . }} }
            {{- end }}
          volumeMounts:
            {{- include "gossip.accessMounts" . | nindent 12 }}
            - { name: checkpoints, mountPath: /out, subPath: {{ if include "gossip.isPool" . }}out{{ else }}out-0{{ end }}, readOnly: true }
      volumes:
        {{- include "gossip.accessVolumes" . | nindent 8 }}
        - name: checkpoints
          persistentVolumeClaim: { claimName: {{ $claim }} }
        {{- if and .Values.data.claimPerPod (include "gossip.isClaimOfOneMachine" .) (eq (include "gossip.resultsReplicas" .) "1") }}
        # not mounted: it keeps this pod, and so pod 0, on a machine that can reach the data of pod 0
        - name: data
          persistentVolumeClaim: { claimName: data-{{ $name }}-0, readOnly: true }
        {{- end }}
{{- end }}
