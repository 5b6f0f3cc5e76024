# The nodes of the stand-in, for kind. See "On another cluster" in ../README.md.
apiVersion: kind.x-k8s.io/v1alpha4
kind: Cluster
name: vr
nodes:
- role: control-plane
- {role: worker, labels: {topology.kubernetes.io/zone: zone-a}}
- {role: worker, labels: {topology.kubernetes.io/zone: zone-b}}
- {role: worker, labels: {topology.kubernetes.io/zone: zone-c}}
- {role: worker, labels: {topology.kubernetes.io/zone: zone-a}}
