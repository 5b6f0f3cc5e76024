# Unit tests of the alerts, for "promtool test rules". See ../../../docs/operations/monitoring.md.
# AlertVerification runs the rules on real processes.
# In the test of each alert, no alert fires after 19 minutes, and exactly one fires after 45.
rule_files:
- rules.yaml
tests:
- name: VrNoPrimary
  interval: 1m
  input_series:
  - series: vr_primary{job="vr", instance="vr-0"}
    values: 1x19 0x40
  - series: vr_primary{job="vr", instance="vr-1"}
    values: 0x60
  promql_expr_test:
  - {expr: &firing 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrNoPrimary"}', value: 1}]}
- name: A first installation may wait for its instances
  interval: 1m
  input_series:
  - series: vr_primary{job="vr", instance="vr-0"}
    values: 0x60
  promql_expr_test:
  - {expr: *firing, eval_time: 45m}
- name: Entries wait for disks that hang
  interval: 15s
  input_series:
  - series: vr_primary{job="vr", instance="vr-0"}
    values: 1x240
  - series: vr_commit{job="vr", instance="vr-0"}
    values: 0+10x79 790x99 800+10x60
  - series: vr_requests_pending{job="vr", instance="vr-0"}
    values: 3x240
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 21m, exp_samples: [{labels: '{alertname="VrNoPrimary"}', value: 1}]}
  - {expr: *firing, eval_time: 44m, exp_samples: [{labels: '{alertname="VrNoPrimary"}', value: 1}]}
  - {expr: *firing, eval_time: 46m}
- name: Commands are held before they enter the log
  interval: 15s
  input_series:
  - series: vr_primary{job="vr", instance="vr-0"}
    values: 1x240
  - series: vr_commit{job="vr", instance="vr-0"}
    values: 0+10x79 790x160
  - series: vr_requests_pending{job="vr", instance="vr-0"}
    values: 0x240
  - series: vr_writes_held_seconds_total{job="vr", instance="vr-0", cause="checkpoint"}
    values: 0x79 15+15x160
  - series: vr_queue_size{job="vr", instance="vr-0"}
    values: 0x79 2x39 0x120
  - series: vr_queue_refusals_total{job="vr", instance="vr-0"}
    values: 0x119 1+1x120
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 21m, exp_samples: [{labels: '{alertname="VrNoPrimary"}', value: 1}]}
  - {expr: *firing, eval_time: 33m, exp_samples: [{labels: '{alertname="VrNoPrimary"}', value: 1}]}
- name: A paced group commits, and then is idle
  interval: 15s
  input_series:
  - series: vr_primary{job="vr", instance="vr-0"}
    values: 1x240
  - series: vr_commit{job="vr", instance="vr-0"}
    values: 0+1x79 79x160
  - series: vr_requests_pending{job="vr", instance="vr-0"}
    values: 3x79 0x160
  - series: vr_writes_held_seconds_total{job="vr", instance="vr-0", cause="catch-up"}
    values: 0+15x240
  - series: vr_queue_size{job="vr", instance="vr-0"}
    values: 9x79 0x160
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m}
- name: Only queries wait
  interval: 15s
  input_series:
  - series: vr_primary{job="vr", instance="vr-0"}
    values: 1x240
  - series: vr_commit{job="vr", instance="vr-0"}
    values: 7x240
  - series: vr_requests_pending{job="vr", instance="vr-0"}
    values: 0x240
  - series: vr_writes_held_seconds_total{job="vr", instance="vr-0", cause="disk"}
    values: 0x240
  - series: vr_queue_size{job="vr", instance="vr-0"}
    values: 9x240
  promql_expr_test:
  - {expr: *firing, eval_time: 45m}
- name: VrGroupUnreachable
  interval: 1m
  input_series:
  - series: vr_members{job="vr", instance="vr-0"}
    values: 3x5 stale
  - series: vr_members{job="vr", instance="vr-1"}
    values: 3x19 stale
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrGroupUnreachable"}', value: 1}]}
- name: VrRequestsFail
  interval: 1m
  input_series:
  - series: vr_request_seconds_count{job="vr", instance="vr-0", command="list", outcome="success"}
    values: 0+10000x60
  - series: vr_request_seconds_count{job="vr", instance="vr-0", command="book", outcome="declined"}
    values: 0+50x60
  - series: vr_request_seconds_count{job="vr", instance="vr-0", command="book", outcome="failed"}
    values: 0x19 5+5x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrRequestsFail"}', value: 1}]}
- name: VrCommandsRefusedByQuota
  interval: 1m
  input_series:
  - series: vr_state_refusals_total{job="vr", instance="vr-0"}
    values: 0x19 1+1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrCommandsRefusedByQuota"}', value: 1}]}
