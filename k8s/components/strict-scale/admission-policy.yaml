# "namespace.yaml" replaces NAMESPACE with the namespace of the overlay.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: NAMESPACE
  labels:
    app.kubernetes.io/name: vr
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [apps]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [statefulsets, statefulsets/scale]
      scope: Namespaced
  # A namePrefix changes the name, but not the selector. A Scale object has no labels, and has its selector as text.
  matchConditions:
  - name: group
    expression: >-
      request.name.matches('^vr(-g[0-9]+)?$')
      || (has(oldObject.spec.selector)
      ? oldObject.spec.selector.?matchLabels[?'app.kubernetes.io/name'].orValue('').matches('^vr(-g[0-9]+)?$')
      : oldObject.status.?selector.orValue('').matches('(^|,)app.kubernetes.io/name=vr(-g[0-9]+)?(,|$)'))
  variables:
  # A Scale object omits this field when there are zero replicas.
  - name: before
    expression: "has(oldObject.spec.replicas) ? oldObject.spec.replicas : 0"
  - name: after
    expression: "has(object.spec.replicas) ? object.spec.replicas : 0"
  validations:
  - expression: "variables.after == variables.before || (variables.after >= 3 && variables.after % 2 == 1)"
    messageExpression: "'replicas ' + string(variables.after) + ' is not an odd number of at least 3'"
    reason: Invalid
  - expression: "variables.after - variables.before <= 2 && variables.before - variables.after <= 2"
    messageExpression: >-
      'replicas may change by 2 at a time, not from ' + string(variables.before) + ' to ' + string(variables.after)
    reason: Invalid
  # The StatefulSet of each group has the name of its ServiceAccount.
  - expression: >-
      variables.after >= variables.before
      || request.userInfo.username == 'system:serviceaccount:' + request.namespace + ':' + request.name
    messageExpression: >-
      'the group has to shrink before its pods do: kubectl annotate statefulset ' + request.name + ' --overwrite
      viewstamped.dev/target-replicas=' + string(variables.after)
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: NAMESPACE
  labels:
    app.kubernetes.io/name: vr
spec:
  policyName: NAMESPACE
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: NAMESPACE
