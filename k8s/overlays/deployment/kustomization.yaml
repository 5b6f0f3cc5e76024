# Your application as a Deployment whose group manages its own members. The state is in memory, and the pods need no access to the
# API server. This overlay does not build on the base, which is a StatefulSet.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: vr-deployment
resources:
- deployment.yaml
- serviceaccount.yaml
- services.yaml
- networkpolicy.yaml
- hpa.yaml
- pdb.yaml
components:
# - ../../components/deployment-api
# - ../../components/monitoring
images:
- name: application
  newName: your-application
  newTag: "1.0"
