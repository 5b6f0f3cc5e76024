# The Service for callers.
apiVersion: v1
kind: Service
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
spec:
  selector:
    app.kubernetes.io/name: vr
  ports:
  - name: http
    port: 8080
    targetPort: http
---
# The name by which the pods find each other. It must resolve to all of them, including those that are starting or stopping.
apiVersion: v1
kind: Service
metadata:
  name: vr-peers
  labels:
    app.kubernetes.io/name: vr
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: vr
    # Not pods with vr.mode=client, such as a canary.
    app.kubernetes.io/component: replica
  ports:
  - name: peers
    port: 7640
    targetPort: peers