- name: Idempotency keys are refused
  interval: 1m
  input_series:
  - series: vr_idempotency_refusals_total{job="vr", instance="vr-0"}
    values: 0x19 1+1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrCommandsRefusedByQuota"}', value: 1}]}
- name: VrStateLost
  interval: 1m
  input_series:
  - series: vr_group_formed_seconds{job="vr", instance="vr-0"}
    values: 100x19 stale
  - series: vr_group_formed_empty{job="vr", instance="vr-0"}
    values: 1x19 stale
  - series: vr_group_formed_seconds{job="vr", instance="vr-1"}
    values: _x30 NaN 2000+0x100
  - series: vr_group_formed_empty{job="vr", instance="vr-1"}
    values: _x30 NaN 1x100
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrStateLost"}', value: 1}]}
  - {expr: *firing, eval_time: 88m, exp_samples: [{labels: '{alertname="VrStateLost"}', value: 1}]}
  - {expr: *firing, eval_time: 95m}
- name: A restore or a recovery loses no state
  interval: 1m
  input_series:
  - series: vr_group_formed_seconds{job="vr", instance="vr-0"}
    values: 100x19 2000x40
  - series: vr_group_formed_empty{job="vr", instance="vr-0"}
    values: 1x19 0x40
  promql_expr_test:
  - {expr: *firing, eval_time: 45m}
- name: The volumes are mounted again
  interval: 1m
  input_series:
  - series: vr_group_formed_seconds{job="vr", instance="vr-0"}
    values: 100x9 2000x9 100x40
  - series: vr_group_formed_empty{job="vr", instance="vr-0"}
    values: 1x60
  promql_expr_test:
  - {expr: *firing, eval_time: 19m, exp_samples: [{labels: '{alertname="VrStateLost"}', value: 1}]}
  - {expr: *firing, eval_time: 45m}
- name: VrSeveralGroups
  interval: 1m
  input_series:
  - series: vr_group_id{job="vr", instance="vr-0"}
    values: 100x60
  - series: vr_primary{job="vr", instance="vr-0"}
    values: 1x60
  - series: vr_group_id{job="vr", instance="vr-1"}
    values: 100x19 2000x40
  - series: vr_primary{job="vr", instance="vr-1"}
    values: 1x60
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrSeveralGroups"}', value: 1}]}
- name: VrGroupRecovered
  interval: 1m
  input_series:
  - series: vr_recoveries{job="vr", instance="vr-0"}
    values: 1x19 2x40
  - series: vr_recoveries{job="vr", instance="vr-1"}
    values: 1x19 stale
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrGroupRecovered"}', value: 1}]}
- name: VrStatesDiffer
  interval: 1m
  input_series:
  - series: vr_divergence_total{job="vr", instance="vr-0"}
    values: 0x39 1x20
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrStatesDiffer"}', value: 1}]}
- name: VrClockStep
  interval: 1m
  input_series:
  - series: vr_clock_step_seconds{job="vr", instance="vr-0"}
    values: 0x19 -86400x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 20m, exp_samples: [{labels: '{alertname="VrClockStep"}', value: 1}]}
- name: VrBackupOverdue
  interval: 1m
  input_series:
  - series: vr_backup_age_seconds{job="vr", instance="vr-0"}
    values: 0+60x9 0+60x50
  - series: vr_backup_interval_seconds{job="vr", instance="vr-0"}
    values: 600x60
  - series: vr_backup_age_seconds{job="vr", instance="vr-1"}
    values: 90000x60
  - series: vr_backup_age_seconds{job="vr", instance="vr-2"}
    values: &no-value >-
      NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN
      NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrBackupOverdue"}', value: 1}]}
