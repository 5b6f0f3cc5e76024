apiVersion: apps/v1
kind: Deployment
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
spec:
  # The autoscaler owns "replicas".
  strategy:
    rollingUpdate:
      # A new pod has caught up before an old one stops, so there is always a standby to take its vote.
      # With a smaller surge, scaling during a stalled rollout replaces working pods with broken ones.
      maxSurge: 100%
      maxUnavailable: 0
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
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        # Ignore nodes that are down or drained. They have no pods, and would otherwise prevent two pods on another node.
        nodeTaintsPolicy: Honor
        # Spread the pods of each release by themselves, or a rollout could leave two members on one node.
        matchLabelKeys: [pod-template-hash]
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
        env:
        # The group needs no request thread, and is not behind the ingress.
        - name: VR_TRANSPORT_PORT
          value: "7640"
        - name: VR_DISCOVERY_DNS
          value: vr-peers
        - name: VR_STORAGE_MODE
          value: memory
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
        # For an application with a database: a pod stays ready without the group.
        - name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE
          value: readinessState
        - name: JAVA_TOOL_OPTIONS
          value: -Xmx704m -XX:+UseZGC -XX:ConcGCThreads=2 -XX:ParallelGCThreads=2 -XX:CICompilerCount=2
        - name: MALLOC_ARENA_MAX
          value: "2"
        startupProbe:
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 150
        livenessProbe:
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        readinessProbe:
          httpGet:
            path: /actuator/health/readiness
            port: http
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
        - name: tmp
          mountPath: /tmp
      volumes:
      - name: tmp
        emptyDir: {}
