# Unit tests of the alerts, for "promtool test rules". See ../../../docs/operations/monitoring.md.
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
- name: VrGroupTooSmall
  interval: 1m
  input_series:
  - series: vr_members_missing{job="vr", instance="vr-0"}
    values: 0x9 1x4 0x4 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrGroupTooSmall"}', value: 1}]}
- name: VrArbiterNotReady, and no other alert for two voters until then
  interval: 1m
  input_series:
  - series: vr_members{job="vr", instance="vr-0"}
    values: 2x60
  - series: vr_members_missing{job="vr", instance="vr-0"}
    values: 1x60
  - series: vr_quorum_reachable{job="vr", instance="vr-0"}
    values: 2x60
  - series: vr_quorum_needed{job="vr", instance="vr-0"}
    values: 2x60
  - series: vr_arbiter_ready{job="vr", instance="vr-0"}
    values: 1x19 0x40
  - series: vr_arbiter_ready{job="vr", instance="vr-1"}
    values: 1x60
  - series: vr_arbiter_ready{job="without-arbiter", instance="vr-0"}
    values: NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 27m, exp_samples: [{labels: '{alertname="VrArbiterNotReady"}', value: 1}]}
  - expr: *firing
    eval_time: 45m
    exp_samples:
    - {labels: '{alertname="VrArbiterNotReady"}', value: 1}
    - {labels: '{alertname="VrCannotLoseMember"}', value: 1}
    - {labels: '{alertname="VrGroupTooSmall"}', value: 1}
- name: An arbiter does not help a single voter
  interval: 1m
  input_series:
  - series: vr_members{job="vr", instance="vr-0"}
    values: 1x60
  - series: vr_members_missing{job="vr", instance="vr-0"}
    values: 2x60
  - series: vr_arbiter_ready{job="vr", instance="vr-0"}
    values: 1x60
  promql_expr_test:
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrGroupTooSmall"}', value: 1}]}
- name: An arbiter does not help two of three voters
  interval: 1m
  input_series:
  - series: vr_members{job="vr", instance="vr-0"}
    values: 3x60
  - series: vr_quorum_reachable{job="vr", instance="vr-0"}
    values: 2x60
  - series: vr_quorum_needed{job="vr", instance="vr-0"}
    values: 2x60
  - series: vr_arbiter_ready{job="vr", instance="vr-0"}
    values: 1x60
  promql_expr_test:
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrCannotLoseMember"}', value: 1}]}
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
- name: VrCannotLoseMember
  interval: 1m
  input_series:
  - series: vr_quorum_reachable{job="vr", instance="vr-0"}
    values: 3x19 2x40
  - series: vr_quorum_needed{job="vr", instance="vr-0"}
    values: 2x60
  - series: vr_quorum_reachable{job="vr", instance="vr-1"}
    values: 1x60
  - series: vr_quorum_needed{job="vr", instance="vr-1"}
    values: 2x60
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrCannotLoseMember"}', value: 1}]}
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
- name: VrWitnessLogFilling
  interval: 1m
  input_series:
  - series: vr_witness_log_usage_ratio{job="vr", instance="vr-2"}
    values: 0.01x9 0.6 0.01x8 0.6x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrWitnessLogFilling"}', value: 1}]}
- name: VrSeveralWitnesses
  interval: 1m
  input_series:
  - series: vr_witnesses{job="vr", instance="vr-0"}
    values: 1x19 2x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrSeveralWitnesses"}', value: 1}]}
- name: VrMemberMissing
  interval: 1m
  input_series:
  - series: vr_peer_connected{job="vr", instance="vr-0", peer="2"}
    values: 1x5 0x2 1x10 0x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrMemberMissing"}', value: 1}]}
- name: VrMemberRecovering
  interval: 1m
  input_series:
  - series: vr_status{job="vr", instance="vr-0", status="recovering"}
    values: 1x5 0x13 1x40
  - series: vr_status{job="vr", instance="vr-1", status="normal"}
    values: 1x60
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrMemberRecovering"}', value: 1}]}
- name: VrMemberLags
  interval: 1m
  input_series:
  - series: vr_peer_lag{job="vr", instance="vr-0", peer="2"}
    values: 500x19 20000x40
  - series: vr_peer_lag{job="vr", instance="vr-1", peer="2"}
    values: &no-value >-
      NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN
      NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrMemberLags"}', value: 1}]}
