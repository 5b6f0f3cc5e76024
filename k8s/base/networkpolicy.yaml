# Peers and callers share one port, and peers authenticate each other with the shared secret. Probes come from the node,
# and most network plugins allow that traffic regardless of this policy.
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
  policyTypes: [Ingress, Egress]
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: vr
    # Callers: all pods in namespaces with this label.
    - namespaceSelector:
        matchLabels:
          viewstamped.dev/caller: "true"
    ports:
    - port: http
      protocol: TCP
  egress:
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: vr
    ports:
    - port: http
      protocol: TCP
  # DNS, which may run on the node.
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
---
# The API server cannot be selected by a label.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: vr-api-server
  labels:
    app.kubernetes.io/name: vr
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: vr
  policyTypes: [Egress]
  egress:
  - ports:
    - port: 443
      protocol: TCP
    - port: 6443
      protocol: TCP
