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
    - alert: VrGroupWithoutPrimary
      expr: >-
        sum by (namespace) (vr_status{status="normal"}) <= count by (namespace) (vr_status{status="normal"}) / 2
      for: 30s
      labels:
        severity: critical
      annotations:
        summary: No more than half of the copies take part in the group.
    - alert: VrMemberMissing
      expr: min by (namespace, peer) (vr_peer_connected) < 1
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: A copy of the group has been out of contact for five minutes.
    - alert: VrStatesDiffer
      expr: increase(vr_divergence_total[10m]) > 0
      labels:
        severity: critical
      annotations:
        summary: Copies executed the same commands and came to different states.
    - alert: VrClockWrong
      expr: max by (namespace, peer) (abs(vr_peer_clock_ahead_seconds)) > 0
      labels:
        severity: warning
      annotations:
        summary: The clock of a copy differs from those of a quorum, which commands go by.
    - alert: VrStateNearQuota
      expr: max by (namespace) (vr_state_size_bytes / vr_state_quota_bytes) > 0.8
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: The replicated state is above 80 % of its quota. At the quota, commands that grow it are refused.
    - alert: VrCommandsRefusedByQuota
      expr: sum by (namespace) (increase(vr_state_refusals_total[10m])) > 0
      labels:
        severity: critical
      annotations:
        summary: The replicated state, or one of its shares, is full.
    - alert: VrMemberLags
      expr: max by (namespace, peer) (vr_peer_lag) > 10000
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: A copy of the group falls behind.
    - alert: VrControllerBlocked
      expr: max by (namespace, controller) (vr_controller_blocked) > 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: Something keeps the primary from what there is to do; its endpoint vr says what.
