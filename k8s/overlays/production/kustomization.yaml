apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: vr
resources:
- ../../base
components:
- ../../components/managed-rollout
- ../../components/strict-scale
# Without this component, the state is in memory only. It then survives one failure at a time, but not a power outage.
- ../../components/pvc
- ../../components/backups
# - ../../components/tls
# - ../../components/monitoring
# - ../../components/restore
replicas:
# Set the size only here. If you scale by hand, update this number too, or the next "apply" reverts the change.
- name: vr
  count: 3
images:
- name: sample-config-service
  newTag: 0.2.0-SNAPSHOT
transformers:
- cluster-scoped.yaml
