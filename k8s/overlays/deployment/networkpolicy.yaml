# Only the application's own pods reach the port of the group. Add the pods of any other client.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: vr
  policyTypes: [Ingress]
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: vr
    ports:
    - port: peers
      protocol: TCP
  # Any other port of the application, such as the Actuator's, must be listed too.
  - ports:
    - port: http
      protocol: TCP
