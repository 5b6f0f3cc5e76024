apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: vr
  # Fewer than three pods tolerate no crash, and form no first group.
  minReplicas: 3
  # A group takes 19 instances. That leaves room for the pods that a rollout has started early or not yet stopped.
  maxReplicas: 12
  metrics:
  - type: Resource
    resource:
      name: cpu
      target:
        type: Utilization
        averageUtilization: 70
