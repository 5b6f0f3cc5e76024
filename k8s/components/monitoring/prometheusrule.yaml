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
      # A first installation has no users yet, and may wait for its instances.
      # A primary is of no use either if it commits nothing between two scrapes, while entries or held commands wait.
      expr: >-
        max by (namespace, job) (vr_primary) == 0
        and (max by (namespace, job) (max_over_time(vr_primary[7d])) == 1 or max by (namespace, job) (vr_group_formed_seconds) > 0)
        or max by (namespace, job) (
        vr_primary == 1 and idelta(vr_commit[5m]) == 0
        and (vr_requests_pending > 0
        or (vr_queue_size > 0 or idelta(vr_queue_refusals_total[5m]) > 0)
        and on (namespace, job, instance) idelta(vr_writes_held_seconds_total[5m]) > 0))
      for: 1m
      labels:
        severity: critical
      annotations:
        summary: Writes have stopped, because the group has no primary with a quorum, or its primary commits nothing.
        runbook: docs/reference/troubleshooting.md#conditions
    - alert: VrGroupUnreachable
      expr: max by (namespace, job) (max_over_time(vr_members[1h])) unless on (namespace, job) vr_members
      for: 3m
      labels:
        severity: critical
      annotations:
        summary: No replica of a group can be scraped.
        runbook: docs/reference/troubleshooting.md#the-application-does-not-start
    - alert: VrRequestsFail
      expr: >-
        sum by (namespace, job, command) (rate(vr_request_seconds_count{outcome!~"success|declined"}[5m]))
        / sum by (namespace, job, command) (rate(vr_request_seconds_count[5m])) > 0.01
      for: 10m
      labels:
        severity: critical
      annotations:
        summary: More than 1 % of the calls of {{ $labels.command }} fail, are rejected or time out.
        runbook: docs/reference/troubleshooting.md#a-call-fails
    - alert: VrCommandsRefusedByQuota
      expr: >-
        sum by (namespace, job) (increase(vr_state_refusals_total[10m])) > 0
        or sum by (namespace, job) (increase(vr_idempotency_refusals_total[10m])) > 0
      labels:
        severity: critical
      annotations:
        summary: The replicated state, one of its shares, or the store of idempotency keys is full.
        runbook: docs/operations/quota.md#at-the-quota
    - alert: VrStateLost
      # The job has had an older group, and had none as young as this one an hour ago.
      expr: >-
        max by (namespace, job) (vr_group_formed_seconds and vr_group_formed_empty == 1)
        > min by (namespace, job) (min_over_time(vr_group_formed_seconds[7d]))
        unless max by (namespace, job) (vr_group_formed_seconds and vr_group_formed_empty == 1)
        <= max by (namespace, job) (max_over_time(vr_group_formed_seconds[7d] offset 1h))
      for: 1m
      labels:
        severity: critical
      annotations:
        summary: A group has formed empty in the last hour, and lacks the data of the group before it.
        runbook: docs/operations/lost-majority.md#if-no-instance-reports-any-state
    - alert: VrSeveralGroups
      expr: count by (namespace, job) (count_values by (namespace, job) ("id", vr_group_id and vr_primary == 1)) > 1
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: Two groups serve under one job, each with its own data and locks.
        runbook: docs/reference/discovery-rules.md#two-groups
    - alert: VrGroupRecovered
      expr: max by (namespace, job) (vr_recoveries) > min by (namespace, job) (min_over_time(vr_recoveries[1h]) >= 0)
      labels:
        severity: critical
      annotations:
        summary: The group has continued after a lost majority in the last hour. Commands that no survivor held are lost.
        runbook: docs/operations/lost-majority.md#after-a-recovery
    - alert: VrStatesDiffer
      expr: increase(vr_divergence_total[10m]) > 0
      labels:
        severity: critical
      annotations:
        summary: Replicas applied the same commands but have different states.
        runbook: docs/operations/storage.md#diverged-replicas
    - alert: VrClockStep
      expr: max by (namespace, job) (abs(vr_clock_step_seconds)) > 0
      labels:
        severity: critical
      annotations:
        summary: The clocks have stepped by more than an hour. Unless they are corrected within five minutes, the group's time follows.
        runbook: docs/operations/clocks.md#when-most-clocks-step
    - alert: VrBackupOverdue
      expr: min by (namespace, job) (vr_backup_age_seconds) > 2 * max by (namespace, job) (vr_backup_interval_seconds)
      for: 10m
      labels:
        severity: critical
      annotations:
        summary: The newest scheduled backup is older than two intervals.
        runbook: docs/operations/backups.md#scheduled-backups
    - alert: VrWarning
      expr: vr_warning > 0
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: The instance shows the health detail {{ $labels.kind }}Warning, which says what is wrong.
        runbook: docs/reference/troubleshooting.md#kinds-of-warning
    - alert: VrReplicaFault
      # A standby reports state-transfer for good. A replica rewrites lost files too quickly for a scrape.
      expr: >-
        vr_condition{code!~"no-quorum|recovering|retired|backpressure|slow-process|state-transfer"} == 1
        or label_replace(increase(vr_disk_losses_total[30m]) > 0, "code", "files-lost", "", "")
      for: 1m
      labels:
        severity: warning
      annotations:
        summary: An instance reports the condition {{ $labels.code }}.
        runbook: docs/reference/troubleshooting.md#conditions
    - alert: VrReplicaDegraded
      expr: vr_condition{code=~"no-quorum|recovering|retired|backpressure|slow-process"} == 1
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: An instance has reported the condition {{ $labels.code }} for ten minutes.
        runbook: docs/reference/troubleshooting.md#conditions
    - alert: VrMemberMissing
      # A replica that is cut off or retired would blame all others.
      expr: max by (namespace, job, peer) (vr_peer_connected == 0 unless on (namespace, job, instance) vr_condition == 1)
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Replica {{ $labels.peer }} has not responded to another one for five minutes.
        runbook: docs/operations/members.md#add-or-replace
    - alert: VrMemberLags
      expr: max by (namespace, job, peer) (vr_peer_lag) > 10000
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: A replica is falling behind.
        runbook: docs/operations/storage.md#checkpoints
    - alert: VrFrequentViewChanges
      # A rollout may change the primary once for each member.
      expr: max by (namespace, job) (increase(vr_view_changes_total[15m])) > 8
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: The primary changes frequently. The console's timeline gives the reasons.
        runbook: docs/reference/guarantees.md#when-the-primary-fails
    - alert: VrOverloaded
      expr: rate(vr_queue_refusals_total[2m]) > 0
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: The primary keeps refusing commands as busy.
        runbook: docs/operations/load.md#overload
    - alert: VrDiskAlmostFull
      expr: disk_free_bytes / disk_total_bytes < 0.1 and on (job, instance) vr_journal_size_bytes
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Less than 10 % of the disk of a durable replica is free.
        runbook: docs/operations/storage.md#disk-space
    - alert: VrClockWrong
      # No comparison is true for NaN, so "unless" keeps it.
      expr: >-
        max by (namespace, job, peer) (abs(vr_peer_clock_ahead_seconds) > 0 or abs(vr_peer_clock_rate - 1) > 0.05)
        or max by (namespace, job) ((vr_clock_error_seconds unless vr_clock_error_seconds <= 1) and vr_primary == 1)
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: A replica's clock is wrong or runs at a wrong rate, or the clocks agree on no time within a second.
        runbook: docs/operations/clocks.md#clocks
    - alert: VrControllerBlocked
      # A controller also waits during each step of a rollout.
      expr: max by (namespace, job, controller) (vr_controller_blocked) > 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: A controller on the primary is blocked. See the primary's vr endpoint for the reason.
        runbook: docs/reference/actuator.md#a-blocked-controller
  # Witnesses, smaller quorums and several groups.
  - name: vr-experimental
    rules:
    - alert: VrUnderReplicated
      expr: max by (namespace, job) (vr_under_replicated) > 0
      labels:
        severity: critical
      annotations:
        summary: The witness's log has overflowed. One more failure can lose acknowledged commands.
        runbook: docs/operations/witnesses.md#under-replicated
    - alert: VrPartitionLocked
      # A backup that is cut off from its group would never see the release.
      expr: max by (namespace, job) (vr_partition_lock_oldest_seconds unless vr_primary == 0) > 10
      labels:
        severity: critical
      annotations:
        summary: A partition has been locked for more than 10 s, so calls that need it fail.
        runbook: docs/operations/groups.md#a-lock-that-stays
    - alert: VrWitnessLogFilling
      expr: vr_witness_log_usage_ratio > 0.5
      for: 1m
      labels:
        severity: warning
      annotations:
        summary: The witness's log is more than half full, because a full member is down or behind.
        runbook: docs/operations/witnesses.md#under-replicated
    - alert: VrCannotFailOver
      expr: vr_quorum_reachable < vr_quorum_needed and vr_primary == 1
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: The group serves with a smaller quorum, but too few members are reachable to choose a new primary.
        runbook: docs/operations/witnesses.md#smaller-quorums
