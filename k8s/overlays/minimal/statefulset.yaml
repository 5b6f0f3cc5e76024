apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vr
spec:
  minReadySeconds: 30
  template:
    spec:
      automountServiceAccountToken: false
      containers:
      - name: vr
        env:
        - name: VR_KUBERNETES_ENABLED
          value: "false"
