# DNS names that the pods use to reach each other. Pods that are not ready or are terminating must resolve too, because
# they still recover, vote and serve state transfers.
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
  ports:
  - name: http
    port: 8080
    targetPort: http
