apiVersion: apps/v1
kind: Deployment
metadata:
  name: vr
spec:
  template:
    spec:
      automountServiceAccountToken: true
      containers:
      - name: vr
        env:
        - name: VR_KUBERNETES_BOOTSTRAPMARKER
          value: vr-cluster
