# Group 0, and the objects that all groups share. The further groups inherit the components and patches that you add here.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../../../base
components:
- ../../../components/managed-rollout
- ../../../components/strict-scale
# If any one group loses its state, all must be restored, so do not run several groups without volumes.
- ../../../components/pvc
- ../../../components/backups
replicas:
- name: vr
  count: 3
