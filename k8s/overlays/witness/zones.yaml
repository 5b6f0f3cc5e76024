# Applies to both StatefulSets. A pod stays Pending rather than share a zone with another member.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vr
spec:
  template:
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: topology.kubernetes.io/zone
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: vr
        # The rule above does not hold on nodes without the label, which could take all three pods.
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: topology.kubernetes.io/zone
                operator: Exists
