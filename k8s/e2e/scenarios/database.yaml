# The database that the pods of the shop share.
apiVersion: v1
kind: Service
metadata:
  name: database
spec:
  clusterIP: None
  selector: {app: database}
  ports: [{port: 9092}]
---
apiVersion: v1
kind: Pod
metadata:
  name: database
  labels: {app: database}
spec:
  securityContext: {runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001}
  containers:
  - name: database
    image: E2E_H2_IMAGE
    args: [-tcp, -tcpAllowOthers, -ifNotExists]
    ports: [{containerPort: 9092}]
    startupProbe: {tcpSocket: {port: 9092}, periodSeconds: 1, failureThreshold: 120}
    livenessProbe: {tcpSocket: {port: 9092}}
    readinessProbe: {tcpSocket: {port: 9092}}
    resources: {limits: {memory: 1Gi}}
    securityContext: {readOnlyRootFilesystem: true}
