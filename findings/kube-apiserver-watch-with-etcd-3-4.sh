#!/usr/bin/env bash
# kube-apiserver 1.34.3 with etcd 3.4.16 (both from conda-forge)
#
# The API server starts, reports that it is ready, and accepts writes. But after a ConfigMap and then a Secret have been
# created, a plain watch of ConfigMaps, without a resource version, ends with an error instead of listing them. The same
# watch works once the feature gate WatchList, which is on by default, is turned off.
#
# Output seen:
#   WatchList=true: ERROR Timeout: Too large resource version
#   WatchList=false: ADDED
set -euo pipefail
work=$(mktemp -d)
trap 'kill $(jobs -p) 2> /dev/null; wait; rm -rf "$work"' EXIT
cd "$work"
micromamba create --yes --quiet --override-channels --channel conda-forge --prefix "$work/tools" kubernetes-server=1.34.3 etcd=3.4.16 > /dev/null
PATH=$work/tools/bin:$PATH

openssl genrsa -out accounts.key 2048 2> /dev/null
echo "token,admin,admin,system:masters" > tokens.csv
etcd --data-dir=etcd --listen-client-urls=http://127.0.0.1:23790 --advertise-client-urls=http://127.0.0.1:23790 \
	--listen-peer-urls=http://127.0.0.1:23800 &> etcd.log &

api() {
	curl --silent --insecure --fail --header "Authorization: Bearer token" "https://127.0.0.1:26443$1" "${@:2}"
}

create() {
	api "/api/v1/namespaces/default/$1" --header "Content-Type: application/json" --data '{"metadata": {"generateName": "example-"}}' > /dev/null
}

for gate in true false; do
	kube-apiserver --feature-gates=WatchList=$gate --etcd-servers=http://127.0.0.1:23790 --cert-dir=. --secure-port=26443 \
		--bind-address=127.0.0.1 --advertise-address=192.0.2.1 --service-cluster-ip-range=10.96.0.0/16 --token-auth-file=tokens.csv \
		--service-account-issuer=https://example.org --service-account-key-file=accounts.key \
		--service-account-signing-key-file=accounts.key &> apiserver.log &
	for attempt in {1..120}; do
		api /readyz > /dev/null && api /api/v1/namespaces/default > /dev/null && break
		sleep 1
	done
	create configmaps
	create secrets
	api "/api/v1/namespaces/default/configmaps?watch=true&timeoutSeconds=6" > events
	echo "WatchList=$gate:" $(head -1 events | grep -o -e ADDED -e ERROR -e "Timeout: Too large resource version" | head -2) | tee -a output
	kill -KILL $!
	wait $! 2> /dev/null || true
done

diff - output << 'EXPECTED'
WatchList=true: ERROR Timeout: Too large resource version
WatchList=false: ADDED
EXPECTED
