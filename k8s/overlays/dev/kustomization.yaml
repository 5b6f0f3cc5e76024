# For a single-machine cluster. It uses little memory and does not require several nodes.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: vr-dev
resources:
- ../../base
components:
- ../../components/managed-rollout
# - ../../components/monitoring
replicas:
- name: vr
  count: 3
images:
- name: sample-config-service
  newTag: 0.2.0-SNAPSHOT
patches:
- path: statefulset.yaml
- target:
    kind: StatefulSet
    name: vr
  patch: |-
    - op: remove
      path: /spec/template/spec/topologySpreadConstraints
