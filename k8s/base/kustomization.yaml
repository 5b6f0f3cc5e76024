apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- serviceaccount.yaml
- rbac.yaml
- bootstrap-configmap.yaml
- service-headless.yaml
- service.yaml
- statefulset.yaml
- pdb.yaml
- networkpolicy.yaml
configurations:
- names.yaml
