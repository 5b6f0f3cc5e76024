apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
spec:
  serviceName: vr-peers
  replicas: 3
  # Members wait for each other, so the group would never form if the pods started one at a time.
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
        # The pods of all groups have this label, if the application grows to several.
        app.kubernetes.io/part-of: vr
    spec:
      serviceAccountName: vr
      automountServiceAccountToken: true
      # Must exceed the whole shutdown: preStop, leadership transfer and drain, in-flight requests, locks and transport.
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
        # Ignore nodes that are down or drained. They have no pods, and would otherwise prevent two pods on another node.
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
        # The initial configuration. Set it before the first start and do not change it, even when the group size
        # changes. A pod that is not listed asks these members where the group is.
        - name: VR_MEMBERS
          value: vr-0.vr-peers:8080,vr-1.vr-peers:8080,vr-2.vr-peers:8080
        - name: VR_ADDRESS
          value: $(POD_NAME).vr-peers:8080
        # This ConfigMap permits the first group, and no later one.
        - name: VR_KUBERNETES_BOOTSTRAPMARKER
          value: vr-cluster
        - name: VR_TRANSPORT_SECRET
          valueFrom:
            secretKeyRef:
              name: vr-transport
              key: secret
        # Set only while the secret is rotated.
        - name: VR_TRANSPORT_ACCEPTEDSECRET
          valueFrom:
            secretKeyRef:
              name: vr-transport
              key: accepted-secret
              optional: true
        # The users and the encryption keys. Each key of the Secret is the name of a property.
        - name: SPRING_CONFIG_IMPORT
          value: configtree:/etc/vr/settings/
        # The sample is durable by default. The component "pvc" adds the volumes for that.
        - name: VR_STORAGE_MODE
          value: memory
        - name: SERVER_PORT
          value: "8080"
        - name: MANAGEMENT_SERVER_PORT
          value: "8081"
        # Taking a backup is a write operation. It must work without a restart, which could lose the last copy of the state.
        - name: MANAGEMENT_ENDPOINT_VR_ACCESS
          value: unrestricted
        # Shutdown timeouts: first wait until the group can spare this replica, then wait for in-flight requests.
        - name: VR_DRAIN_TIMEOUT
          value: 120s
        - name: SPRING_LIFECYCLE_TIMEOUTPERSHUTDOWNPHASE
          value: 20s
        # If you change the memory limit, change -Xmx as "JVM options" in docs/to-production.md says.
        # A recreated pod has a new IP address, and by default Java would cache the old one for 30 s.
        - name: JAVA_TOOL_OPTIONS
          value: >-
            -Xmx704m -XX:+UseZGC -XX:ConcGCThreads=2 -XX:ParallelGCThreads=2 -XX:CICompilerCount=2
            -Dsun.net.inetaddr.ttl=2
        - name: MALLOC_ARENA_MAX
          value: "2"
        # Only the readiness probe depends on the group. A restart does not help a replica that is waiting for the
        # others, and could make an in-memory group lose its state.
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
          # Wait until the Service has removed the pod from its endpoints. The replica drains after SIGTERM.
          preStop:
            sleep:
              seconds: 5
        resources:
          requests:
            cpu: "1"
            memory: 1Gi
            # Old pages of the state can take four times the quota in /tmp.
            ephemeral-storage: 1200Mi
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
        - name: settings
          mountPath: /etc/vr/settings
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: settings
        secret:
          secretName: vr-settings
          defaultMode: 288 # 0440
