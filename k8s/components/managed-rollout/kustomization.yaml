# The primary replaces outdated pods one at a time, and replaces itself last. The StatefulSet's own rolling update would
# delete the next pod even while another pod that it has not updated yet is down.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- rbac.yaml
patches:
- path: statefulset.yaml
