"""The scenarios. Each follows the runbook with a group of its own, under a load that verify() checks at the end."""

import math
import re

import requests

from cluster import PortForward, eventually, is_ready, kubectl
from group import Group

THREE = ("vr-0", "vr-1", "vr-2")
FIVE = (*THREE, "vr-3", "vr-4")
WITNESS = "vr-witness-0"


def test_first_boot(boot):
    group = boot("production")
    steps = group.section("First boot")
    assert len(set(group.nodes().values())) == 3
    assert "yes" in steps.run("kubectl auth can-i update configmap/vr-cluster -n $NS --as system:serviceaccount:$NS:vr")
    with PortForward(group.namespace, "vr-1") as forward:
        assert requests.get(f"{forward.url}/api/v1/configs/e2e/default", timeout=60).status_code == 401

    # Applying the overlay again changes neither the marker nor the pods
    uids = group.uids()
    steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
    group.verify()
    assert group.marker() == {"state": "FORMED", "groupId": group.id}
    assert group.uids() == uids


def test_rolling_upgrade(boot, cluster):
    group = boot("production")
    steps = group.section("Rolling upgrade")

    # An image that does not start takes down one pod, and the old tag brings it back
    uids = group.uids()
    group.set_image(cluster.image + "-missing")
    steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
    eventually(lambda: cluster.image + "-missing" in group.images().values(), "a pod has the faulty image")
    eventually(lambda: "member-not-normal" in steps.run("reasons", fails=None), "the rollout pauses")
    group.load.await_writes()
    group.set_image(cluster.image)
    steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
    steps.run("rolled 15m")
    assert len(uids.items() - group.uids().items()) == 1

    primary = group.primary()
    group.set_image(cluster.next_image)
    assert "statefulset.apps/vr configured" in steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
    steps.run("rolled 15m")
    assert group.images() == dict.fromkeys(THREE, cluster.next_image)
    assert max(group.pods().values(), key=lambda pod: pod["metadata"]["creationTimestamp"])["metadata"]["name"] == primary
    assert "upgrade" not in steps.json("vr 0 vr")
    group.verify()


def test_scale_3_5_3(boot):
    group = boot("production")
    scale_to_five(group)
    claims = group.claims()

    steps = group.section("Scale 5 to 3")
    assert "has to shrink before its pods do" in steps.run("kubectl -n $NS scale statefulset vr --replicas=3", fails=True)
    steps.run("kubectl -n $NS annotate statefulset vr --overwrite viewstamped.dev/target-replicas=3")
    await_reconfiguration(steps, epoch=2, pods=THREE)
    group.await_pods(*THREE)
    steps.run("kubectl -n $NS annotate statefulset vr viewstamped.dev/target-replicas-")
    group.load.await_writes()

    scale_to_five(group, epoch=3)
    assert group.claims() == claims
    group.verify()


def test_scale_to_zero(boot):
    group = boot("witness")
    steps = group.section("Full restart")
    claims = group.claims()
    steps.run("kubectl -n $NS scale statefulset vr --replicas=0", {"vr --": "vr vr-witness --"})
    group.await_pods()
    steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
    group.await_pods("vr-0", "vr-1", WITNESS)
    assert group.claims() == claims
    group.verify(max_pause_seconds=math.inf)


class Prefixed(Group):

    def boot(self):
        members = ",".join(f"shop-{pod}.shop-vr-peers:8080" for pod in THREE)
        self.edit_overlay("value: vr-0.*", f"value: {members}", "../../base/statefulset.yaml")
        self.edit_overlay(r"\.vr-peers:8080", ".shop-vr-peers:8080", "../../base/statefulset.yaml")
        self.edit_overlay("resources:", "namePrefix: shop-\nresources:")
        steps = self.section("First boot")
        steps.run("kubectl create namespace $NS")
        self.created = True
        self.section("Secrets").run_block()
        steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
        self.await_pods(*(f"shop-{pod}" for pod in THREE))


def test_name_prefix(boot):
    group = boot("production", Prefixed)
    assert "FORMED" in kubectl("-n", group.namespace, "get", "configmap", "shop-vr-cluster", "--output=jsonpath={.data}")
    steps = group.section("Full restart")
    for change in ("scale statefulset shop-vr --replicas=0", "patch statefulset shop-vr -p '{\"spec\":{\"replicas\":0}}'"):
        assert "denied" in steps.run("kubectl -n $NS scale statefulset vr --replicas=0", {"scale statefulset vr --replicas=0": change}, fails=True)


