# Admission policies are cluster-scoped. Each group's policy is named after the group's namespace, so that one group cannot
# change or remove another group's policy. Without the leading slash, kustomize would not change the names.
namespace:
- kind: ValidatingAdmissionPolicy
  path: /metadata/name
- kind: ValidatingAdmissionPolicyBinding
  path: /metadata/name
- kind: ValidatingAdmissionPolicyBinding
  path: spec/policyName
- kind: ValidatingAdmissionPolicyBinding
  path: spec/matchResources/namespaceSelector/matchLabels/kubernetes.io\/metadata.name
