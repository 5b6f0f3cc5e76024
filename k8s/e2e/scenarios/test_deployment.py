"""An application with a database, as a Deployment whose group manages its own members."""

import datetime
import functools
import json
import os
import re
import subprocess
import time

import pytest

from cluster import PortForward, eventually, kubectl
from runbook import blocks_of
from shop import DurableShop, Shop

pytestmark = pytest.mark.skipif("E2E_SHOP_IMAGE" not in os.environ, reason="E2E_SHOP_IMAGE is not set")


def open_shop(boot, **settings):
    shop = boot("deployment", functools.partial(Shop, **settings), os.environ["E2E_SHOP_IMAGE"])
    shop.open()
    return shop


def test_deployment_without_operator(boot):
    """The pods have the Kubernetes client, but no access to the API server."""
    shop = boot("deployment", functools.partial(Shop, VR_BOOTSTRAPDATE=str(datetime.date.today())), os.environ["E2E_EARLIER_SHOP_IMAGE"])
    shop.set_image(os.environ["E2E_SHOP_IMAGE"])
    shop.steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
    shop.open()

    with shop.step("Second rollout"):
        kubectl("-n", shop.namespace, "set", "env", "deployment/vr", "VR_BOOTSTRAPDATE-")
    with shop.step("Third rollout"):
        shop.steps.run("kubectl -n $NS rollout restart deployment vr")

    with shop.step("Scaling to 8", pods=8):
        shop.scale(8)

    with shop.step("Killed member", pods=8):
        primary, backup, _ = shop.members()
        start = time.monotonic()
        shop.kill(backup)
        eventually(lambda: None not in shop.members(primary), "a standby has become a member")
        print(f"\nThe place of the killed member was filled within {time.monotonic() - start:.1f} s.", end=" ")

    for count in (3, 1, 3):
        with shop.step(f"Scaling to {count}", pods=count):
            shop.scale(count)

    with shop.step("Killed primary during a rollout"):
        old = set(shop.pods())
        shop.steps.run("kubectl -n $NS rollout restart deployment vr")
        eventually(lambda: set(shop.load.endpoints.values()) - old, "the first new pod is ready")
        shop.kill(shop.members()[0])

    shop.verify()


def test_deployment_undoes_a_broken_release(boot):
    """The release hangs before it is ready, and its handler throws. The autoscaler acts meanwhile."""
    shop = open_shop(boot)
    with shop.step("Broken release"):
        kubectl("-n", shop.namespace, "set", "env", "deployment/vr", "SHOP_BROKEN=true", "VR_APPLICATION_RELEASE=99.0")
        eventually(lambda: len(shop.report().get("standbys", [])) == 3, "three broken pods have joined")
        for count in (4, 3):
            shop.scale(count)
            eventually(lambda: len(shop.pods()) == 2 * count, f"there are {count} pods of each release")
        working = eventually(lambda: len(ready := set(shop.load.endpoints.values())) == 3 and ready, "three pods work")
        shop.load.await_writes()
        eventually(lambda: set(shop.members()) == working, "the working pods have the votes")
        kubectl("-n", shop.namespace, "rollout", "undo", "deployment/vr")
    assert (set(shop.pods()), shop.load.unacknowledged) == (working, 0)
    shop.verify()


def patch_deployment(shop, **spec):
    kubectl("-n", shop.namespace, "patch", "deployment/vr", "--patch", json.dumps({"spec": spec}))


def test_deployment_survives_all_allowed_evictions(boot):
    shop = open_shop(boot)
    with shop.step("Evictions"):
        eventually(shop.allowed_evictions, "the budget allows an eviction")
        assert len(shop.evict(shop.members())) == 1

    with shop.step("Evictions during a rollout"):
        old = shop.members()
        # The delay keeps the old pods, which the controller deletes even in a paused rollout once all new ones are available
        patch_deployment(shop, minReadySeconds=540, template={"metadata": {"annotations": {"rollout": "second"}}})
        eventually(lambda: shop.allowed_evictions() >= 3, "the budget counts the new pods")
        evicted = shop.evict(old)
        evicted += shop.evict([pod for pod in shop.pods() if pod not in old])
        assert set(old) <= set(evicted)
        print(f"\n{len(evicted)} pods were evicted together, counting replacements.", end=" ")
        patch_deployment(shop, minReadySeconds=0)
    shop.verify()


def kill_majority(shop):
    """Kills both backups. The primary has every acknowledged write, so none may be lost."""
    survivor, *backups = shop.members()
    shop.kill(*backups)
    return survivor


def await_new_group(shop):
    predecessor, shop.id = shop.id, shop.await_group(3)
    assert shop.id != predecessor
    if shop.api:
        eventually(lambda: shop.marker()["groupId"] == shop.id, "the marker records the new group")


def test_deployment_continues_by_itself(boot):
    shop = open_shop(boot, api=True, VR_ONSTATELOSS="continue-with-proof")
    start = time.monotonic()
    shop.load.login = None
    kill_majority(shop)
    await_new_group(shop)
    # Nothing proves that the survivor has every logout, so the login has ended
    shop.open()
    shop.change_price()
    print(f"\nThe shop served again after {shop.load.longest_pause(start):.1f} s.", end=" ")
    shop.verify()

    # A backup may lack the latest writes, so it is the survivor only after the load has stopped
    *lost, survivor = shop.members(next(iter(shop.pods())))
    shop.kill(*lost)
    await_new_group(shop)
    with PortForward(shop.namespace, survivor) as forward:
        shop.load.log_in(forward.url)
    assert shop.request(survivor, "/counter", headers=shop.load.login) >= shop.load.highest()

    # No pod is left that could have the state, so the marker allows a new group
    shop.kill(*shop.pods())
    await_new_group(shop)


def test_deployment_waits_by_default(boot):
    shop = open_shop(boot)
    survivor = kill_majority(shop)

    def have_started():
        logs = kubectl("-n", shop.namespace, "logs", "--selector=app.kubernetes.io/name=vr", "--tail=-1", "--ignore-errors")
        return logs.count("Started ShopApplication") == 3

    eventually(have_started, "the new pods have started")
    writes = len(shop.load.writes)
    time.sleep(15)
    report = shop.report(survivor)
    assert (report["groupId"], report["condition"]["code"], len(shop.load.writes)) == (shop.id, "no-quorum", writes)
    assert list(shop.load.endpoints.values()) == [survivor]

    [command] = re.findall("`(.*?)`", report["condition"]["message"])
    print(f"\n{report['condition']['message']}", end=" ")
    for program in ("sh", "curl"):
        assert subprocess.run(["kubectl", "-n", shop.namespace, "exec", survivor, "--", program, "--help"]).returncode == 127
    export = blocks_of("Commands in messages")[0]
    subprocess.run(["bash", "-c", f"NS={shop.namespace}\n{export}{command}"], check=True)
    await_new_group(shop)
    shop.verify()


def test_recommended(boot):
    shop = boot("recommended", DurableShop, os.environ["E2E_SHOP_IMAGE"])
    shop.open()
    claims = shop.claims()

    shop.scale(0)
    shop.await_pods()
    shop.scale(3)
    assert shop.await_group(3) == shop.id
    shop.load.await_writes()
    for count in (5, 3, 5):
        with shop.step(f"Scaling to {count}", pods=count):
            shop.scale(count)
    assert claims.items() <= shop.claims().items()
    assert ".vrbackup" in shop.section("Backups").run("files vr-0 'ls var/lib/vr/backups'", {"lib/vr/backups": "backups/vr/files"})
    shop.verify()
