# Pods are removed only after the group has shrunk. A user annotates the StatefulSet, and the primary reconfigures the
# group and then lowers "replicas". Any other attempt to lower it is refused.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- rbac.yaml
- admission-policy.yaml
configurations:
- namespace.yaml
