apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vr
spec:
  persistentVolumeClaimRetentionPolicy:
    # A pod that is removed and later added again is a new member, so it has no use for the old disk.
    whenScaled: Delete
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
