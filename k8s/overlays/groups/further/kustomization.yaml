# What the groups from 1 on have in common: the objects of group 0 without the shared ones, and the addresses of group 0.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../group-0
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
            - name: VR_GROUPS_FIRST
              value: vr-0.vr-peers:8080,vr-1.vr-peers:8080,vr-2.vr-peers:8080
            # The backups of group 0 hold all groups.
            - name: VR_BACKUP_DIRECTORY
              $patch: delete
# These objects exist once, for all groups.
- patch: |-
    $patch: delete
    apiVersion: v1
    kind: Service
    metadata:
      name: vr
- patch: |-
    $patch: delete
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: vr
- patch: |-
    $patch: delete
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: vr-api-server
- patch: |-
    $patch: delete
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicy
    metadata:
      name: NAMESPACE
- patch: |-
    $patch: delete
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicyBinding
    metadata:
      name: NAMESPACE
