apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
spec:
  # Allow one eviction at a time, whether the group has three pods or five.
  maxUnavailable: 1
  # A pod in a view change is not ready, but it may hold state that the others need.
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector:
    matchLabels:
      app.kubernetes.io/name: vr
