"""The shop as a Deployment of two pods, with a Lease as the arbiter."""

import contextlib
import functools
import json
import os
import re
import subprocess
import time
from uuid import UUID

import pytest

from cluster import eventually, is_ready, items, kubectl
from group import MAX_PAUSE_SECONDS
from shop import Customers, Shop

pytestmark = pytest.mark.skipif("E2E_SHOP_IMAGE" not in os.environ, reason="E2E_SHOP_IMAGE is not set")


class TwoInstances(Shop):

    size = 2

    def __init__(self, *arguments, cluster):
        super().__init__(*arguments)
        self.cluster = cluster

    def start_database(self):
        """Keeps the pods away from the database, whose node must not lose power."""
        super().start_database()
        [database] = items("pods", "-n", self.namespace)
        self.cluster.cordon(database["spec"]["nodeName"])

    def pods(self):
        """Leaves out the pods of a lost node, which exist until it returns."""
        return {name: pod for name, pod in super().pods().items() if pod["spec"].get("nodeName") not in self.cluster.powered_off}

    def scale(self, count):
        kubectl("-n", self.namespace, "scale", "deployment/vr", f"--replicas={count}")

    def claims(self):
        """Leaves out the stamp at the end of each line, which the pods raise at every check."""
        [lease] = items("leases", "-n", self.namespace)
        return re.sub(r"(?m) \d+$", "", lease["metadata"]["annotations"].get("viewstamped.dev/claims", ""))

    def await_protection(self):
        self.id = self.await_group(2)
        eventually(lambda: all(self.report(pod)["arbiter"]["ready"] for pod in self.pods()), "either pod could take over")
        assert str(UUID(self.id)) in self.claims()
        self.load.await_writes()
        assert len(set(self.nodes().values())) == 2

    def bring_nodes_back(self):
        """A pod that still counted as ready would be asked for its report while it restarts."""
        eventually(lambda: sum(map(is_ready, Shop.pods(self).values())) == 1, "only the survivor is ready")
        self.cluster.power_on()

    @contextlib.contextmanager
    def node_loss(self, name, pod):
        """Checks that the other pod takes over before the block runs, and that there are two members again after it."""
        [survivor] = set(self.pods()) - {pod}
        start, predecessor = time.monotonic(), self.id
        self.cluster.power_off([self.nodes()[pod]])
        self.load.await_writes()
        pause, successor = self.load.longest_pause(start), self.report(survivor)["groupId"]
        print(f"\n{name}: the shop was out for {pause:.1f} s.", end=" ")
        assert successor != predecessor
        yield survivor
        self.await_protection()
        print(f"It had two members again after {time.monotonic() - start:.0f} s.", end=" ")
        assert (self.id, self.load.errors) == (successor, [])
        assert self.load.longest_pause(start) <= MAX_PAUSE_SECONDS
        self.change_price()


def test_deployment_of_two_loses_nodes(boot, cluster):
    shop = boot("two-instances", functools.partial(TwoInstances, cluster=cluster), os.environ["E2E_SHOP_IMAGE"])
    shop.open()
    shop.await_protection()

    with shop.node_loss("The primary's node", shop.members()[0]) as survivor:
        cluster.await_not_ready()
    with shop.node_loss("The survivor's node", survivor):
        shop.bring_nodes_back()

    claims = shop.claims()
    for options in ([], ["--server-side", "--force-conflicts"]):
        kubectl("apply", *options, "--kustomize", f"{shop.directory}/k8s/overlays/{shop.overlay}")
        assert shop.claims() == claims

    with shop.step("Rollout", pods=2):
        shop.steps.run("kubectl -n $NS rollout restart deployment vr")
    shop.verify()

    # The Lease still has the claims of the earlier groups
    shop.scale(0)
    eventually(lambda: not shop.pods(), "all pods have stopped")
    stopped, shop.load = shop.id, Customers(shop.namespace)
    shop.scale(2)
    shop.open()
    shop.await_protection()
    assert shop.id != stopped and str(UUID(stopped)) in shop.claims()
    with shop.node_loss("The backup's node, after a full stop", shop.members()[1]):
        shop.bring_nodes_back()
    shop.verify()

    check_outdated_update(shop)


def check_outdated_update(shop):
    """Sends what LeaseArbiter sends, but as an administrator, who unlike the pods may create a Lease."""
    [lease] = items("leases", "-n", shop.namespace)
    kubectl("-n", shop.namespace, "delete", "lease", "vr-arbiter")
    path = f"/apis/coordination.k8s.io/v1/namespaces/{shop.namespace}/leases/vr-arbiter"
    result = subprocess.run(["kubectl", "replace", "--raw", path, "--filename=-"], input=json.dumps(lease), capture_output=True, text=True)
    assert "(Conflict)" in result.stderr
    assert items("leases", "-n", shop.namespace) == []
