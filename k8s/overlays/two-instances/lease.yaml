# Decides which pod continues. The pods write an annotation, which "kubectl apply" keeps because this file does not name it.
# Nobody holds or renews this Lease.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: vr-arbiter
  labels:
    app.kubernetes.io/name: vr
