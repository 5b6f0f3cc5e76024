"""A group in a namespace of its own, made from a copy of an overlay."""

import re
import shutil
import subprocess

from cluster import eventually, is_ready, items, kubectl
from load import Load
from runbook import K8S, Section

# A view change takes about a second. The rest allows for starting JVMs on the same cores.
MAX_PAUSE_SECONDS = 15


class Group:

    load_type = Load

    def __init__(self, overlay, namespace, image, directory):
        self.overlay = overlay
        self.namespace = namespace
        self.directory = directory
        self.created = False
        self.id = None
        self.load = None
        shutil.copytree(K8S, directory / "k8s", ignore=shutil.ignore_patterns("e2e"))
        self.edit_overlay(r"namespace: .*", f"namespace: {namespace}")
        self.set_image(image)

    def section(self, title):
        return Section(title, self.directory, self.namespace, self.overlay)

    def edit_overlay(self, pattern, replacement, name="kustomization.yaml"):
        file = self.directory / "k8s/overlays" / self.overlay / name
        text, count = re.subn(pattern, replacement, file.read_text())
        assert count == 1, f"{pattern} occurs {count} times in {file}"
        file.write_text(text)

    def rename_storage_directory(self):
        self.edit_overlay("value: /var/lib/vr/data", "value: /var/lib/vr/data-2", "../../components/pvc/statefulset.yaml")

    def claims(self):
        return {claim["metadata"]["name"]: claim["metadata"]["uid"] for claim in items("pvc", "-n", self.namespace)}

    def set_image(self, image):
        name, _, tag = image.rpartition(":")
        self.edit_overlay(r"(  newName: .*\n)?  newTag: .*", f'  newName: {name}\n  newTag: "{tag}"')

    def boot(self):
        """Follows "First boot". The load starts first, so it writes as soon as a pod is ready."""
        steps = self.section("First boot")
        steps.run("kubectl create namespace $NS")
        self.created = True
        assert self.section("Secrets").run_block().count("created") == 3
        self.load = self.load_type(self.namespace, self.section("Secrets").run("admin").strip())
        steps.run("kubectl apply -k k8s/overlays/$OVERLAY")
        steps.run("rolled 5m")
        report = self.await_members(3)
        assert report["epoch"] == 0
        self.id = report["groupId"]
        assert self.marker() == {"state": "FORMED", "groupId": self.id}
        self.load.await_writes()

    def marker(self):
        return self.section("First boot").json("kubectl -n $NS get configmap vr-cluster -o jsonpath='{.data}'")

    def report(self, pod="vr-0"):
        return self.section("Runbook").json("vr 0 vr", {"vr 0": pod.replace("-", " ", 1)})

    def primary(self):
        return self.await_members(None)["primary"]["address"].partition(".")[0]

    def await_members(self, size, pod="vr-0"):
        """Waits until the pod knows the primary and, unless the size is None, reaches that many members."""

        def complete():
            report = self.report(pod)
            return report if "primary" in report and size in (None, report["quorum"]["reachable"]) else None

        return eventually(complete, f"{pod} has a primary and reaches {size or 'enough'} members")

    def pods(self):
        return {pod["metadata"]["name"]: pod for pod in items("pods", "-n", self.namespace)}

    def await_pods(self, *names):
        """Waits until these pods are ready, and no others exist."""
        eventually(lambda: {name: is_ready(pod) for name, pod in self.pods().items()} == dict.fromkeys(names, True), f"{names} are ready")

    def nodes(self):
        return {name: pod["spec"].get("nodeName") for name, pod in self.pods().items()}

    def uids(self):
        return {name: pod["metadata"]["uid"] for name, pod in self.pods().items()}

    def images(self):
        return {name: pod["spec"]["containers"][0]["image"] for name, pod in self.pods().items()}

    def verify(self, max_pause_seconds=MAX_PAUSE_SECONDS):
        assert self.report()["groupId"] == self.id
        self.load.verify([pod for pod in self.pods() if "witness" not in pod], max_pause_seconds)

    def save_diagnosis(self, directory):
        if not self.created:
            return
        directory.mkdir(exist_ok=True)
        for file, command in {"objects.txt": "get pods,pvc,pdb,statefulsets,events --output=wide",
                              "pods.log": "logs --selector=app.kubernetes.io/name --prefix --tail=-1 --ignore-errors"}.items():
            with open(directory / file, "w") as output:
                subprocess.run(["kubectl", "-n", self.namespace, "--request-timeout=10s", *command.split()], stdout=output, stderr=output)

    def delete(self):
        if self.load:
            self.load.stop()
        if self.created:
            # Only this removes the cluster-scoped objects
            kubectl("delete", "--kustomize", f"{self.directory}/k8s/overlays/{self.overlay}", "--ignore-not-found", "--wait=false")
            kubectl("-n", self.namespace, "delete", "pods", "--all", "--grace-period=1", "--wait=false")
            kubectl("delete", "namespace", self.namespace, "--wait=false")
            self.created = False
