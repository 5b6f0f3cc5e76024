# The programs that "run" installs into target/k8s-e2e/tools.
channels: [conda-forge, nodefaults]
dependencies:
# The scenarios
- kubernetes-client=1.34.3
# The libraries below do not install with 3.15
- python=3.14
- pytest=9
- requests=2
# The stand-in
- kubernetes-server=1.34.3
- etcd=3
- coredns=1
- python-kubernetes=35
- bubblewrap
- socat
