# Two full members and a witness, each in a zone of its own. The group survives the loss of any one zone. Its size is fixed.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: vr-witness
resources:
- ../../base
- witness.yaml
components:
- ../../components/managed-rollout
- ../../components/pvc
# - ../../components/tls
# - ../../components/monitoring
# - ../../components/restore
replicas:
- name: vr
  count: 2
images:
- name: sample-config-service
  newTag: 0.2.0-SNAPSHOT
patches:
- path: replicas.yaml
- path: zones.yaml
  target:
    kind: StatefulSet
# The rules in "zones.yaml" replace these.
- target:
    kind: StatefulSet
    name: vr
  patch: |-
    - op: remove
      path: /spec/template/spec/topologySpreadConstraints
# One budget covers all three pods.
- patch: |-
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: vr
    spec:
      maxUnavailable: null
      minAvailable: 2
