#!/usr/bin/env bash
# kube-controller-manager 1.34.3 with etcd 3.4.16 (both from conda-forge)
#
# "kubectl rollout pause" does not keep the old pods of a Deployment once all new pods exist, as they do at once with
# maxSurge 100%. While only some new pods are ready, the controller leaves the old ReplicaSet alone. When the last one
# becomes ready, it scales the old ReplicaSet to zero, although the Deployment is still paused.
# There is no kubelet here, so the script marks the pods as ready.
#
# Output seen:
#   2 of 3 new pods are ready: paused true, 3 old pods wanted
#   3 of 3 new pods are ready: paused true, 0 old pods wanted
set -euo pipefail
work=$(mktemp -d)
trap 'kill -KILL $(jobs -p) 2> /dev/null; wait 2> /dev/null; rm -rf "$work"' EXIT
cd "$work"
micromamba create --yes --quiet --override-channels --channel conda-forge --prefix "$work/tools" \
	kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd=3.4.16 > /dev/null
export PATH=$work/tools/bin:$PATH KUBECONFIG=$work/config KUBECACHEDIR=$work/cache no_proxy=127.0.0.1

await() {
	for attempt in {1..120}; do
		"$@" &> /dev/null && return
		sleep 1
	done
	echo "Timed out waiting for: $*" >&2
	return 1
}

openssl genrsa -out accounts.key 2048 2> /dev/null
echo "token,admin,admin,system:masters" > tokens.csv
etcd --data-dir=etcd --listen-client-urls=http://127.0.0.1:23790 --advertise-client-urls=http://127.0.0.1:23790 \
	--listen-peer-urls=http://127.0.0.1:23800 &> etcd.log &
kube-apiserver --etcd-servers=http://127.0.0.1:23790 --cert-dir=. --secure-port=26443 \
	--bind-address=127.0.0.1 --advertise-address=192.0.2.1 --service-cluster-ip-range=10.96.0.0/16 --token-auth-file=tokens.csv \
	--service-account-issuer=https://example.org --service-account-key-file=accounts.key \
	--service-account-signing-key-file=accounts.key --disable-admission-plugins=ServiceAccount &> apiserver.log &
{
	kubectl config set-cluster local --server=https://127.0.0.1:26443 --insecure-skip-tls-verify
	kubectl config set-credentials admin --token=token
	kubectl config set-context local --cluster=local --user=admin
	kubectl config use-context local
} > /dev/null
await kubectl get namespace default
kube-controller-manager --kubeconfig=config --controllers=deployment,replicaset --leader-elect=false --secure-port=0 &> controller.log &

pods() {
	kubectl get pods --selector="release=$1" --output=name
}

has_three_pods() {
	[[ $(pods "$1" | wc -l) == 3 ]]
}

has_available() {
	[[ $(kubectl get deployment shop --output=jsonpath='{.status.availableReplicas}') == "$1" ]]
}

mark_ready() {
	for pod in "$@"; do
		kubectl patch "$pod" --subresource=status --patch '{"status": {"conditions": [{"type": "Ready", "status": "True"}]}}' > /dev/null
	done
}

release() {
	kubectl apply --filename=- > /dev/null << MANIFEST
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 3
  strategy: {rollingUpdate: {maxSurge: 100%, maxUnavailable: 0}}
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop, release: $1}}
    spec: {containers: [{name: shop, image: shop}]}
MANIFEST
	await has_three_pods "$1"
}

report() {
	sleep 10
	echo "$1 of 3 new pods are ready: paused $(kubectl get deployment shop --output=jsonpath='{.spec.paused}')," \
		"$(kubectl get replicasets --selector=release=old --output=jsonpath='{.items[0].spec.replicas}') old pods wanted" | tee -a output
}

release old
mark_ready $(pods old)
await has_available 3
release new
kubectl rollout pause deployment shop > /dev/null
mark_ready $(pods new | head -2)
await has_available 5
report 2
mark_ready $(pods new | tail -1)
report 3

diff - output << 'EXPECTED'
2 of 3 new pods are ready: paused true, 3 old pods wanted
3 of 3 new pods are ready: paused true, 0 old pods wanted
EXPECTED
