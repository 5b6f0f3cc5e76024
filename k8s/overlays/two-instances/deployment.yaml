apiVersion: apps/v1
kind: Deployment
metadata:
  name: vr
spec:
  replicas: 2
  template:
    spec:
      automountServiceAccountToken: true
      topologySpreadConstraints:
      # While only one node is available, the second pod waits. Beside the first, it would stay there and protect nothing.
      - topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        minDomains: 2
      # Otherwise a rollout could leave both new pods in the zone that has no old pod.
      - topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        matchLabelKeys: [pod-template-hash]
      # There is only one copy of the state until the pod of a lost node is replaced, which by default takes five minutes.
      tolerations:
      - key: node.kubernetes.io/unreachable
        operator: Exists
        effect: NoExecute
        tolerationSeconds: 30
      - key: node.kubernetes.io/not-ready
        operator: Exists
        effect: NoExecute
        tolerationSeconds: 30
      containers:
      - name: vr
        env:
        - name: VR_DISCOVERY_ARBITER
          value: lease
        # Two pods form a group at once, and a pod that finds no other never forms an empty one.
        - name: VR_DISCOVERY_MININSTANCES
          value: "2"