def test_scale_in_memory(boot):
    """Without "strict-scale", the pods are already stopping when the group removes them."""
    group = boot("dev")
    scale_to_five(group)

    steps = group.section("Scale 5 to 3")
    steps.run("kubectl -n $NS scale statefulset vr --replicas=3")
    await_reconfiguration(steps, epoch=2, pods=THREE)
    group.await_pods(*THREE)
    group.verify()


def scale_to_five(group, epoch=1):
    steps = group.section("Scale 3 to 5")
    steps.run("kubectl -n $NS scale statefulset vr --replicas=5")
    group.await_pods(*FIVE)
    await_reconfiguration(steps, epoch, pods=FIVE)
    group.load.await_writes()


def await_reconfiguration(steps, epoch, pods):
    def complete():
        change = steps.json("vr 0 vr/reconfiguration")
        return change if (change.get("epoch"), change.get("state")) == (epoch, "complete") else None

    members = eventually(complete, f"epoch {epoch} is complete")["members"]
    # New pods get their member IDs in the order in which they join
    assert sorted(member["address"] for member in members if member["state"] == "member") == [f"{pod}.vr-peers:8080" for pod in pods]


def test_dead_node(boot, cluster):
    group = boot("production")
    steps = group.section("Replace a dead node")
    pod = group.primary()
    node, uid = group.nodes()[pod], group.uids()[pod]
    cluster.power_off([node])
    group.load.await_writes()

    cluster.await_not_ready()
    assert "NotReady" in steps.run("kubectl get nodes")
    steps.run("kubectl delete node <node>", {"<node>": node})
    replace_volume(group, pod, uid)
    assert steps.json("vr 1 vr/status", {"vr 1": pod.replace("-", " ")})["status"] == "normal"
    assert group.nodes()[pod] != node
    assert group.await_members(3)["epoch"] == 0
    group.verify()


def replace_volume(group, pod, old_uid):
    steps = group.section("Replace a dead node")
    eventually(lambda: group.uids().get(pod, old_uid) != old_uid, f"{pod} is recreated")
    steps.run("kubectl -n $NS delete pvc data-vr-1 --wait=false; kubectl -n $NS delete pod vr-1", {"vr-1": pod})
    group.await_pods(*THREE)


def test_second_namespace(boot):
    first, second = boot("production"), boot("production")
    assert first.id != second.id

    def refuses_to_shrink(group):
        return "denied" in group.section("Scale 5 to 3").run("kubectl -n $NS scale statefulset vr --replicas=3", {"=3": "=1"}, fails=True)

    assert refuses_to_shrink(first) and refuses_to_shrink(second)
    second.verify()
    # The second group takes none of the first group's objects with it
    second.delete()
    first.verify()
    assert refuses_to_shrink(first)


def test_lost_majority(boot, cluster):
    group = boot("production")
    steps = group.section("Lost majority")
    lost = {pod: node for pod, node in group.nodes().items() if pod != "vr-0"}
    cluster.power_off(list(lost.values()))
    eventually(lambda: steps.json("vr 0 vr").get("condition", {}).get("code") == "no-quorum", "vr-0 has no quorum")
    log_end = steps.json("vr 0 vr")["opNumber"]
    last_revision = max(write.revision for write in group.load.writes)
    group.load.forget_after(log_end)
    kept = len(group.load.writes)

    answer = steps.json("""vr 0 vr/recovery -H 'Content-Type: application/json' -d '{"gone":[1,2]}'""")
    assert (answer["predecessor"], answer["lastOpNumber"]) == (group.id, log_end)
    group.id = answer["groupId"]
    group.load.await_writes()

    for pod, node in lost.items():
        steps.run("kubectl delete node <node>; kubectl -n $NS delete pvc data-vr-1 --wait=false; kubectl -n $NS delete pod vr-1 --force",
                  {"<node>": node, "vr-1": pod})
    group.await_pods(*THREE)
    assert group.await_members(3)["recovery"]["absent"] == []
    assert group.marker()["groupId"] == group.id

    cluster.power_on()
    spread_over_nodes(group)
    group.verify(max_pause_seconds=math.inf)
    assert min(write.revision for write in group.load.writes[kept:]) > last_revision


def spread_over_nodes(group):
    """A pod whose volume is on the node of another pod cannot restart there while a node is free."""
    steps = group.section("Replace a dead node")
    for pod in reversed(THREE):
        nodes, uid = group.nodes(), group.uids()[pod]
        if list(nodes.values()).count(nodes[pod]) > 1:
            eventually(lambda: "Success" in steps.run("evict vr-1", {"vr-1": pod}, fails=None), f"{pod} is evicted")
            replace_volume(group, pod, uid)
    assert len(set(group.nodes().values())) == 3


