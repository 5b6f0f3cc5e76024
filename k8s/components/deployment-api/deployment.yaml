apiVersion: apps/v1
kind: Deployment
metadata:
  name: vr
spec:
  template:
    spec:
      serviceAccountName: vr
      automountServiceAccountToken: true
      containers:
      - name: vr
        env:
        - name: VR_KUBERNETES_BOOTSTRAPMARKER
          value: vr-cluster
