# Lets a namePrefix or nameSuffix reach the places that kustomize does not know.
nameReference:
- kind: ConfigMap
  fieldSpecs:
  - kind: StatefulSet
    path: spec/template/spec/containers/env/value
- kind: StatefulSet
  fieldSpecs:
  - kind: Role
    path: rules/resourceNames
