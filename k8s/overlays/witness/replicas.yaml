# The full members. Their label keeps the witness out of their StatefulSet, away from callers, and away from the API server.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vr
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: replica
  template:
    metadata:
      labels:
        app.kubernetes.io/component: replica
    spec:
      containers:
      - name: vr
        env:
        # The witness must be the last.
        - name: VR_MEMBERS
          value: vr-0.vr-peers:8080,vr-1.vr-peers:8080,vr-witness-0.vr-peers:8080
---
apiVersion: v1
kind: Service
metadata:
  name: vr
spec:
  selector:
    app.kubernetes.io/component: replica
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: vr-api-server
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: replica