- name: VrFrequentViewChanges
  interval: 1m
  input_series:
  - series: vr_view_changes_total{job="vr", instance="vr-0"}
    values: 0x5 1 2 3x11 4+1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrFrequentViewChanges"}', value: 1}]}
- name: VrSlowNetwork
  interval: 1m
  input_series:
  - series: vr_peer_round_trip_seconds{job="vr", instance="vr-0", peer="2"}
    values: 0.001x19 0.2x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrSlowNetwork"}', value: 1}]}
- name: VrOverloaded
  interval: 1m
  input_series:
  - series: vr_queue_refusals_total{job="vr", instance="vr-0"}
    values: 0x19 100+100x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrOverloaded"}', value: 1}]}
- name: VrSlowProcess
  interval: 1m
  input_series:
  - series: vr_process_slow{job="vr", instance="vr-0"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrSlowProcess"}', value: 1}]}
- name: VrHandlerStalled
  interval: 1m
  input_series:
  - series: vr_command_aborted{job="vr", instance="vr-0"}
    values: 0x19 4x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrHandlerStalled"}', value: 1}]}
- name: VrCertificateExpiring
  interval: 1m
  input_series:
  - series: vr_certificate_expiring{job="vr", instance="vr-0"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrCertificateExpiring"}', value: 1}]}
- name: VrSlowDisk
  interval: 1m
  input_series:
  - series: vr_journal_syncs_total{job="vr", instance="vr-0"}
    values: 0+10x60
  - series: vr_journal_sync_time_seconds_total{job="vr", instance="vr-0"}
    values: 0+0.1x19 10+8x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrSlowDisk"}', value: 1}]}
- name: VrDiskUnavailable
  interval: 1m
  input_series:
  - series: vr_disk_unavailable{job="vr", instance="vr-0"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrDiskUnavailable"}', value: 1}]}
- name: VrMembersAbsent
  interval: 1m
  input_series:
  - series: vr_members_absent{job="vr", instance="vr-0"}
    values: 0x19 2x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrMembersAbsent"}', value: 1}]}
- name: VrStorageEphemeral
  interval: 1m
  input_series:
  - series: vr_disk_ephemeral{job="vr", instance="vr-0"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrStorageEphemeral"}', value: 1}]}
- name: VrStorageFilesLost
  interval: 1m
  input_series:
  - series: vr_disk_losses_total{job="vr", instance="vr-0"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrStorageFilesLost"}', value: 1}]}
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
- name: VrRequestsFail
  interval: 1m
  input_series:
  - series: vr_request_seconds_count{job="vr", instance="vr-0", outcome="success"}
    values: 0+100x60
  - series: vr_request_seconds_count{job="vr", instance="vr-0", outcome="failed"}
    values: 0+50x60
  - series: vr_request_seconds_count{job="vr", instance="vr-0", outcome="unknown"}
    values: 0x19 5+5x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrRequestsFail"}', value: 1}]}
- name: VrStatesDiffer
  interval: 1m
  input_series:
  - series: vr_divergence_total{job="vr", instance="vr-0"}
    values: 0x39 1x20
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrStatesDiffer"}', value: 1}]}
- name: VrClockWrong
  interval: 1m
  input_series:
  - series: vr_peer_clock_ahead_seconds{job="vr", instance="vr-0", peer="2"}
    values: 0x19 -30x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrClockWrong"}', value: 1}]}
- name: VrClockRateWrong
  interval: 1m
  input_series:
  - series: vr_peer_clock_rate{job="vr", instance="vr-0", peer="2"}
    values: 1.04x19 0.8x40
  - series: vr_peer_clock_rate{job="vr", instance="vr-1", peer="2"}
    values: *no-value
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrClockRateWrong"}', value: 1}]}
- name: VrClockErrorHigh
  interval: 1m
  input_series:
  - series: vr_primary{job="vr", instance="vr-0"}
    values: 1x60
  - series: vr_clock_error_seconds{job="vr", instance="vr-0"}
    values: 0.03x19 4x40
  - series: vr_primary{job="vr", instance="vr-1"}
    values: 0x60
  - series: vr_clock_error_seconds{job="vr", instance="vr-1"}
    values: *no-value
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrClockErrorHigh"}', value: 1}]}
- name: VrClockStep
  interval: 1m
  input_series:
  - series: vr_clock_step_seconds{job="vr", instance="vr-0"}
    values: 0x19 -86400x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 20m, exp_samples: [{labels: '{alertname="VrClockStep"}', value: 1}]}
- name: VrTimeAhead
  interval: 1m
  input_series:
  - series: vr_time_ahead_seconds{job="vr", instance="vr-0"}
    values: 2x19 3000x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrTimeAhead"}', value: 1}]}
- name: VrStateNearQuota
  interval: 1m
  input_series:
  - series: vr_state_size_bytes{job="vr", instance="vr-0"}
    values: 70x19 90x40
  - series: vr_state_quota_bytes{job="vr", instance="vr-0"}
    values: 100x60
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrStateNearQuota"}', value: 1}]}
- name: VrCommandsRefusedByQuota
  interval: 1m
  input_series:
  - series: vr_state_refusals_total{job="vr", instance="vr-0"}
    values: 0x19 1+1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrCommandsRefusedByQuota"}', value: 1}]}
- name: VrIdempotencyKeysRefused
  interval: 1m
  input_series:
  - series: vr_idempotency_refusals_total{job="vr", instance="vr-0"}
    values: 0x19 1+1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrIdempotencyKeysRefused"}', value: 1}]}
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
    values: *no-value
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrBackupOverdue"}', value: 1}]}
- name: VrBackupFails
  interval: 1m
  input_series:
  - series: vr_backup_failures_total{job="vr", instance="vr-0"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrBackupFails"}', value: 1}]}
- name: VrTimersParked
  interval: 1m
  input_series:
  - series: vr_timers_parked{job="vr", instance="vr-0"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrTimersParked"}', value: 1}]}
- name: VrEventsParked
  interval: 1m
  input_series:
  - series: vr_outbox_parked{job="vr", instance="vr-0", listener="mail"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrEventsParked"}', value: 1}]}
- name: VrOutboxStalled
  interval: 1m
  input_series:
  - series: vr_outbox_age_seconds{job="vr", instance="vr-0", listener="mail"}
    values: 5x19 60+60x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrOutboxStalled"}', value: 1}]}
- name: VrListenerWaiting
  interval: 1m
  input_series:
  - series: vr_listeners_waiting{job="vr", instance="vr-0"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrListenerWaiting"}', value: 1}]}
- name: VrMigrationFailed
  interval: 1m
  input_series:
  - series: vr_migrations_failed{job="vr", instance="vr-0"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrMigrationFailed"}', value: 1}]}
- name: VrIndexFailed
  interval: 1m
  input_series:
  - series: vr_index_failed{job="vr", instance="vr-0", map="orders", index="customer"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrIndexFailed"}', value: 1}]}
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
- name: VrControllerBlocked
  interval: 1m
  input_series:
  - series: vr_controller_blocked{job="vr", instance="vr-0", controller="rollout"}
    values: 0x19 1x40
  promql_expr_test:
  - {expr: *firing, eval_time: 19m}
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrControllerBlocked"}', value: 1}]}
- name: A group of one is not reported as being at risk
  interval: 1m
  input_series:
  - series: vr_quorum_reachable{job="vr", instance="vr-0"}
    values: 1x60
  - series: vr_quorum_needed{job="vr", instance="vr-0"}
    values: 1x60
  promql_expr_test:
  - {expr: *firing, eval_time: 45m}
- name: The error of the clock is high if it is unknown
  interval: 1m
  input_series:
  - series: vr_primary{job="vr", instance="vr-0"}
    values: 1x60
  - series: vr_clock_error_seconds{job="vr", instance="vr-0"}
    values: *no-value
  promql_expr_test:
  - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="VrClockErrorHigh"}', value: 1}]}
