# Lets the pods of the overlay "deployment" ask the API server which pods exist. That rules out a second group, and gives
# vr.on-state-loss=continue-with-proof its proof. The application needs the Fabric8 Kubernetes client.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- marker.yaml
- rbac.yaml
patches:
- path: deployment.yaml
