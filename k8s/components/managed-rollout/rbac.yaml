apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: vr-rollout
  labels:
    app.kubernetes.io/name: vr
rules:
# An eviction respects the PodDisruptionBudget. A deletion would not.
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: vr-rollout
  labels:
    app.kubernetes.io/name: vr
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: vr-rollout
subjects:
- kind: ServiceAccount
  name: vr
