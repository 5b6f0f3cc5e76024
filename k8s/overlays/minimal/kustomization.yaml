# The pods have no access to the API server, so you do by hand what the primary does in the other overlays. Change the size
# through the actuator endpoint, and never start a rolling update while a pod is not ready.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: vr-minimal
resources:
- ../../base
components:
# - ../../components/monitoring
replicas:
- name: vr
  count: 3
images:
- name: sample-config-service
  newTag: 0.2.0-SNAPSHOT
patches:
- path: statefulset.yaml
- patch: |-
    $patch: delete
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: vr
- patch: |-
    $patch: delete
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: vr
- patch: |-
    $patch: delete
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: vr-cluster
- patch: |-
    $patch: delete
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: vr-api-server
