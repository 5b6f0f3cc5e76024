apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vr
spec:
  minReadySeconds: 2
  template:
    spec:
      terminationGracePeriodSeconds: 70
      containers:
      - name: vr
        env:
        - name: VR_DRAIN_TIMEOUT
          value: 25s
        - name: SPRING_LIFECYCLE_TIMEOUTPERSHUTDOWNPHASE
          value: 10s
        - name: VR_LOG_MAXSIZE
          value: 64MB
        resources:
          requests:
            cpu: 100m
            memory: 512Mi
          limits:
            memory: 512Mi
