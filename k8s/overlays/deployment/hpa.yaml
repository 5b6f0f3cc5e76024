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
  # Fewer than three pods tolerate no crash.
  minReplicas: 3
  # A group takes 19 instances. A rollout doubles the pods.
  maxReplicas: 9
  metrics:
  - type: Resource
    resource:
      name: cpu
      target:
        type: Utilization
        averageUtilization: 70
