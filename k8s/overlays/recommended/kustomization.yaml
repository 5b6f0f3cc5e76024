# Your application in the recommended setup: three pods with a volume each, which find each other through DNS and take backups. The
# pods need no access to the API server.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: vr-recommended
resources:
- statefulset.yaml
- ../deployment
components:
# - ../../components/monitoring
images:
- name: application
  newName: your-application
  newTag: "1.0"
patches:
# Of the overlay "deployment", only the Services, the account, the budget and the network policy remain.
- patch: |-
    $patch: delete
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: vr
- patch: |-
    $patch: delete
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: vr
