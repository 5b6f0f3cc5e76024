# One further group. To add another, copy this directory as "Add a group" in docs/operations/groups.md describes.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../further
nameSuffix: -g1
labels:
- includeSelectors: true
  pairs:
    app.kubernetes.io/name: vr-g1
replicas:
- name: vr
  count: 3
patches:
- patch: |-
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: vr
    spec:
      template:
        spec:
          containers:
          - name: vr
            env:
            # The variables of a patch move to the front, and VR_ADDRESS must follow this one.
            - name: POD_NAME
            - name: VR_ADDRESS
              value: $(POD_NAME).vr-peers-g1:8080
            - name: VR_GROUPS_NUMBER
              value: "1"
            - name: VR_MEMBERS
              value: vr-g1-0.vr-peers-g1:8080,vr-g1-1.vr-peers-g1:8080,vr-g1-2.vr-peers-g1:8080
            - name: VR_KUBERNETES_BOOTSTRAPMARKER
              value: vr-cluster-g1
