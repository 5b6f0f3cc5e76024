# Records outside the pods that the group was formed, so that pods that all restart without state do not bootstrap a new
# group. It deliberately has no data: the data that the founding members write must survive every later "kubectl apply".
apiVersion: v1
kind: ConfigMap
metadata:
  name: vr-cluster
  labels:
    app.kubernetes.io/name: vr
