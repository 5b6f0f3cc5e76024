"""The life cycle of a pod that has one container."""

import http.client
import logging
import signal
import threading
import time

from .api import api, now, tolerating
from .container import CannotStart, Container
from .network import pod_network

TICK_SECONDS = 0.2
RESTART_DELAY_SECONDS = 10
# How long a deleted pod's address refuses connections before it falls silent. Only a refusal shows the other replicas that the process has exited
NETWORK_REMOVAL_SECONDS = 1


class PodWorker(threading.Thread):
    """Runs the container until the pod is deleted, and reports the pod's status."""

    def __init__(self, pod, node_address):
        super().__init__(name=f"{pod.metadata.namespace}/{pod.metadata.name}", daemon=True)
        self.pod = pod
        self.removed = False
        self.node_address = node_address
        self.address = None
        self.restarts = sum(status.restart_count + 1 for status in pod.status.container_statuses or [])
        self.reported = None

    @property
    def deleted(self):
        return self.removed or self.pod.metadata.deletion_timestamp is not None

    def run(self):
        metadata = self.pod.metadata
        with pod_network(self.node_address) as self.address:
            while not self.deleted:
                try:
                    self.supervise(Container(self.pod, self.address))
                    if not self.deleted:
                        self.restarts += 1
                        self.wait("CrashLoopBackOff", RESTART_DELAY_SECONDS)
                except CannotStart as problem:
                    self.wait(str(problem), 1)
            time.sleep(NETWORK_REMOVAL_SECONDS)
        with tolerating(404, 409):
            api.delete_namespaced_pod(metadata.name, metadata.namespace,
                                      body={"gracePeriodSeconds": 0, "preconditions": {"uid": metadata.uid}})

    def wait(self, reason, seconds):
        self.report(waiting=reason)
        end = time.monotonic() + seconds
        while time.monotonic() < end and not self.deleted:
            time.sleep(TICK_SECONDS)

    def supervise(self, container):
        probes = Probes(container)
        while container.running and not self.deleted and not probes.failed:
            self.report(ready=probes.ready)
            time.sleep(TICK_SECONDS)
        self.stop(container, probes)
        logging.info("exited with %s", container.process.returncode)

    def stop(self, container, probes):
        """Runs the preStop hook, sends SIGTERM, and sends SIGKILL when the grace period ends. A forced deletion is a crash."""
        lifecycle = container.spec.lifecycle
        pre_stop_seconds = lifecycle.pre_stop.sleep.seconds if lifecycle else 0
        signals = [(signal.SIGTERM, lambda: min(pre_stop_seconds, self.grace_seconds())), (signal.SIGKILL, self.grace_seconds)]
        if self.grace_seconds() == 0:
            del signals[0]
        start = time.monotonic()
        while container.running:
            if signals and time.monotonic() - start >= signals[0][1]():
                container.send(signals.pop(0)[0])
            self.report(ready=probes.ready)
            time.sleep(TICK_SECONDS)

    def grace_seconds(self):
        if self.removed:
            return 0
        return self.pod.metadata.deletion_grace_period_seconds if self.deleted else self.pod.spec.termination_grace_period_seconds

    def report(self, waiting=None, ready=False):
        if self.reported == (waiting, ready):
            return
        self.reported = (waiting, ready)
        logging.info("%s at %s", waiting or ("ready" if ready else "running"), self.address)
        metadata, [spec] = self.pod.metadata, self.pod.spec.containers
        state = {"waiting": {"reason": waiting}, "running": None} if waiting else {"waiting": None, "running": {}}
        status = {
            "phase": "Pending" if waiting and not self.restarts else "Running",
            "hostIP": self.node_address,
            "podIP": self.address,
            "podIPs": [{"ip": self.address}, {"$patch": "replace"}],
            "conditions": [{"type": kind, "status": str(ready), "lastTransitionTime": now()} for kind in ("ContainersReady", "Ready")],
            "containerStatuses": [{"name": spec.name, "image": spec.image, "imageID": "", "ready": ready,
                                   "restartCount": self.restarts, "state": state}],
        }
        with tolerating(404, 409):
            api.patch_namespaced_pod_status(metadata.name, metadata.namespace, {"metadata": {"uid": metadata.uid}, "status": status})


class Probes:
    """Runs the HTTP and TCP probes of a container. The liveness and readiness probes begin when the startup probe has succeeded."""

    def __init__(self, container):
        self.container = container
        self.ready = False
        self.failed = False
        self.spawn(self.check_startup)

    def spawn(self, target):
        threading.Thread(target=target, name=threading.current_thread().name, daemon=True).start()

    def check_startup(self):
        if next(self.verdicts(self.container.spec.startup_probe), False):
            self.spawn(self.check_readiness)
            all(self.verdicts(self.container.spec.liveness_probe))
        self.failed = True

    def check_readiness(self):
        for self.ready in self.verdicts(self.container.spec.readiness_probe):
            pass

    def verdicts(self, probe):
        """Yields True for each success, and False for each failure from the threshold on, until the container exits."""
        failures = 0
        while self.container.running:
            failures = 0 if self.succeeds(probe) else failures + 1
            if failures == 0 or failures >= probe.failure_threshold:
                yield failures == 0
            time.sleep(probe.period_seconds)

    def succeeds(self, probe):
        ports = {port.name: port.container_port for port in self.container.spec.ports}
        action = probe.http_get or probe.tcp_socket
        port = ports.get(action.port, action.port)
        connection = http.client.HTTPConnection(self.container.address, port, timeout=probe.timeout_seconds)
        try:
            if probe.tcp_socket:
                connection.connect()
                return True
            connection.request("GET", probe.http_get.path)
            return 200 <= connection.getresponse().status < 400
        except (OSError, http.client.HTTPException):
            return False
        finally:
            connection.close()
