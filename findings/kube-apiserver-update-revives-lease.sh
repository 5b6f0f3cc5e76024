#!/usr/bin/env bash
# kube-apiserver 1.34.3 with etcd 3.4.16 (both from conda-forge)
#
# An update with a resource version is not a compare-and-set for a Lease. If the Lease has been deleted since it was read, the
# update creates it again. It fails only if it also has the UID. The same update of a ConfigMap fails without the UID.
# The caller here is an administrator, who may also create Leases.
#
# Output seen:
#   ConfigMap without uid: update 404, get 404
#   Lease without uid: update 201, get 200
#   Lease with uid: update 409, get 404
set -euo pipefail
work=$(mktemp -d)
trap 'kill -KILL $(jobs -p) 2> /dev/null; wait 2> /dev/null; rm -rf "$work"' EXIT
cd "$work"
micromamba create --yes --quiet --override-channels --channel conda-forge --prefix "$work/tools" kubernetes-server=1.34.3 etcd=3.4.16 > /dev/null
PATH=$work/tools/bin:$PATH

openssl genrsa -out accounts.key 2048 2> /dev/null
echo "token,admin,admin,system:masters" > tokens.csv
etcd --data-dir=etcd --listen-client-urls=http://127.0.0.1:23790 --advertise-client-urls=http://127.0.0.1:23790 \
	--listen-peer-urls=http://127.0.0.1:23800 &> etcd.log &
kube-apiserver --etcd-servers=http://127.0.0.1:23790 --cert-dir=. --secure-port=26443 \
	--bind-address=127.0.0.1 --advertise-address=192.0.2.1 --service-cluster-ip-range=10.96.0.0/16 --token-auth-file=tokens.csv \
	--service-account-issuer=https://example.org --service-account-key-file=accounts.key \
	--service-account-signing-key-file=accounts.key &> apiserver.log &

# Prints the status, and leaves the response in the file "body"
api() {
	curl --silent --insecure --noproxy '*' --header "Authorization: Bearer token" --header "Content-Type: application/json" \
		--output body --write-out '%{http_code}' --request "$1" "https://127.0.0.1:26443$2" "${@:3}"
}

field() {
	grep -o "\"$1\": *\"[^\"]*\"" body
}

# Arguments: a label, the path of the collection, and whether the update has the UID
update_after_deletion() {
	api POST "$2" --data '{"metadata": {"generateName": "example-"}}' > /dev/null
	local path=$2/$(field name | cut -d'"' -f4) metadata="$(field name), $(field resourceVersion)"
	if $3; then
		metadata+=", $(field uid)"
	fi
	api DELETE "$path" > /dev/null
	echo "$1: update $(api PUT "$path" --data "{\"metadata\": {$metadata}}"), get $(api GET "$path")" | tee -a output
}

for attempt in {1..120}; do
	[[ $(api GET /readyz) == 200 && $(api GET /api/v1/namespaces/default) == 200 ]] && break
	sleep 1
done
leases=/apis/coordination.k8s.io/v1/namespaces/default/leases
update_after_deletion "ConfigMap without uid" /api/v1/namespaces/default/configmaps false
update_after_deletion "Lease without uid" $leases false
update_after_deletion "Lease with uid" $leases true

diff - output << 'EXPECTED'
ConfigMap without uid: update 404, get 404
Lease without uid: update 201, get 200
Lease with uid: update 409, get 404
EXPECTED
