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
        # A heap of this size is too small for ZGC.
        - name: JAVA_TOOL_OPTIONS
          value: >-
            -Xmx256m -XX:+UseG1GC -XX:MaxGCPauseMillis=10 -XX:ParallelGCThreads=2 -XX:CICompilerCount=2 -XX:+UseTransparentHugePages
            -Dsun.net.inetaddr.ttl=2
        resources:
          requests:
            cpu: 100m
            memory: 512Mi
          limits:
            memory: 512Mi
