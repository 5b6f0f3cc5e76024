apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
spec:
  groups:
  - name: vr
    rules:
    - alert: VrNoPrimary
      expr: max by (namespace, job) (vr_primary) == 0
      for: 1m
      labels:
        severity: critical
      annotations:
        summary: The group has no primary with a quorum, so writes have stopped.
    - alert: VrGroupUnreachable
      expr: max by (namespace, job) (max_over_time(vr_members[1h])) unless on (namespace, job) vr_members
      for: 3m
      labels:
        severity: critical
      annotations:
        summary: No replica of a group can be scraped.
    - alert: VrCannotLoseMember
      expr: max by (namespace, job) (vr_quorum_reachable) == max by (namespace, job) (vr_quorum_needed > 1)
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: Only just enough members are reachable. One more failure stops writes.
    - alert: VrMemberMissing
      expr: min by (namespace, job, peer) (vr_peer_connected) < 1
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: A replica has been unreachable for five minutes.
    - alert: VrMemberRecovering
      expr: vr_status{status="recovering"} == 1
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: A replica has been recovering for ten minutes. Its condition gives the reason.
    - alert: VrMemberLags
      expr: max by (namespace, job, peer) (vr_peer_lag) > 10000
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: A replica is falling behind.
    - alert: VrFrequentViewChanges
      expr: max by (namespace, job) (increase(vr_view_changes_total[15m])) > 4
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: The primary changes frequently. The console's timeline gives the reasons.
    - alert: VrSlowNetwork
      expr: max by (namespace, job, peer) (vr_peer_round_trip_seconds) > 0.15
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: Round trips to a replica take more than 150 ms.
    - alert: VrSlowDisk
      expr: rate(vr_journal_sync_time_seconds_total[5m]) / rate(vr_journal_syncs_total[5m]) > 0.5
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: Syncing the journal takes more than 500 ms on average.
    - alert: VrDiskAlmostFull
      expr: disk_free_bytes / disk_total_bytes < 0.1 and on (job, instance) vr_journal_size_bytes
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Less than 10 % of the disk of a durable replica is free.
    - alert: VrRequestsFail
      expr: >-
        sum by (namespace, job) (rate(vr_request_seconds_count{outcome=~"rejected|unavailable|unknown"}[5m]))
        / sum by (namespace, job) (rate(vr_request_seconds_count[5m])) > 0.01
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: More than 1 % of the calls are rejected or time out.
    - alert: VrStatesDiffer
      expr: increase(vr_divergence_total[10m]) > 0
      labels:
        severity: critical
      annotations:
        summary: Replicas applied the same commands but have different states.
    - alert: VrClockWrong
      expr: max by (namespace, job, peer) (abs(vr_peer_clock_ahead_seconds)) > 0
      labels:
        severity: warning
      annotations:
        summary: The clock of a replica differs from the quorum's time, which commands use.
    - alert: VrStateNearQuota
      expr: max by (namespace, job) (vr_state_size_bytes / vr_state_quota_bytes) > 0.8
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: The replicated state is above 80 % of its quota. Once the quota is reached, commands that grow it are rejected.
    - alert: VrCommandsRefusedByQuota
      expr: sum by (namespace, job) (increase(vr_state_refusals_total[10m])) > 0
      labels:
        severity: critical
      annotations:
        summary: The replicated state, or one of its shares, is full.
    - alert: VrIdempotencyKeysRefused
      expr: sum by (namespace, job) (increase(vr_idempotency_refusals_total[10m])) > 0
      labels:
        severity: critical
      annotations:
        summary: The store of idempotency keys is full, so calls with a new key are rejected.
    - alert: VrBackupOverdue
      expr: min by (namespace, job) (vr_backup_age_seconds) > 2 * max by (namespace, job) (vr_backup_interval_seconds)
      for: 10m
      labels:
        severity: critical
      annotations:
        summary: The newest scheduled backup is older than two intervals.
    - alert: VrBackupFails
      expr: increase(vr_backup_failures_total[1h]) > 0
      labels:
        severity: warning
      annotations:
        summary: A scheduled backup failed. The replica's log and the console give the reason.
    - alert: VrTimersParked
      expr: max by (namespace, job) (vr_timers_parked) > 0
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Timers have failed, and wait for an operator to retry or discard them.
    - alert: VrEventsParked
      expr: max by (namespace, job, listener) (vr_outbox_parked) > 0
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Events could not be delivered, and wait for an operator to retry or discard them.
    - alert: VrOutboxStalled
      expr: max by (namespace, job, listener) (vr_outbox_age_seconds) > 900
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: An event has been waiting for delivery for more than 15 minutes.
    - alert: VrMigrationFailed
      expr: max by (namespace, job) (vr_migrations_failed) > 0
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: A failure has stopped a migration.
    - alert: VrIndexFailed
      expr: max by (namespace, job, map, index) (vr_index_failed) > 0
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: A failure has stopped the build of an index, so calls that need it are rejected.
    - alert: VrControllerBlocked
      expr: max by (namespace, job, controller) (vr_controller_blocked) > 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: A controller on the primary is blocked. See the primary's vr endpoint for the reason.
