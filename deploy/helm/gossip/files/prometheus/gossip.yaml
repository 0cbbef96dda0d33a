# Alerts over what `gossip node --http` exposes at /metrics; docs/reference/metrics.md says what each metric is.
groups:
  - name: gossip
    rules:
      - alert: GossipEdgeDeliversLessThanPlanned
        expr: (gossip_edge_realised_rate < 0.5 * gossip_edge_planned_rate) unless on (namespace, job, instance) (gossip_paused == 1)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Edge {{ $labels.edge }} exchanges less than half as often as planned
          description: "{{ $value | humanize }} exchanges per unit of time at {{ $labels.instance }}. Its processes or the way between them are slow, or messages are lost: see gossip_edge_latency_seconds and gossip_node_resends_total."
      - alert: GossipNoProgress
        expr: >-
          (max by (namespace, job) (changes(gossip_time[5m])) == 0 or sum by (namespace, job) (increase(gossip_node_gradients_total[10m])) == 0)
          unless min by (namespace, job) (gossip_held) == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: No node takes gradients
          description: Time stands still or nothing is computed. `gossip status` says why.
      - alert: GossipPodDown
        expr: up{job=~".*gossip.*"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: Its process does not start, or crashes. The last line of its log says why.
      - alert: GossipPodsMissing
        # kube-state-metrics tells a run that has completed or is suspended from one that is lost
        expr: >-
          max by (namespace, job) (max_over_time(gossip_ready[1h])) unless max by (namespace, job) (gossip_ready)
          unless on (namespace, job) label_replace(kube_job_complete{condition="true"} == 1, "job", "$1", "job_name", "(.*?)(-0)?")
          unless on (namespace, job) label_replace(kube_job_status_active + kube_job_status_failed == 0, "job", "$1", "job_name", "(.*?)(-0)?")
          unless on (namespace, job) label_replace(kube_statefulset_replicas == 0, "job", "$1", "statefulset", "(.*)")
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: No pod of {{ $labels.job }} reports any more
          description: All its pods are gone or down, and it has not completed. The alert ends an hour after the last report.
      - alert: GossipDiverges
        # a number that has overflowed to NaN is absent, so the last line remembers it
        expr: >-
          max by (namespace, job) (gossip_loss > 1 and gossip_loss > 100 * min_over_time(gossip_loss[1h]) or gossip_consensus_distance > 1e20)
          or max by (namespace, job) (max_over_time(gossip_consensus_distance[1h]) > 1e100)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} diverges"
          description: The loss has grown a hundredfold, or the nodes have drifted apart without bound. Lower the step size, or check problem.l.
      - alert: GossipNotReady
        expr: gossip_ready == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not take part"
          description: /health/ready of this process says why, in words.
      - alert: GossipNodesMissing
        expr: max by (namespace, job) (gossip_members) < max by (namespace, job) (gossip_nodes)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Only {{ $value }} nodes take part
          description: The others go to the optimum of what is left until the missing ones are back.
      - alert: GossipMembershipsDisagree
        expr: max by (namespace, job) (gossip_membership) != min by (namespace, job) (gossip_membership)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Processes disagree on the membership
          description: They do not agree on who takes part, and those that disagree do not exchange.
      - alert: GossipCheckpointsFail
        expr: increase(gossip_checkpoint_failures_total[10m]) > 0 or gossip_checkpoint_age_seconds > 600
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot write checkpoints"
          description: The run goes on, but a restart would go on from old ones. The disk may be full; /health/ready says what was found.
      - alert: GossipCertificateExpires
        expr: gossip_certificate_left_seconds < 3 * 86400
        labels: { severity: warning }
        annotations:
          summary: The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}
          description: Connections that stand go on; nobody lets the process in again afterwards.
