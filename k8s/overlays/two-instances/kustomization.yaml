# Experimental: the overlay "deployment" with two pods, and a Lease that lets one continue when the other is lost. The application
# needs the Fabric8 Kubernetes client. The disruption budget and the strategy stay: one pod may be evicted at a time, and a rollout
# stops an old pod only after a new one has caught up.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: vr-two-instances
resources:
- ../deployment
- lease.yaml
- rbac.yaml
components:
# - ../../components/deployment-api
# - ../../components/monitoring
patches:
- path: deployment.yaml
- path: no-autoscaler.yaml
images:
- name: your-application
  newName: your-application
  newTag: "1.0"
