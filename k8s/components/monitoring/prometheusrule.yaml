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
        runbook: docs/reference/conditions.md#conditions
    - alert: VrGroupUnreachable
      expr: max by (namespace, job) (max_over_time(vr_members[1h])) unless on (namespace, job) vr_members
      for: 3m
      labels:
        severity: critical
      annotations:
        summary: No replica of a group can be scraped.
        runbook: docs/reference/troubleshooting.md#the-application-does-not-start
    - alert: VrCannotLoseMember
      expr: >-
        max by (namespace, job) (vr_quorum_reachable) == max by (namespace, job) (vr_quorum_needed > 1)
        unless (max by (namespace, job) (vr_members) == 2 and min by (namespace, job) (vr_arbiter_ready) == 1)
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: Only just enough members are reachable. Losing the primary stops writes.
        runbook: docs/operations/members.md#add-or-replace
    - alert: VrCannotFailOver
      expr: vr_quorum_reachable < vr_quorum_needed and vr_primary == 1
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: The group serves with a smaller quorum, but too few members are reachable to choose a new primary.
        runbook: docs/operations/witnesses.md#smaller-quorums
    - alert: VrUnderReplicated
      expr: max by (namespace, job) (vr_under_replicated) > 0
      labels:
        severity: critical
      annotations:
        summary: The witness's log has overflowed. One more failure can lose acknowledged commands.
        runbook: docs/operations/witnesses.md#under-replicated
    - alert: VrWitnessLogFilling
      expr: vr_witness_log_usage_ratio > 0.5
      for: 1m
      labels:
        severity: warning
      annotations:
        summary: The witness's log is more than half full, because a full member is down or behind.
        runbook: docs/operations/witnesses.md#under-replicated
    - alert: VrSeveralWitnesses
      expr: max by (namespace, job) (vr_witnesses) > 1
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: More than one member is a witness, so the group survives fewer failures than its size suggests.
        runbook: docs/reference/conditions.md#witnesses
    - alert: VrMemberMissing
      expr: min by (namespace, job, peer) (vr_peer_connected) < 1
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: A replica has been unreachable for five minutes.
        runbook: docs/operations/members.md#add-or-replace
    - alert: VrMembersAbsent
      expr: max by (namespace, job) (vr_members_absent) > 0
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: Members have not returned since a forced recovery.
        runbook: docs/operations/lost-majority.md#after-a-recovery
    - alert: VrGroupTooSmall
      expr: >-
        max by (namespace, job) (vr_members_missing) > 0
        unless (max by (namespace, job) (vr_members_missing) == 1
        and max by (namespace, job) (vr_members) == 2 and min by (namespace, job) (vr_arbiter_ready) == 1)
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: Fewer instances vote than vr.discovery.voters, so the group tolerates fewer crashes or none.
        runbook: docs/operations/platforms.md#how-many-instances-you-need
    - alert: VrArbiterNotReady
      expr: min by (namespace, job) (vr_arbiter_ready) == 0
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: An instance could not take over from another. Its health detail arbiterWarning gives the reason.
        runbook: docs/operations/two-instances.md
    - alert: VrGroupRecovered
      expr: max by (namespace, job) (vr_recoveries) > min by (namespace, job) (min_over_time(vr_recoveries[1h]) >= 0)
      labels:
        severity: critical
      annotations:
        summary: The group has continued after a lost majority in the last hour. Commands that no survivor held are lost.
        runbook: docs/operations/lost-majority.md#after-a-recovery
    - alert: VrMemberRecovering
      expr: vr_status{status="recovering"} == 1
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: A replica has been recovering for ten minutes. Its condition gives the reason.
        runbook: docs/reference/conditions.md#conditions
    - alert: VrMemberLags
      expr: max by (namespace, job, peer) (vr_peer_lag) > 10000
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: A replica is falling behind.
        runbook: docs/operations/storage.md#checkpoints
    - alert: VrFrequentViewChanges
      expr: max by (namespace, job) (increase(vr_view_changes_total[15m])) > 4
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: The primary changes frequently. The console's timeline gives the reasons.
        runbook: docs/reference/guarantees.md#when-the-primary-fails
    - alert: VrSlowNetwork
      expr: max by (namespace, job, peer) (vr_peer_round_trip_seconds) > 0.15
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: Round trips to a replica take more than 150 ms.
        runbook: docs/reference/guarantees.md#when-the-primary-fails
    - alert: VrOverloaded
      expr: rate(vr_queue_refusals_total[2m]) > 0
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: The primary keeps refusing commands as busy.
        runbook: docs/operations/load.md#overload
    - alert: VrSlowProcess
      expr: vr_process_slow == 1
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: A replica is throttled, or collects garbage much of the time.
        runbook: docs/operations/load.md#a-slow-process
    - alert: VrHandlerStalled
      expr: vr_command_aborted > 0
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Aborted runs of a handler do not return, so its commands may be refused.
        runbook: docs/operations/stalls.md#a-handler-that-does-not-return
    - alert: VrCertificateExpiring
      expr: vr_certificate_expiring == 1
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: A certificate of an instance is overdue for renewal.
        runbook: docs/reference/guarantees.md#faults
    - alert: VrSlowDisk
      expr: rate(vr_journal_sync_time_seconds_total[5m]) / rate(vr_journal_syncs_total[5m]) > 0.5
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: Syncing the journal takes more than 500 ms on average.
        runbook: docs/reference/guarantees.md#faults
    - alert: VrDiskUnavailable
      expr: vr_disk_unavailable == 1
      for: 1m
      labels:
        severity: critical
      annotations:
        summary: The disk of a replica hangs, needs seconds for a write or has lost its files, so the group cannot rely on that replica.
        runbook: docs/operations/storage.md#members-that-do-not-acknowledge
    - alert: VrStorageEphemeral
      expr: vr_disk_ephemeral == 1
      labels:
        severity: warning
      annotations:
        summary: The storage directory of a replica is not on a volume, so its data is lost with the container.
        runbook: docs/operations/storage.md#handling-a-storage-directory
    - alert: VrStorageFilesLost
      expr: increase(vr_disk_losses_total[30m]) > 0
      labels:
        severity: warning
      annotations:
        summary: Files of a running replica were deleted or replaced.
        runbook: docs/reference/guarantees.md#faults
    - alert: VrDiskAlmostFull
      expr: disk_free_bytes / disk_total_bytes < 0.1 and on (job, instance) vr_journal_size_bytes
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Less than 10 % of the disk of a durable replica is free.
        runbook: docs/operations/storage.md#disk-space
    - alert: VrRequestsFail
      expr: >-
        sum by (namespace, job) (rate(vr_request_seconds_count{outcome=~"rejected|unavailable|unknown"}[5m]))
        / sum by (namespace, job) (rate(vr_request_seconds_count[5m])) > 0.01
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: More than 1 % of the calls are rejected or time out.
        runbook: docs/reference/troubleshooting.md#a-call-fails
    - alert: VrStatesDiffer
      expr: increase(vr_divergence_total[10m]) > 0
      labels:
        severity: critical
      annotations:
        summary: Replicas applied the same commands but have different states.
        runbook: docs/operations/storage.md#diverged-replicas
    - alert: VrClockWrong
      expr: max by (namespace, job, peer) (abs(vr_peer_clock_ahead_seconds)) > 0
      labels:
        severity: warning
      annotations:
        summary: The clock of a replica differs from the quorum's time, which commands use.
        runbook: docs/operations/clocks.md#clocks
    - alert: VrClockRateWrong
      expr: max by (namespace, job, peer) (abs(vr_peer_clock_rate - 1)) > 0.05
      for: 1m
      labels:
        severity: warning
      annotations:
        summary: The clock of a replica runs more than 5 % fast or slow, so the replica does not count for read leases.
        runbook: docs/operations/clocks.md#clocks
    - alert: VrClockErrorHigh
      # No comparison is true for NaN, so "unless" keeps it.
      expr: (vr_clock_error_seconds unless vr_clock_error_seconds <= 1) and vr_primary == 1
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: The error of the group's time is above a second, or unknown because no majority of the clocks agrees.
        runbook: docs/operations/clocks.md#clocks
    - alert: VrClockStep
      expr: max by (namespace, job) (abs(vr_clock_step_seconds)) > 0
      labels:
        severity: critical
      annotations:
        summary: The clocks have stepped by more than an hour. Unless they are corrected within five minutes, the group's time follows.
        runbook: docs/operations/clocks.md#when-most-clocks-step
    - alert: VrTimeAhead
      expr: max by (namespace, job) (vr_time_ahead_seconds) > 60
      for: 1m
      labels:
        severity: warning
      annotations:
        summary: The group's time is more than a minute ahead of the clocks, so timers and expiry run at half speed.
        runbook: docs/operations/clocks.md#when-most-clocks-step
    - alert: VrStateNearQuota
      expr: max by (namespace, job) (vr_state_size_bytes / vr_state_quota_bytes) > 0.8
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: The replicated state is above 80 % of its quota. Once the quota is reached, commands that grow it are rejected.
        runbook: docs/operations/quota.md#at-the-quota
    - alert: VrCommandsRefusedByQuota
      expr: sum by (namespace, job) (increase(vr_state_refusals_total[10m])) > 0
      labels:
        severity: critical
      annotations:
        summary: The replicated state, or one of its shares, is full.
        runbook: docs/operations/quota.md#at-the-quota
    - alert: VrIdempotencyKeysRefused
      expr: sum by (namespace, job) (increase(vr_idempotency_refusals_total[10m])) > 0
      labels:
        severity: critical
      annotations:
        summary: The store of idempotency keys is full, so calls with a new key are rejected.
        runbook: docs/guide/idempotency.md#retention-and-size
    - alert: VrBackupOverdue
      expr: min by (namespace, job) (vr_backup_age_seconds) > 2 * max by (namespace, job) (vr_backup_interval_seconds)
      for: 10m
      labels:
        severity: critical
      annotations:
        summary: The newest scheduled backup is older than two intervals.
        runbook: docs/operations/backups.md#scheduled-backups
    - alert: VrBackupFails
      expr: increase(vr_backup_failures_total[1h]) > 0
      labels:
        severity: warning
      annotations:
        summary: A scheduled backup failed. The replica's log and the console give the reason.
        runbook: docs/operations/backups.md#scheduled-backups
    - alert: VrTimersParked
      expr: max by (namespace, job) (vr_timers_parked) > 0
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Timers have failed, and wait for an operator to retry or discard them.
        runbook: docs/guide/timers.md#when-a-timer-fails
    - alert: VrEventsParked
      expr: max by (namespace, job, listener) (vr_outbox_parked) > 0
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Events could not be delivered, and wait for an operator to retry or discard them.
        runbook: docs/guide/events.md#when-a-delivery-keeps-failing
    - alert: VrOutboxStalled
      expr: max by (namespace, job, listener) (vr_outbox_age_seconds) > 900
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: An event has been waiting for delivery for more than 15 minutes.
        runbook: docs/guide/events.md#when-a-delivery-keeps-failing
    - alert: VrListenerWaiting
      expr: max by (namespace, job) (max_over_time(vr_listeners_waiting[2m])) > 0
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: A message listener has been waiting for the group for ten minutes.
        runbook: docs/guide/brokers.md#while-a-listener-waits
    - alert: VrMigrationFailed
      expr: max by (namespace, job) (vr_migrations_failed) > 0
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: A failure has stopped a migration.
        runbook: docs/operations/inspecting.md#retrying-a-migration
    - alert: VrIndexFailed
      expr: max by (namespace, job, map, index) (vr_index_failed) > 0
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: A failure has stopped the build of an index, so calls that need it are rejected.
        runbook: docs/guide/indexes.md#adding-an-index-to-a-map-that-has-entries
    - alert: VrPartitionLocked
      # A backup that is cut off from its group would never see the release.
      expr: max by (namespace, job) (vr_partition_lock_oldest_seconds unless vr_primary == 0) > 10
      labels:
        severity: critical
      annotations:
        summary: A partition has been locked for more than 10 s, so calls that need it fail.
        runbook: docs/operations/groups.md#a-lock-that-stays
    - alert: VrControllerBlocked
      expr: max by (namespace, job, controller) (vr_controller_blocked) > 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: A controller on the primary is blocked. See the primary's vr endpoint for the reason.
        runbook: docs/reference/actuator.md#a-blocked-controller
