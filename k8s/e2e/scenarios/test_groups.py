"""The scenarios with several groups. They run the bank, because the sample has no partitioned map."""

import math
import os
import time

import pytest

from bank import ACCOUNTS, Bank
from cluster import eventually, kubectl

IMAGE_VARIABLES = ("E2E_EARLIER_BANK_IMAGE", "E2E_BANK_IMAGE", "E2E_NEXT_BANK_IMAGE")
EARLIER_IMAGE, IMAGE, NEXT_IMAGE = map(os.environ.get, IMAGE_VARIABLES)
SETS = ("vr", "vr-g1", "vr-g2")

pytestmark = pytest.mark.skipif(not (EARLIER_IMAGE and IMAGE and NEXT_IMAGE), reason=f"One of {IMAGE_VARIABLES} is not set")


def pods_of(*sets):
    return [f"{name}-{ordinal}" for name in sets for ordinal in range(3)]


def test_groups_grow_roll_drain(boot):
    bank = boot("production", Bank, EARLIER_IMAGE)

    steps = bank.section("Rolling upgrade")
    bank.set_image(IMAGE)
    steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
    steps.run("rolled 15m")
    steps.run("vr 0 vr/upgrade -X POST", {"vr 0": bank.primary().replace("-", " ")})
    eventually(lambda: "upgrade" not in bank.report(), "the upgrade is complete")
    eventually(lambda: bank.load.accounts_written() == set(ACCOUNTS), "all accounts have bookings")

    uids = bank.uids()
    bank.switch_to("groups", IMAGE)
    steps = bank.section("Add a group")
    steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
    for name in SETS[1:]:
        steps.run("rolled 5m vr-g1", {"vr-g1": name})
    ids = bank.await_groups(3)
    assert uids.items() <= bank.uids().items()
    scaling = bank.section("Scale 5 to 3")
    assert "not an odd number" in scaling.run("kubectl -n $NS scale statefulset vr --replicas=3", {"vr --replicas=3": "vr-g1 --replicas=2"}, fails=True)
    bank.load.await_writes()

    steps = bank.section("Roll all groups")
    bank.set_image(NEXT_IMAGE)
    steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
    steps.run("for set in vr vr-g1 vr-g2; do rolled 15m $set; done")
    assert bank.images() == dict.fromkeys(pods_of(*SETS), NEXT_IMAGE)
    assert bank.await_groups(3) == ids
    bank.load.await_writes()

    steps = bank.section("Drain a group")
    assert "is draining" in steps.run("vr 0 vr/groups/2 -X DELETE")
    assert bank.await_groups(2) == ids[:2]
    bank.edit_overlay("- group-2\n", "")
    steps.run_block()
    bank.await_pods(*pods_of(*SETS[:2]))
    eventually(lambda: "g2" not in kubectl("-n", bank.namespace, "get", "pvc,configmaps", "--output=name"), "group 2 has left nothing")
    bank.verify()


def test_groups_restore(boot):
    bank = boot("groups", Bank, IMAGE)
    old_ids = bank.await_groups(3)
    bank.load.await_writes()

    steps = bank.section("Back up and restore all groups")
    requested = time.monotonic()
    steps.run("vr 0 vr/backup -X POST -f -o all.vrbackup")
    bank.edit_overlay("# (- ../../components/restore)", r"\1")
    bank.rename_storage_directory()
    steps.run_block()
    bank.load.forget_after(requested)
    eventually(lambda: all("The file does not exist" in bank.report(pod).get("condition", {}).get("message", "")
                           for pod in pods_of(*SETS)), "all members wait for the file")
    steps.run("for pod in $(pods -l app.kubernetes.io/part-of=vr --no-headers | cut -d' ' -f1); do"
              " files $pod 'cat > tmp/restore.vrbackup' < all.vrbackup; done")
    ids = bank.await_groups(3)
    assert set(ids).isdisjoint(old_ids)
    bank.id = ids[0]
    bank.verify(max_pause_seconds=math.inf)