- name: VrWarning
  interval: 1m
  input_series:
  - series: vr_warning{job="vr", instance="vr-0", kind="quota"}
    values: 0x9 1x3 0x5 1x40
  - series: vr_warning{job="vr", instance="vr-1", kind="quota"}
    values: 0x60
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrWarning"}', value: 1}]}
- name: VrReplicaFault
  interval: 1m
  input_series:
  - series: vr_condition{job="vr", instance="vr-0", code="stuck-loop"}
    values: 0x19 1x40
  - series: vr_condition{job="vr", instance="vr-1", code="state-transfer"}
    values: 1x60
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrReplicaFault"}', value: 1}]}
- name: Files were lost
  interval: 1m
  input_series:
  - series: vr_disk_losses_total{job="vr", instance="vr-0"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrReplicaFault"}', value: 1}]}
- name: VrReplicaDegraded
  interval: 1m
  input_series:
  - series: vr_condition{job="vr", instance="vr-0", code="recovering"}
    values: 0x9 1x7 0 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrReplicaDegraded"}', value: 1}]}
- name: VrMemberMissing
  interval: 1m
  input_series:
  - series: vr_peer_connected{job="vr", instance="vr-0", peer="2"}
    values: 1x19 0x40
  - series: vr_condition{job="vr", instance="vr-1", code="state-transfer"}
    values: 1x60
  - series: vr_peer_connected{job="vr", instance="vr-1", peer="0"}
    values: 0x60
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrMemberMissing"}', value: 1}]}
- name: VrMemberLags
  interval: 1m
  input_series:
  - series: vr_peer_lag{job="vr", instance="vr-0", peer="2"}
    values: 500x19 20000x40
  - series: vr_peer_lag{job="vr", instance="vr-1", peer="2"}
    values: *no-value
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrMemberLags"}', value: 1}]}
- name: VrFrequentViewChanges
  interval: 1m
  input_series:
  - series: vr_view_changes_total{job="vr", instance="vr-0"}
    values: 0+1x5 5x13 6+1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrFrequentViewChanges"}', value: 1}]}
- name: VrOverloaded
  interval: 1m
  input_series:
  - series: vr_queue_refusals_total{job="vr", instance="vr-0"}
    values: 0x19 100+100x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrOverloaded"}', value: 1}]}
- name: VrDiskAlmostFull
  interval: 1m
  input_series:
  - series: disk_free_bytes{job="vr", instance="vr-0"}
    values: 50x19 5x40
  - series: disk_total_bytes{job="vr", instance="vr-0"}
    values: 100x60
  - series: vr_journal_size_bytes{job="vr", instance="vr-0"}
    values: 1x60
  - series: disk_free_bytes{job="vr", instance="vr-1"}
    values: 5x60
  - series: disk_total_bytes{job="vr", instance="vr-1"}
    values: 100x60
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrDiskAlmostFull"}', value: 1}]}
- name: VrClockWrong
  interval: 1m
  input_series:
  - series: vr_peer_clock_ahead_seconds{job="vr", instance="vr-0", peer="2"}
    values: 0x19 -30x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrClockWrong"}', value: 1}]}
- name: A clock runs too fast
  interval: 1m
  input_series:
  - series: vr_peer_clock_rate{job="vr", instance="vr-0", peer="1"}
    values: 1x19 1.2x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrClockWrong"}', value: 1}]}
- name: The error of the time is high
  interval: 1m
  input_series:
  - series: vr_primary{job="vr", instance="vr-0"}
    values: 1x60
  - series: vr_clock_error_seconds{job="vr", instance="vr-0"}
    values: 0.03x19 4x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrClockWrong"}', value: 1}]}
- name: The error of the time is unknown
  interval: 1m
  input_series:
  - series: vr_primary{job="vr", instance="vr-0"}
    values: 1x60
  - series: vr_clock_error_seconds{job="vr", instance="vr-0"}
    values: NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN
  promql_expr_test:
  - {expr: *firing, eval_time: 10m, exp_samples: [{labels: '{alertname="VrClockWrong"}', value: 1}]}
- name: VrUnderReplicated
  interval: 1m
  input_series:
  - series: vr_under_replicated{job="vr", instance="vr-0"}
    values: 0x19 1x40
  - series: vr_under_replicated{job="vr", instance="vr-2"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrUnderReplicated"}', value: 1}]}
- name: VrPartitionLocked
  interval: 1m
  input_series:
  - series: vr_partition_lock_oldest_seconds{job="vr", instance="vr-0"}
    values: 9x19 11+60x40
  - series: vr_primary{job="vr", instance="vr-0"}
    values: 1x60
  - series: vr_partition_lock_oldest_seconds{job="vr", instance="vr-1"}
    values: 0+60x60
  - series: vr_primary{job="vr", instance="vr-1"}
    values: 0x60
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrPartitionLocked"}', value: 1}]}
- name: VrWitnessLogFilling
  interval: 1m
  input_series:
  - series: vr_witness_log_usage_ratio{job="vr", instance="vr-2"}
    values: 0.01x9 0.6 0.01x8 0.6x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrWitnessLogFilling"}', value: 1}]}
- name: VrCannotFailOver
  interval: 1m
  input_series:
  - series: vr_primary{job="vr", instance="vr-0"}
    values: 1x60
  - series: vr_quorum_reachable{job="vr", instance="vr-0"}
    values: 5x19 3x40
  - series: vr_quorum_needed{job="vr", instance="vr-0"}
    values: 4x60
  - series: vr_primary{job="vr", instance="vr-1"}
    values: 0x60
  - series: vr_quorum_reachable{job="vr", instance="vr-1"}
    values: 1x60
  - series: vr_quorum_needed{job="vr", instance="vr-1"}
    values: 4x60
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrCannotFailOver"}', value: 1}]}
- name: VrControllerBlocked
  interval: 1m
  input_series:
  - series: vr_controller_blocked{job="vr", instance="vr-0", controller="rollout"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrControllerBlocked"}', value: 1}]}
