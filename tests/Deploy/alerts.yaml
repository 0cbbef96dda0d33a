# For `promtool test rules`: each case lists all alerts that fire in its half hour.
rule_files: [../../deploy/prometheus/gossip.yaml]
evaluation_interval: 1m
tests:
  - name: a healthy run
    interval: 1m
    input_series:
      - { series: 'up{namespace="n",job="gossip",instance="a"}', values: 1x30 }
      - { series: 'gossip_ready{namespace="n",job="gossip",instance="a"}', values: 1x30 }
      - { series: 'gossip_time{namespace="n",job="gossip",instance="a"}', values: 0+60x30 }
      - { series: 'gossip_loss{namespace="n",job="gossip",instance="a"}', values: 900-30x29 0.1 }
      - { series: 'gossip_consensus_distance{namespace="n",job="gossip",instance="a"}', values: 5x30 }
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: []
  - name: all pods are deleted
    interval: 1m
    input_series:
      - { series: 'gossip_ready{namespace="n",job="gossip",instance="a"}', values: 1x5 stale }
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: [{ labels: '{alertname="GossipPodsMissing"}', value: 1 }]
  - name: all pods crash
    interval: 1m
    input_series:
      - { series: 'gossip_ready{namespace="n",job="gossip",instance="a"}', values: 1x5 stale }
      - { series: 'up{namespace="n",job="gossip",instance="a"}', values: 1x5 0x25 }
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: [{ labels: '{alertname="GossipPodsMissing"}', value: 1 }, { labels: '{alertname="GossipPodDown"}', value: 1 }]
  - name: a pod never starts
    interval: 1m
    input_series:
      - { series: 'up{namespace="n",job="gossip",instance="a"}', values: 0x30 }
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: [{ labels: '{alertname="GossipPodDown"}', value: 1 }]
  - name: one pod of several is gone
    interval: 1m
    input_series:
      - { series: 'gossip_members{namespace="n",job="gossip",instance="a"}', values: 8x5 6x25 }
      - { series: 'gossip_nodes{namespace="n",job="gossip",instance="a"}', values: 8x30 }
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: [{ labels: '{alertname="GossipNodesMissing"}', value: 1 }]
  - name: the job has failed
    interval: 1m
    input_series:
      - { series: 'gossip_ready{namespace="n",job="gossip",instance="a"}', values: 1x5 stale }
      - { series: 'kube_job_status_active{namespace="n",job="kube-state-metrics",job_name="gossip"}', values: 4x5 0x25 }
      - { series: 'kube_job_status_failed{namespace="n",job="kube-state-metrics",job_name="gossip"}', values: 0x5 1x25 }
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: [{ labels: '{alertname="GossipPodsMissing"}', value: 1 }]
  - name: the job has completed
    interval: 1m
    input_series:
      - { series: 'gossip_ready{namespace="n",job="gossip",instance="a"}', values: 1x5 stale }
      - { series: 'kube_job_complete{namespace="n",job="kube-state-metrics",job_name="gossip",condition="true"}', values: 0x5 1x25 }
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: []
  - name: the job is suspended
    interval: 1m
    input_series:
      - { series: 'gossip_ready{namespace="n",job="gossip",instance="a"}', values: 1x5 stale }
      - { series: 'kube_job_status_active{namespace="n",job="kube-state-metrics",job_name="gossip"}', values: 4x5 0x25 }
      - { series: 'kube_job_status_failed{namespace="n",job="kube-state-metrics",job_name="gossip"}', values: 0x30 }
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: []
  - name: the StatefulSet is suspended
    interval: 1m
    input_series:
      - { series: 'gossip_ready{namespace="n",job="gossip",instance="a"}', values: 1x5 stale }
      - { series: 'kube_statefulset_replicas{namespace="n",job="kube-state-metrics",statefulset="gossip"}', values: 4x5 0x25 }
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: []
  - name: the loss grows
    interval: 1m
    input_series:
      - { series: 'gossip_loss{namespace="n",job="gossip",instance="a"}', values: 0.5x5 1+40x25 }
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: [{ labels: '{alertname="GossipDiverges"}', value: 1 }]
  - name: the nodes drift apart until their numbers overflow
    interval: 1m
    input_series:
      - { series: 'gossip_consensus_distance{namespace="n",job="gossip",instance="a"}', values: 1 1 1e300 stale }
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: [{ labels: '{alertname="GossipDiverges"}', value: 1 }]
  - name: time stands still
    interval: 1m
    input_series:
      - { series: 'gossip_time{namespace="n",job="gossip",instance="a"}', values: 7x30 }
      - { series: 'gossip_held{namespace="n",job="gossip",instance="a"}', values: 0x30 }
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: [{ labels: '{alertname="GossipNoProgress"}', value: 1 }]
  - name: a private run has spent its budget
    interval: 1m
    input_series:
      - { series: 'gossip_time{namespace="n",job="gossip",instance="a"}', values: 7x30 }
      - { series: 'gossip_held{namespace="n",job="gossip",instance="a"}', values: 1x30 }
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: []
