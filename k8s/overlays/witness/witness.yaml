# The witness votes and keeps the state, but runs none of the application. For the fields without a comment, see
# "base/statefulset.yaml".
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vr-witness
  labels:
    app.kubernetes.io/name: vr
spec:
  serviceName: vr-peers
  replicas: 1
  podManagementPolicy: Parallel
  # A rolling update would stop the witness while the primary evicts another pod. Evict it by hand, as the runbook says.
  updateStrategy:
    type: OnDelete
  minReadySeconds: 10
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: vr
      app.kubernetes.io/component: witness
  template:
    metadata:
      labels:
        app.kubernetes.io/name: vr
        app.kubernetes.io/component: witness
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 180
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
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
        - name: VR_MODE
          value: witness
        - name: VR_WITNESS_KEEP
          value: state
        # The position in VR_MEMBERS, which is not the ordinal of this pod.
        - name: VR_MEMBERID
          value: "2"
        # A group forms only if all members consent, so it is enough that the full members read the bootstrap marker.
        - name: VR_KUBERNETES_ENABLED
          value: "false"
        - name: VR_GROUP
          value: config
        - name: VR_MEMBERS
          value: vr-0.vr-peers:8080,vr-1.vr-peers:8080,vr-witness-0.vr-peers:8080
        - name: VR_ADDRESS
          value: $(POD_NAME).vr-peers:8080
        - name: VR_TRANSPORT_SECRET
          valueFrom:
            secretKeyRef:
              name: vr-transport
              key: secret
        - name: VR_TRANSPORT_ACCEPTEDSECRET
          valueFrom:
            secretKeyRef:
              name: vr-transport
              key: accepted-secret
              optional: true
        - name: SPRING_CONFIG_IMPORT
          value: configtree:/etc/vr/settings/
        - name: VR_STORAGE_MODE
          value: durable
        - name: VR_STORAGE_DIRECTORY
          value: /var/lib/vr/data
        - name: MANAGEMENT_METRICS_SYSTEM_DISKSPACE_PATHS
          value: /var/lib/vr
        - name: SERVER_PORT
          value: "8080"
        - name: MANAGEMENT_SERVER_PORT
          value: "8081"
        - name: MANAGEMENT_ENDPOINT_VR_ACCESS
          value: unrestricted
        - name: VR_DRAIN_TIMEOUT
          value: 120s
        - name: SPRING_LIFECYCLE_TIMEOUTPERSHUTDOWNPHASE
          value: 20s
        - name: JAVA_TOOL_OPTIONS
          value: >-
            -Xmx704m -XX:+UseZGC -XX:ConcGCThreads=2 -XX:ParallelGCThreads=2 -XX:CICompilerCount=2
            -Dsun.net.inetaddr.ttl=2
        - name: MALLOC_ARENA_MAX
          value: "2"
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
          preStop:
            sleep:
              seconds: 5
        # The witness holds the whole state. The smallest heap sets the quota, so give it as much as a full member.
        resources:
          requests:
            cpu: 250m
            memory: 1Gi
          limits:
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        volumeMounts:
        - name: data
          mountPath: /var/lib/vr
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
          # Only the users of the management port, with the digests of their passwords. The witness gets no password or key.
          items:
          - key: config.security.users.admin.password
            path: config.security.users.admin.password
          - key: config.security.users.admin.roles
            path: config.security.users.admin.roles
          - key: config.security.users.prometheus.password
            path: config.security.users.prometheus.password
          - key: config.security.users.prometheus.roles
            path: config.security.users.prometheus.roles
  volumeClaimTemplates:
  - metadata:
      name: data
      labels:
        app.kubernetes.io/name: vr
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 10Gi
