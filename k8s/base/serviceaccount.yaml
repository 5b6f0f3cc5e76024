apiVersion: v1
kind: ServiceAccount
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
# The StatefulSet decides whether its pods mount the token.
automountServiceAccountToken: false
