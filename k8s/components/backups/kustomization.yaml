# Each pod keeps the backups of the last day on its volume, beside its data. That needs the component "pvc". A claim of their own
# is not possible, because a StatefulSet cannot gain one while its pods run.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- path: statefulset.yaml
