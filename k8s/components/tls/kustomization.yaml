# Encrypts the connections between replicas and the application port, using the certificate, key and CA from the Secret
# "vr-tls". The management port is not encrypted.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- path: statefulset.yaml
  # Includes the StatefulSet of a witness.
  target:
    kind: StatefulSet
