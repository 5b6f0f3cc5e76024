apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
spec:
  # Any two pods may be two of the three members. During a rollout, ready surge pods count too, so more old pods can be
  # evicted together. That relies on their drain, which hands the votes to the new ones, so do not shorten the grace period.
  maxUnavailable: 1
  # A pod that is not ready may still hold state that the others need.
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector:
    matchLabels:
      app.kubernetes.io/name: vr
