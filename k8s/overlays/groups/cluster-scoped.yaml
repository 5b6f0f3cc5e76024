# Kustomize treats admission policies as namespaced objects, so remove the namespace that it adds.
apiVersion: builtin
kind: PatchTransformer
metadata:
  name: cluster-scoped
target:
  group: admissionregistration.k8s.io
patch: |-
  - op: remove
    path: /metadata/namespace
