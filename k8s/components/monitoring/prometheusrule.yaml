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
        summary: Fewer than a majority of the replicas are taking part in the group.
    - alert: VrMemberMissing
      expr: min by (namespace, peer) (vr_peer_connected) < 1
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: A replica has been unreachable for five minutes.
    - alert: VrStatesDiffer
      expr: increase(vr_divergence_total[10m]) > 0
      labels:
        severity: critical
      annotations:
        summary: Replicas applied the same commands but have different states.
    - alert: VrClockWrong
      expr: max by (namespace, peer) (abs(vr_peer_clock_ahead_seconds)) > 0
      labels:
        severity: warning
      annotations:
        summary: The clock of a replica differs from the quorum's time, which commands use.
    - alert: VrStateNearQuota
      expr: max by (namespace) (vr_state_size_bytes / vr_state_quota_bytes) > 0.8
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: The replicated state is above 80 % of its quota. Once the quota is reached, commands that grow it are rejected.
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
        summary: A replica is falling behind.
    - alert: VrControllerBlocked
      expr: max by (namespace, controller) (vr_controller_blocked) > 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: A controller on the primary is blocked. See the primary's vr endpoint for the reason.
