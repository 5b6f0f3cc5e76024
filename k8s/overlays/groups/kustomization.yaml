# Three groups that share the partitioned maps of one application. Group 0 is the group of the overlay "production", so this
# overlay can be applied on top of that one.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: vr
resources:
- group-0
- group-1
- group-2
components:
# - ../../components/tls
# - ../../components/monitoring
# - ../../components/restore
images:
# Name your own application here. The sample has no partitioned map, so it does not start in a further group.
- name: sample-config-service
  newName: your-application
  newTag: "1.0"
# The objects that all groups share select the pods by "part-of". Each group's own objects select them by "name".
patches:
- target:
    kind: Service
    name: vr
  patch: |-
    - {op: replace, path: /spec/selector, value: {app.kubernetes.io/part-of: vr}}
- target:
    kind: NetworkPolicy
  patch: |-
    - {op: replace, path: /spec/podSelector/matchLabels, value: {app.kubernetes.io/part-of: vr}}
- target:
    kind: NetworkPolicy
    name: vr
  patch: |-
    - {op: replace, path: /spec/ingress/0/from/0/podSelector/matchLabels, value: {app.kubernetes.io/part-of: vr}}
    - {op: replace, path: /spec/egress/0/to/0/podSelector/matchLabels, value: {app.kubernetes.io/part-of: vr}}
# The alerts treat each job as one group.
- target:
    kind: PodMonitor
  patch: |-
    - {op: replace, path: /spec/selector/matchLabels, value: {app.kubernetes.io/part-of: vr}}
    - {op: add, path: /spec/jobLabel, value: app.kubernetes.io/name}
transformers:
- cluster-scoped.yaml
