apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
spec:
  # Allow one eviction at a time, because any two pods may be two of the three members.
  maxUnavailable: 1
  # A pod that is not ready may still hold state that the others need.
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector:
    matchLabels:
      app.kubernetes.io/name: vr
