# Records which group the pods have formed. It has no data, so that "kubectl apply" keeps what they write.
apiVersion: v1
kind: ConfigMap
metadata:
  name: vr-cluster
  labels:
    app.kubernetes.io/name: vr
