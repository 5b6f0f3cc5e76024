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
  minReadySeconds: 10
  persistentVolumeClaimRetentionPolicy:
    whenScaled: Retain
    whenDeleted: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: vr
  template:
    metadata:
      labels:
        app.kubernetes.io/name: vr
        app.kubernetes.io/component: replica
    spec:
      serviceAccountName: vr
      automountServiceAccountToken: false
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
        image: application
        ports:
        - name: http
          containerPort: 8080
        - name: peers
          containerPort: 7640
        - name: management
          containerPort: 8081
        env:
        # Requests that wait for the group cannot starve the probes, and the Actuator is not behind the ingress.
        - name: MANAGEMENT_SERVER_PORT
          value: "8081"
        # The group needs no request thread, and is not behind the ingress.
        - name: VR_TRANSPORT_PORT
          value: "7640"
        - name: VR_DISCOVERY_DNS
          value: vr-peers
        # Set this to today's date, such as "2027-01-08", for the first start or a restore. It has no effect on any other day.
        - name: VR_BOOTSTRAPDATE
          value: ""
        # Use subdirectories, because some file systems create a directory of their own at the mount point.
        - name: VR_STORAGE_DIRECTORY
          value: /var/lib/vr/data
        - name: VR_BACKUP_DIRECTORY
          value: /var/backups/vr/files
        # For the commands that messages suggest.
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        # The votes are spread over zones and nodes. The zone is empty unless the cluster copies the node's label to the pod.
        - name: ZONE
          valueFrom:
            fieldRef:
              fieldPath: metadata.labels['topology.kubernetes.io/zone']
        - name: NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        - name: VR_DISCOVERY_LOCATION
          value: $(ZONE)/$(NODE_NAME)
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
        - name: JAVA_TOOL_OPTIONS
          value: -Xmx704m -XX:+UseZGC -XX:ConcGCThreads=2 -XX:ParallelGCThreads=2 -XX:CICompilerCount=2
        - name: MALLOC_ARENA_MAX
          value: "2"
        startupProbe:
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 150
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
          timeoutSeconds: 5
          failureThreshold: 3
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
        - name: data
          mountPath: /var/lib/vr
        - name: backups
          mountPath: /var/backups/vr
        - name: tmp
          mountPath: /tmp
      volumes:
      - name: tmp
        emptyDir: {}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 3Gi
  # Holds 25 files of a state at its quota.
  - metadata:
      name: backups
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 10Gi
