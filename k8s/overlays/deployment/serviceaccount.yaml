# Has no permissions, and its token is not mounted, unless a component or another overlay changes that.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