def test_restore(boot):
    group = boot("production")
    steps = group.section("Restore a backup")
    commit_number = group.report()["commitNumber"]
    backups = group.section("Backups")
    backups.run("vr 0 vr/backup -X POST -f -o group.vrbackup")
    [scheduled] = eventually(lambda: re.findall(r"\S+\.vrbackup", backups.run("files vr-0 'ls var/lib/vr/backups'", fails=None)), "vr-0 has a backup")
    group.rename_storage_directory()
    group.edit_overlay("# (- ../../components/restore)", r"\1")
    assert "VR_RESTORE_FROM" in steps.run("kubectl kustomize k8s/overlays/$OVERLAY")
    steps.run("kubectl -n $NS delete statefulset -l app.kubernetes.io/name=vr")
    steps.run("kubectl -n $NS wait pod -l app.kubernetes.io/name=vr --for=delete --timeout=5m")
    last_revision = max(write.revision for write in group.load.writes)
    group.load.forget_after(commit_number)
    restored = len(group.load.writes)

    steps.run("kubectl -n $NS delete configmap vr-cluster")
    steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
    eventually(lambda: group.report().get("condition", {}).get("message", "").count("The file does not exist") == 3,
               "all members wait for the file")
    assert not any(map(is_ready, group.pods().values()))
    steps.run("for pod in $(names); do files $pod 'cat > tmp/restore.vrbackup' < group.vrbackup; done")
    group.await_pods(*THREE)
    old_id, group.id = group.id, group.await_members(3)["groupId"]
    assert group.id != old_id
    assert group.marker()["groupId"] == group.id
    assert "restoredFrom" in steps.json("vr 0 vr/backups")

    group.edit_overlay("- ../../components/restore", "")
    steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
    steps.run("rolled 15m")
    steps.run("for pod in $(names); do files $pod 'rm -r var/lib/vr/data'; done")
    backups.run("files vr-0 'cat var/lib/vr/backups/<file>' > group.vrbackup", {"<file>": scheduled})
    assert (group.directory / "group.vrbackup").stat().st_size > 0
    group.verify(max_pause_seconds=math.inf)
    assert min(write.revision for write in group.load.writes[restored:]) > last_revision


def test_witness_zone_loss(boot, cluster):
    group = boot("witness")
    steps = group.section("Lose a zone")
    zones = cluster.zones()
    placement = {pod: zones[node] for pod, node in group.nodes().items()}
    assert len(set(placement.values())) == 3

    # Whichever full member is the primary, it is lost once
    primary = group.primary()
    for pod in sorted(placement, key=lambda pod: (pod == WITNESS, pod != primary)):
        group.await_pods("vr-0", "vr-1", WITNESS)
        survivor = "vr-1" if pod == "vr-0" else "vr-0"
        cluster.power_off([node for node, zone in zones.items() if zone == placement[pod]])
        group.load.await_writes()
        report = group.await_members(2, survivor)
        assert not report["primary"]["address"].startswith(WITNESS)

        cluster.await_not_ready()
        eventually(lambda: not is_ready(group.pods()[pod]), f"{pod} is not ready")
        eventually(lambda: kubectl("-n", group.namespace, "get", "pdb", "vr", "--output=jsonpath={.status.currentHealthy}") == "2",
                   "the disruption budget is used up")
        assert "Cannot evict pod" in steps.run("evict vr-0", {"vr-0": survivor}, fails=True)

        cluster.power_on()
        group.await_members(3, survivor)
    group.await_pods("vr-0", "vr-1", WITNESS)
    group.verify()


def test_witness_upgrade(boot, cluster):
    group = boot("witness")
    steps = group.section("Two zones and a witness")
    steps.run("rolled 5m vr-witness")
    assert steps.json("vr witness-0 vr/status")["role"] == "witness"
    assert sorted(group.load.endpoints.values()) == ["vr-0", "vr-1"]
    assert "rests, because the size is fixed" in steps.run("reasons")

    group.set_image(cluster.next_image)
    group.section("Rolling upgrade").run("kubectl apply -k k8s/overlays/$OVERLAY")
    group.section("Rolling upgrade").run("rolled 15m")
    assert group.images() == {"vr-0": cluster.next_image, "vr-1": cluster.next_image, WITNESS: cluster.image}
    steps.run("evict vr-witness-0 && rolled 5m vr-witness")
    assert group.images()[WITNESS] == cluster.next_image
    assert group.await_members(3)["epoch"] == 0
    group.verify()
