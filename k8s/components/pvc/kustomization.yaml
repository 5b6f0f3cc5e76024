# Stores the state on disk, so that it survives when all pods stop. Decide before the first start, because the volume
# claims of a StatefulSet cannot be changed.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- path: statefulset.yaml
