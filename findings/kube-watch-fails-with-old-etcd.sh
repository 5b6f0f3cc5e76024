#!/usr/bin/env bash
# kube-apiserver 1.34.3 with etcd 3.4.16: a watch without a resource version ends after three
# seconds with 504 "Too large resource version", although the client has named no version. The
# feature WatchList, which is on by default in 1.34, makes such a watch wait until the cache
# has reached the latest revision of etcd. For a resource that has not changed, the cache learns
# of that revision only through progress notifications, which the API server does not use with
# this etcd. It notes that at the level INFO, starts, and reports that it is ready. Lists and
# "kubectl get --watch" work, but the Python client's Watch().stream() raises an exception.
#
# Seen: "Too large resource version" by default, and no error with WatchList=false.
#
# Needs micromamba, openssl and curl, and the ports from PORT (23200) to PORT + 2.
set -euo pipefail

work=$(mktemp -d)
trap 'kill -KILL $(jobs -p) 2> /dev/null; wait 2> /dev/null; rm -rf "$work"' EXIT
cd "$work"
port=${PORT:-23200}

micromamba create --yes --quiet --override-channels --channel conda-forge --prefix "$work/tools" kubernetes-server=1.34.3 etcd=3.4.16
openssl genrsa -out accounts.key 2048 2> /dev/null
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" > tokens.csv
etcd=http://127.0.0.1:$((port + 1))
tools/bin/etcd --listen-client-urls "$etcd" --advertise-client-urls "$etcd" --listen-peer-urls "http://127.0.0.1:$((port + 2))" &> etcd.log &

get() {
	curl --silent --cacert apiserver.crt --header "Authorization: Bearer $token" "https://localhost:$port$1" "${@:2}"
}

for gate in "" WatchList=false; do
	tools/bin/kube-apiserver --feature-gates="$gate" --etcd-servers="$etcd" --cert-dir=. --bind-address=127.0.0.1 --secure-port="$port" \
		--advertise-address=192.0.2.1 --service-cluster-ip-range=10.96.0.0/16 --authorization-mode=RBAC --token-auth-file=tokens.csv \
		--service-account-issuer=test --service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key &> api.log &
	until get /readyz --fail > /dev/null; do
		kill -0 $!
		sleep 1
	done
	get /api/v1/namespaces --fail --header 'Content-Type: application/json' --data '{"metadata":{"generateName":"change-"}}' > /dev/null
	events=$(get '/api/v1/pods?watch=true&timeoutSeconds=10')
	echo "${gate:-default}: $(grep -o 'Too large resource version' <<< "$events" | head -n 1 | grep . || echo "no error$events")" >> output
	kill -KILL $!
	wait $! 2> /dev/null || true
done
cat output

diff output - <<'EXPECTED'
default: Too large resource version
WatchList=false: no error
EXPECTED
