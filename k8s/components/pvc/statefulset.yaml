apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vr
spec:
  persistentVolumeClaimRetentionPolicy:
    # With "Delete", scaling to zero would delete all data.
    whenScaled: Retain
    whenDeleted: Retain
  template:
    spec:
      containers:
      - name: vr
        env:
        - name: VR_STORAGE_MODE
          value: durable
        # Use a subdirectory, because some file systems create a directory of their own at the mount point.
        - name: VR_STORAGE_DIRECTORY
          value: /var/lib/vr/data
        - name: MANAGEMENT_METRICS_SYSTEM_DISKSPACE_PATHS
          value: /var/lib/vr
        volumeMounts:
        - name: data
          mountPath: /var/lib/vr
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
