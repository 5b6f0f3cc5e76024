apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: vr
  podMetricsEndpoints:
  - port: management
    path: /actuator/prometheus
    interval: 15s
    # The user with the role "monitor". See the runbook.
    basicAuth:
      username:
        name: vr-prometheus
        key: username
      password:
        name: vr-prometheus
        key: password
