"""The shop of verification/shop as a Deployment beside its database, and its customers."""

import contextlib
import itertools
import json
import logging
import os
import re
import subprocess
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

import requests

from cluster import PortForward, eventually, is_ready, items, kubectl
from group import MAX_PAUSE_SECONDS, Group
from load import TIMEOUT_SECONDS, UNAVAILABLE, Load

DATABASE = {"SPRING_DATASOURCE_URL": "jdbc:h2:tcp://database/mem:shop;DB_CLOSE_DELAY=-1"}


class Increment(NamedTuple):
    value: int
    acknowledged: float


class Customers(Load):
    """
    Each caller reads a price, which must always work. After the login, it also increments the counter, in the one HTTP session that
    all callers share. An increment must return more than every one that was acknowledged before it began.
    """

    def __init__(self, namespace):
        self.login = None
        super().__init__(namespace, None)
        self.credentials = None

    def log_in(self, url):
        with requests.Session() as browser:
            token = re.search(r'name="_csrf".*?value="(.*?)"', browser.get(f"{url}/login", timeout=60).text)[1]
            browser.post(f"{url}/login", {"username": "alice", "password": "secret", "_csrf": token}, timeout=60)
            token = browser.get(f"{url}/me", timeout=60).json()["csrf"]
            self.login = {"X-CSRF-TOKEN": token, "Cookie": f"SESSION={browser.cookies['SESSION']}"}

    def highest(self):
        return max((write.value for write in self.writes[-100:]), default=0)

    def write(self, session, url, pod):
        if self.login:
            before = self.highest()
            response = session.post(f"{url}/counter", headers=self.login, allow_redirects=False, timeout=TIMEOUT_SECONDS)
            if response.status_code == 200 and response.json() > before:
                self.writes.append(Increment(response.json(), time.monotonic()))
            elif response.status_code in UNAVAILABLE or "session-not-saved" in response.text:
                logging.info("%s from %s: %s", response.status_code, pod, response.text)
                self.unacknowledged += 1
            else:
                self.errors.append(f"POST /counter after {before} at {pod}: {response.status_code} {response.text}")
        return next(self.numbers) % 5 == 0

    def read(self, session, url, pod):
        response = session.get(f"{url}/prices/tea", allow_redirects=False, timeout=TIMEOUT_SECONDS)
        if response.status_code not in (200, 404):
            self.errors.append(f"GET /prices/tea at {pod}: {response.status_code} {response.text}")

    def longest_pause(self, since):
        times = sorted(write.acknowledged for write in self.writes if write.acknowledged > since)
        earlier, later = max(itertools.pairwise([since, *times]), key=lambda pair: pair[1] - pair[0])
        logging.info("The longest pause began %.1f s ago", time.monotonic() - earlier)
        return later - earlier


