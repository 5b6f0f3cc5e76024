"""Callers that write through the Service of a group, and the check that no acknowledged write is lost."""

import itertools
import json
import logging
import subprocess
import threading
import time
from typing import NamedTuple

import requests

from cluster import PortForward, eventually

PATH = "/api/v1/configs/e2e/default"
PAUSE_SECONDS = 0.1
TIMEOUT_SECONDS = 10
# The write did not happen, or its outcome is unknown
UNAVAILABLE = (429, 503, 504)


class Write(NamedTuple):
    key: str
    value: str
    revision: int
    acknowledged: float


class Load:
    """
    Has one caller for each ready endpoint of the Service "vr". A caller writes a new key, and then reads the latest key that any
    caller has had acknowledged.
    """

    def __init__(self, namespace, password):
        self.namespace = namespace
        self.credentials = ("admin", password)
        self.numbers = itertools.count()
        self.writes = []
        self.unacknowledged = 0
        self.errors = []
        self.endpoints = {}
        self.callers = []
        self.stopped = False
        self.watch = subprocess.Popen(["kubectl", "-n", namespace, "get", "endpointslices", "--selector=kubernetes.io/service-name=vr",
                                       "--watch", "--output-watch-events", r'--output=jsonpath={@}{"\n"}'], stdout=subprocess.PIPE)
        threading.Thread(target=self.follow_endpoints, daemon=True).start()

    def follow_endpoints(self):
        slices = {}
        for event in map(json.loads, self.watch.stdout):
            slices[event["object"]["metadata"]["name"]] = event["type"] != "DELETED" and event["object"].get("endpoints") or []
            before = self.endpoints
            self.endpoints = {endpoint["targetRef"]["uid"]: endpoint["targetRef"]["name"]
                              for endpoint in itertools.chain(*slices.values()) if endpoint["conditions"]["ready"]}
            for uid in self.endpoints.keys() - before.keys():
                caller = threading.Thread(target=self.call, args=(uid, self.endpoints[uid]), daemon=True)
                caller.start()
                self.callers.append(caller)

    def call(self, uid, pod):
        while uid in self.endpoints and not self.stopped:
            with PortForward(self.namespace, pod) as forward, requests.Session() as session:
                session.auth = self.credentials
                try:
                    while uid in self.endpoints and not self.stopped:
                        time.sleep(PAUSE_SECONDS)
                        if self.write(session, forward.url, pod):
                            self.read(session, forward.url, pod)
                except requests.RequestException as error:
                    logging.info("No answer from %s: %s", pod, error)
                    self.unacknowledged += 1

    def write(self, session, url, pod):
        key = f"key-{next(self.numbers)}"
        value = f"{key} through {pod} in {self.namespace}"
        response = session.put(f"{url}{PATH}/{key}", json={"value": value}, timeout=TIMEOUT_SECONDS)
        if response.status_code == 201:
            self.writes.append(Write(key, value, response.json()["revision"], time.monotonic()))
            return True
        self.unacknowledged += 1
        if response.status_code not in UNAVAILABLE:
            self.errors.append(f"PUT {key} at {pod}: {response.status_code} {response.text}")
        return False

    def read(self, session, url, pod):
        time.sleep(PAUSE_SECONDS)
        latest = self.writes[-1]
        response = session.get(f"{url}{PATH}/{latest.key}", timeout=TIMEOUT_SECONDS)
        if response.status_code not in UNAVAILABLE and not (response.ok and response.json()["value"] == latest.value):
            self.errors.append(f"GET {latest.key} at {pod}: {response.status_code} {response.text}")

    def await_writes(self):
        """Waits until the group has acknowledged more writes than can be in flight."""
        expected = len(self.writes) + 30
        eventually(lambda: len(self.writes) >= expected, "the group acknowledges writes")

    def forget_after(self, op_number):
        """Stops expecting the writes that are later than the given op."""
        kept = [write for write in self.writes if write.revision <= op_number]
        print(f"\n{len(self.writes) - len(kept)} of {len(self.writes)} acknowledged writes are later than op {op_number}", end=" ")
        self.writes = kept

    def verify(self, pods, max_pause_seconds):
        """Stops the callers, and checks that each pod has every acknowledged write in its own state."""
        self.await_writes()
        self.stop()
        assert self.errors == []
        for pod in pods:
            with PortForward(self.namespace, pod) as forward:
                entries = eventually(lambda: self.own_entries(forward.url), f"{pod} has applied the latest write")
            actual = {key: (entry["value"], entry["revision"]) for key, entry in entries.items()}
            assert [write for write in self.writes if actual.get(write.key) != (write.value, write.revision)] == [], f"Lost at {pod}"
            assert all(value.endswith(f" in {self.namespace}") for value, _ in actual.values()), "Writes of another group"
        pause = max(later - earlier for earlier, later in itertools.pairwise(sorted(write.acknowledged for write in self.writes)))
        print(f"\n{len(self.writes)} acknowledged writes are at {', '.join(pods)}. {self.unacknowledged} calls failed. "
              f"The longest pause was {pause:.1f} s.", end=" ")
        assert pause <= max_pause_seconds

    def own_entries(self, url):
        response = requests.get(url + PATH, params={"consistency": "stale"}, auth=self.credentials, timeout=60)
        response.raise_for_status()
        state = response.json()
        return state["entries"] if state["revision"] >= max(write.revision for write in self.writes) else None

    def stop(self):
        self.stopped = True
        self.watch.terminate()
        self.watch.wait()
        for caller in self.callers:
            caller.join()
