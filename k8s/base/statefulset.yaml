apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
spec:
  serviceName: vr-peers
  replicas: 3
  # Members wait for each other: one after the other would never start.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  minReadySeconds: 10
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: vr
  template:
    metadata:
      labels:
        app.kubernetes.io/name: vr
    spec:
      serviceAccountName: vr
      automountServiceAccountToken: true
      # Longer than all that a pod does before it stops: preStop, hand-over and hold, requests under way, locks, transport.
      terminationGracePeriodSeconds: 180
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        # A node that is down or drained has no pods, and would keep others from having two.
        nodeTaintsPolicy: Honor
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: vr
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: vr
      containers:
      - name: vr
        image: sample-config-service
        imagePullPolicy: IfNotPresent
        ports:
        - name: http
          containerPort: 8080
        - name: management
          containerPort: 8081
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: VR_GROUP
          value: config
        # The first configuration. Set it before the first start and leave it then, whatever the size is later: a pod
        # that is not in it asks these where the group is.
        - name: VR_MEMBERS
          value: vr-0.vr-peers:8080,vr-1.vr-peers:8080,vr-2.vr-peers:8080
        - name: VR_ADDRESS
          value: $(POD_NAME).vr-peers:8080
        - name: VR_TRANSPORT_SECRET
          valueFrom:
            secretKeyRef:
              name: vr-transport
              key: secret
        - name: SERVER_PORT
          value: "8080"
        - name: MANAGEMENT_SERVER_PORT
          value: "8081"
        # What a stop may take: first until the group can do without this copy, then for the requests under way.
        - name: VR_DRAIN_TIMEOUT
          value: 120s
        - name: SPRING_LIFECYCLE_TIMEOUTPERSHUTDOWNPHASE
          value: 20s
        # Names of pods that come back have other addresses, and Java would remember the old ones for 30 s.
        - name: JAVA_TOOL_OPTIONS
          value: >-
            -XX:MaxRAMPercentage=70 -XX:+ExitOnOutOfMemoryError
            -Dsun.net.inetaddr.ttl=2
        # None of these looks at the group but readiness: a restart helps no copy that waits for the others, and would
        # take the state from a group in memory.
        startupProbe:
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 90
        livenessProbe:
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        readinessProbe:
          httpGet:
            path: /actuator/health/readiness
            port: management
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 2
        lifecycle:
          # Until the endpoints of the Service have forgotten the pod. What the group needs is done after SIGTERM.
          preStop:
            sleep:
              seconds: 5
        resources:
          requests:
            cpu: "1"
            memory: 1Gi
          limits:
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        volumeMounts:
        - name: tmp
          mountPath: /tmp
      volumes:
      - name: tmp
        emptyDir: {}
