# The selector of the headless Service says which pods belong to the group.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
rules:
- apiGroups: [""]
  resources: [services]
  resourceNames: [vr-peers]
  verbs: [get]
- apiGroups: [""]
  resources: [pods]
  verbs: [list]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [vr-cluster]
  verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: vr
subjects:
- kind: ServiceAccount
  name: vr
