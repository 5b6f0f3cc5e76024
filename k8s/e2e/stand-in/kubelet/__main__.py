"""Stands in for the kubelet of one node: python -m kubelet NAME ADDRESS ZONE."""

import http.server
import logging
import ssl
import subprocess
import sys
import threading
import time

from kubernetes import watch

from .api import api, now, tolerating
from .container import log_file
from .pod import PodWorker

HEARTBEAT_SECONDS = 4
PORT = 10250


def register(name, zone):
    labels = {"kubernetes.io/hostname": name, "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": zone}
    with tolerating(409):
        api.create_node({"metadata": {"name": name, "labels": labels}})


def send_heartbeats(name, address):
    resources = {"cpu": "8", "memory": "16Gi", "ephemeral-storage": "100Gi", "pods": "110"}
    while True:
        with tolerating(404):
            api.patch_node_status(name, {"status": {
                "capacity": resources,
                "allocatable": resources,
                "addresses": [{"type": "InternalIP", "address": address}],
                "daemonEndpoints": {"kubeletEndpoint": {"Port": PORT}},
                "conditions": [{"type": "Ready", "status": "True", "reason": "KubeletReady", "lastHeartbeatTime": now()}],
            }})
        time.sleep(HEARTBEAT_SECONDS)


def serve_logs(workers):
    """Answers "kubectl logs" with the whole log of the pod, whatever the options."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            _, _, namespace, name, _ = self.path.split("/", 4)
            for pod in [worker.pod for worker in list(workers.values())]:
                if (pod.metadata.namespace, pod.metadata.name) == (namespace, name) and log_file(pod).exists():
                    self.send_response(200)
                    self.end_headers()
                    self.wfile.write(log_file(pod).read_bytes())
                    return
            self.send_error(404)

    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("/run/stand-in/apiserver.crt", "/run/stand-in/apiserver.key")
    server = http.server.ThreadingHTTPServer(("", PORT), Handler)
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    server.serve_forever()


def run_pods(name, address, workers):
    for event in watch.Watch().stream(api.list_pod_for_all_namespaces, field_selector=f"spec.nodeName={name}"):
        pod = event["object"]
        uid = pod.metadata.uid
        if event["type"] == "DELETED":
            workers.pop(uid).removed = True
        elif uid in workers:
            workers[uid].pod = pod
        else:
            workers[uid] = PodWorker(pod, address)
            workers[uid].start()


def main(name, address, zone):
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(threadName)s %(message)s")
    # The network namespaces of the pods disappear with the node
    subprocess.run(["mount", "-t", "tmpfs", "tmpfs", "/run/netns"], check=True)
    register(name, zone)
    workers = {}
    threading.Thread(target=send_heartbeats, args=(name, address), daemon=True).start()
    threading.Thread(target=serve_logs, args=(workers,), daemon=True).start()
    run_pods(name, address, workers)


main(*sys.argv[1:])
