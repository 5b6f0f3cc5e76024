apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: vr-arbiter
  labels:
    app.kubernetes.io/name: vr
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [vr-arbiter]
  verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: vr-arbiter
  labels:
    app.kubernetes.io/name: vr
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: vr-arbiter
subjects:
- kind: ServiceAccount
  name: vr
