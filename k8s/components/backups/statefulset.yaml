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
        - name: VR_BACKUP_DIRECTORY
          value: /var/lib/vr/backups
        # A full volume would stop the replica. At the quota, seven files take 2 GB of the 10 GB.
        - name: VR_BACKUP_INTERVAL
          value: 4h
        - name: VR_BACKUP_RETAIN
          value: "6"
