"""The cluster under test. The scenarios know it only through kubectl and the variables that this class reads."""

import json
import logging
import os
import socket
import subprocess
import time

import pytest

# Generous, because the pods, the control plane and the load may share two cores
PATIENCE_SECONDS = 300


def eventually(condition, description):
    """Polls until the condition returns a true value, and returns that."""
    logging.info("Waiting until %s", description)
    end = time.monotonic() + PATIENCE_SECONDS
    while not (result := condition()):
        assert time.monotonic() < end, f"Timed out waiting until {description}"
        time.sleep(1)
    return result


def kubectl(*arguments):
    result = subprocess.run(["kubectl", *arguments], capture_output=True, text=True)
    assert result.returncode == 0, f"kubectl {' '.join(arguments)}: {result.stderr}"
    return result.stdout


def items(*arguments):
    return json.loads(kubectl("get", *arguments, "--output=json"))["items"]


def is_ready(pod_or_node):
    return any(condition["type"] == "Ready" and condition["status"] == "True" for condition in pod_or_node["status"].get("conditions", []))


class Cluster:

    def __init__(self):
        # The scenarios delete nodes, so they never run on a cluster that just happens to be the current one
        context, current = os.environ["E2E_CONTEXT"], kubectl("config", "current-context").strip()
        if context != current:
            pytest.exit(f"E2E_CONTEXT is '{context}', but kubectl points at '{current}'")
        self.image = os.environ["E2E_IMAGE"]
        self.next_image = os.environ["E2E_NEXT_IMAGE"]
        self.power = os.environ.get("E2E_POWER")
        self.powered_off = []
        self.cordoned = []

    def zones(self):
        """Returns the zone of each node."""
        return {node["metadata"]["name"]: node["metadata"]["labels"].get("topology.kubernetes.io/zone") for node in items("nodes")}

    def ready_nodes(self):
        return {node["metadata"]["name"] for node in items("nodes") if is_ready(node)}

    def cordon(self, node):
        kubectl("cordon", node)
        self.cordoned.append(node)

    def uncordon(self):
        while self.cordoned:
            kubectl("uncordon", self.cordoned.pop())

    def power_off(self, nodes):
        if not self.power:
            pytest.skip("E2E_POWER is not set")
        for node in nodes:
            logging.info("Powering off %s", node)
            subprocess.run([self.power, "off", node], check=True)
            self.powered_off.append(node)

    def await_not_ready(self):
        eventually(lambda: self.ready_nodes().isdisjoint(self.powered_off), f"{self.powered_off} are NotReady")

    def power_on(self):
        """Brings back all nodes that are off."""
        nodes, self.powered_off = self.powered_off, []
        for node in nodes:
            logging.info("Powering on %s", node)
            subprocess.run([self.power, "on", node], check=True)
        eventually(lambda: self.ready_nodes().issuperset(nodes), f"{nodes} are Ready")


class PortForward:
    """A port of a pod, by default that of the application, on this machine."""

    def __init__(self, namespace, pod, pod_port=8080):
        with socket.create_server(("127.0.0.1", 0)) as unused:
            port = unused.getsockname()[1]
        self.url = f"http://127.0.0.1:{port}"
        self.process = subprocess.Popen(["kubectl", "-n", namespace, "port-forward", f"pod/{pod}", f"{port}:{pod_port}"],
                                        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        while self.process.poll() is None:
            with socket.socket() as probe:
                if probe.connect_ex(("127.0.0.1", port)) == 0:
                    return
            time.sleep(0.1)

    def __enter__(self):
        return self

    def __exit__(self, *exception):
        self.process.terminate()
        self.process.wait()