class Shop(Group):

    size = 3
    title = "A Deployment"
    kind = "Deployment"
    actuator_port = 8080

    def __init__(self, *arguments, api=False, **variables):
        super().__init__(*arguments)
        self.steps = self.section(self.title)
        self.prices = itertools.count(100)
        self.api = api
        if api:
            self.edit_overlay("# (- ../../components/deployment-api)", r"\1")
        patch = [{"op": "add", "path": "/spec/template/spec/containers/0/env/-", "value": {"name": name, "value": value}}
                 for name, value in (DATABASE | variables).items()]
        file = self.directory / "k8s/overlays" / self.overlay / "kustomization.yaml"
        text = file.read_text()
        heading = "" if "\npatches:" in text else "patches:\n"
        file.write_text(f"{text}{heading}- target: {{kind: {self.kind}}}\n  patch: '{json.dumps(patch)}'\n")

    def boot(self):
        self.steps.run("kubectl create namespace $NS")
        self.created = True
        self.start_database()
        self.steps.run("kubectl -n $NS create secret generic vr-transport --from-literal=secret=$(openssl rand -hex 32)")
        self.load = Customers(self.namespace)
        self.steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
        self.await_start()

    def await_start(self):
        self.await_ready(self.size)

    def await_rollout(self):
        self.steps.run("kubectl -n $NS rollout status deployment vr --timeout=10m")

    def start_database(self):
        database = self.directory / "database.yaml"
        database.write_text(Path(__file__).with_name(database.name).read_text().replace("E2E_H2_IMAGE", os.environ["E2E_H2_IMAGE"]))
        kubectl("-n", self.namespace, "apply", "--filename", str(database))
        kubectl("-n", self.namespace, "wait", "pod/database", "--for=condition=Ready", "--timeout=5m")

    def pods(self):
        return {pod["metadata"]["name"]: pod for pod in items("pods", "-n", self.namespace, "--selector=app.kubernetes.io/name=vr")}

    def request(self, pod, path, method="GET", headers=None):
        with PortForward(self.namespace, pod, self.actuator_port if path.startswith("/actuator") else 8080) as forward:
            response = requests.request(method, forward.url + path, headers=headers, allow_redirects=False, timeout=60)
        assert response.status_code == 200, f"{method} {path} at {pod}: {response.text}"
        return response.json() if response.content else None

    def report(self, pod=None):
        return self.request(pod or next(iter(self.load.endpoints.values())), "/actuator/vr")

    def members(self, pod=None):
        """Returns the pods of the members, the primary first, with None for one that no longer exists."""
        names = {f"{pod['status'].get('podIP')}:7640": name for name, pod in self.pods().items()}
        report = self.report(pod)
        members = sorted(report["configuration"], key=lambda member: member["address"] != report.get("primary", {}).get("address"))
        return [names.get(member["address"]) for member in members]

    def await_ready(self, count):
        self.await_rollout()
        eventually(lambda: [is_ready(pod) and "deletionTimestamp" not in pod["metadata"] for pod in self.pods().values()] == [True] * count,
                   f"there are {count} pods, all ready")

    def await_group(self, count):
        """Waits until that many pods are one group that has all its members, and returns its ID."""

        def complete():
            reports = [self.report(pod) for pod in self.pods()]
            healthy = all(report["status"] == "normal" and report["quorum"]["size"] == report["quorum"]["reachable"] == min(count, 3)
                          for report in reports)
            return healthy and {report["groupId"] for report in reports}

        self.await_ready(count)
        [group_id] = eventually(complete, "the group has all its members")
        return group_id

    def open(self):
        """Waits for the group, and starts the writes."""
        self.id = self.await_group(self.size)
        with PortForward(self.namespace, self.members()[0]) as forward:
            self.load.log_in(forward.url)
        self.load.await_writes()

    def scale(self, count):
        kubectl("-n", self.namespace, "patch", "hpa/vr", "--patch", json.dumps({"spec": {"minReplicas": count, "maxReplicas": count}}))

    def kill(self, *pods):
        logging.info("Killing %s", pods)
        kubectl("-n", self.namespace, "delete", "pod", *pods, "--force", "--grace-period=0", "--wait=false")

    def allowed_evictions(self):
        [budget] = items("pdb", "-n", self.namespace)
        return budget["status"]["disruptionsAllowed"]

    def evict(self, pods):
        """Asks for the eviction of all these pods at once, and returns those that the budget has allowed."""

        def is_evicted(pod):
            eviction = self.directory / f"{pod}.json"
            eviction.write_text(json.dumps({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}}))
            result = subprocess.run(["kubectl", "create", "--raw", f"/api/v1/namespaces/{self.namespace}/pods/{pod}/eviction", "-f", eviction],
                                    capture_output=True, text=True)
            assert result.returncode == 0 or "Cannot evict pod" in result.stderr, result.stderr
            return result.returncode == 0

        with ThreadPoolExecutor(len(pods)) as threads:
            return list(itertools.compress(pods, threads.map(is_evicted, pods)))

    @contextlib.contextmanager
    def step(self, name, pods=3):
        """Checks that the same group comes out of the block with that many pods, and has served throughout."""
        logging.info("--- %s", name)
        start, failed = time.monotonic(), self.load.unacknowledged
        yield
        assert self.await_group(pods) == self.id
        self.load.await_writes()
        pause = self.load.longest_pause(start)
        print(f"\n{name}: the longest pause was {pause:.2f} s, and {self.load.unacknowledged - failed} calls failed.", end=" ")
        assert self.load.errors == []
        assert pause <= MAX_PAUSE_SECONDS
        self.change_price()

    def change_price(self):
        """Every pod has cached the old price, because its caller keeps reading it."""
        price, pods = next(self.prices), list(self.pods())
        self.request(pods[0], f"/prices/tea?price={price}", "PUT", self.load.login)
        self.load.await_writes()
        assert {self.request(pod, "/prices/tea") for pod in pods} == {price}

    def verify(self):
        pods, login = list(self.pods()), self.load.login
        runs = len(self.request(pods[0], "/ticks", headers=login))
        eventually(lambda: len(self.request(pods[0], "/ticks", headers=login)) > runs, "the job runs again")
        self.load.await_writes()
        self.load.stop()
        assert self.load.errors == []
        assert duplicates(write.value for write in self.load.writes) == []
        for pod in pods:
            assert self.request(pod, "/me", headers=login)["name"] == "alice"
            assert self.load.highest() <= self.request(pod, "/counter", headers=login) <= len(self.load.writes) + self.load.unacknowledged
        ticks = self.request(pods[0], "/ticks", headers=login)
        assert duplicates(ticks) == []
        print(f"\nAll {len(self.load.writes)} acknowledged writes are kept, in one HTTP session. "
              f"The job ran for {len(ticks)} of {ticks[-1] - ticks[0] + 1} ticks, and never twice.", end=" ")


class DurableShop(Shop):
    """The shop in the overlay "recommended". It starts without the bootstrap date, and takes that from its message."""

    title = "The recommended overlay"
    kind = "StatefulSet"
    actuator_port = 8081

    def await_start(self):
        def suggested():
            log = subprocess.run(["kubectl", "-n", self.namespace, "logs", "vr-0"], capture_output=True, text=True).stdout
            return re.search(r"VR_BOOTSTRAPDATE=([-\d]+)", log)

        date = eventually(suggested, "vr-0 asks for the bootstrap date")[1]
        assert not any(map(is_ready, self.pods().values()))
        self.edit_overlay('value: ""', f'value: "{date}"', "statefulset.yaml")
        self.steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
        self.steps.run("kubectl -n $NS delete pod -l app.kubernetes.io/name=vr")
        self.await_ready(self.size)

    def await_rollout(self):
        self.steps.run("kubectl -n $NS rollout status statefulset vr --timeout=10m")

    def scale(self, count):
        self.steps.run("kubectl -n $NS scale statefulset vr --replicas=5", {"=5": f"={count}"})


def duplicates(values):
    return [value for value, count in Counter(values).items() if count > 1]
