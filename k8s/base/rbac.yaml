# The primary needs access to the desired size, the pods and the bootstrap marker. This role does not allow changes to the
# StatefulSet, because a pod could then change its own image.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
rules:
- apiGroups: [apps]
  resources: [statefulsets]
  resourceNames: [vr]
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
