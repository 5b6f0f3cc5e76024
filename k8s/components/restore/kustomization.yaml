# Makes a new group wait for a backup file and start from it. Enable this component only for a restore. See "Restore a backup"
# in the runbook.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- path: statefulset.yaml
  # Includes the StatefulSet of a witness.
  target:
    kind: StatefulSet
