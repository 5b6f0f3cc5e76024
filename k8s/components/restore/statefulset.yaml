apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vr
spec:
  template:
    spec:
      containers:
      - name: vr
        env:
        # The file disappears with its pod, so a later loss of the state cannot bring this backup back unnoticed.
        - name: VR_RESTORE_FROM
          value: /tmp/restore.vrbackup
