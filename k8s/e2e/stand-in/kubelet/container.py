"""What a container runtime does: runs the sample with the file system, environment and user that the pod specifies."""

import base64
import contextlib
import glob
import json
import logging
import os
import re
import shutil
import subprocess
from pathlib import Path

from kubernetes.utils import parse_quantity

from .api import api, tolerating
from .network import GATEWAY

SAMPLE = ["-XX:SharedArchiveFile=classes.jsa", "-jar", "sample-config-service.jar"]
BANK = ["-XX:SharedArchiveFile=bank.jsa", "-jar", "bank.jar"]
EARLIER_BANK = ["-XX:SharedArchiveFile=earlier-bank.jsa", "-jar", "earlier-bank.jar"]
SHOP = ["-XX:SharedArchiveFile=shop.jsa", "-jar", "shop/shop.jar"]
EARLIER_SHOP = ["-XX:SharedArchiveFile=earlier-shop.jsa", "-jar", "earlier-shop/shop.jar"]
H2 = ["-cp", "earlier-shop/lib/*", "org.h2.tools.Server"]
IMAGES = {os.environ["E2E_IMAGE"]: SAMPLE, os.environ["E2E_NEXT_IMAGE"]: SAMPLE,
          os.environ["E2E_EARLIER_BANK_IMAGE"]: EARLIER_BANK, os.environ["E2E_BANK_IMAGE"]: BANK, os.environ["E2E_NEXT_BANK_IMAGE"]: BANK,
          os.environ["E2E_EARLIER_SHOP_IMAGE"]: EARLIER_SHOP, os.environ["E2E_SHOP_IMAGE"]: SHOP, os.environ["E2E_H2_IMAGE"]: H2}
JAVA = Path(shutil.which("java")).resolve()
# Like a distroless image, a container has libraries, but no shell and no tools
SYSTEM_DIRECTORIES = ["/usr/lib", "/lib", "/lib64", JAVA.parent.parent, *glob.glob("/etc/java*")]
# Up to nine JVMs share the machine, so they start and run as cheaply as they can.
# The machine's JDK may be older than 25, and the archives of classes do not suit ZGC.
JAVA_OPTIONS = ["-XX:TieredStopAtLevel=1", "-Xms128m", "-XX:-UseZGC", "-XX:+UseG1GC",
                "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"]


class CannotStart(Exception):
    """The container cannot start yet. The message is the reason that the pod shows."""


def log_file(pod):
    metadata = pod.metadata
    return Path(os.environ["E2E_LOGS"], metadata.namespace, f"{metadata.name}.{metadata.creation_timestamp:%H%M%S}.log")


def bind(option, source, target):
    """Returns the options of bwrap for a mount. By itself, bwrap would create parent directories that only root can enter."""
    return ["--dir", Path(target).parent, option, source, target]


class Container:
    """A started container. The root file system has only the JDK, the system's libraries, the sample and the pod's volumes."""

    def __init__(self, pod, address):
        self.pod = pod
        self.address = address
        [self.spec] = pod.spec.containers
        self.namespace = pod.metadata.namespace
        self.directory = Path("/run/stand-in/pods", pod.metadata.uid)
        if self.spec.image not in IMAGES:
            raise CannotStart("ErrImagePull")
        command = ["nsenter", f"--net=/run/netns/{address}", "bwrap", *self.sandbox(), "--info-fd"]
        environment = self.environment()
        log_file(pod).parent.mkdir(exist_ok=True)
        reader, writer = os.pipe()
        with open(reader) as info, log_file(pod).open("a") as log:
            self.process = subprocess.Popen([*command, str(writer), *self.entry_point()], env=environment, pass_fds=[writer],
                                            stdout=log, stderr=log)
            os.close(writer)
            self.pid = json.load(info)["child-pid"]

    @property
    def running(self):
        return self.process.poll() is None

    def send(self, signal):
        logging.info("sending %s", signal.name)
        with contextlib.suppress(ProcessLookupError):
            os.kill(self.pid, signal)

    def entry_point(self):
        security = self.pod.spec.security_context
        return ["/setpriv", f"--reuid={security.run_as_user}", f"--regid={security.run_as_group}", f"--groups={security.fs_group}",
                "--bounding-set=-all", "--inh-caps=-all", JAVA, f"-XX:MaxRAM={parse_quantity(self.spec.resources.limits['memory'])}",
                *JAVA_OPTIONS, *IMAGES[self.spec.image], *(self.spec.args or [])]

    def sandbox(self):
        options = ["--unshare-uts", "--hostname", self.pod.metadata.name, "--proc", "/proc", "--dev", "/dev",
                   "--ro-bind", os.environ["STAND_IN_IMAGE"], "/app", "--chdir", "/app", "--ro-bind", shutil.which("setpriv"), "/setpriv"]
        for directory in SYSTEM_DIRECTORIES:
            options += bind("--ro-bind-try", directory, directory)
        for name, content in self.name_service().items():
            options += bind("--ro-bind", self.write(self.directory / name, content.encode()), f"/etc/{name}")
        volumes = {volume.name: volume for volume in self.pod.spec.volumes}
        for mount in self.spec.volume_mounts:
            source = self.directory / "mounts" / mount.mount_path.lstrip("/")
            self.prepare(volumes[mount.name], source)
            options += bind("--ro-bind" if mount.read_only else "--bind", source, mount.mount_path)
        return options + (["--remount-ro", "/"] if self.spec.security_context.read_only_root_filesystem else [])

    def name_service(self):
        name, domain = self.pod.metadata.name, f"{self.namespace}.svc.cluster.local"
        qualified = f"{name}.{self.pod.spec.subdomain}.{domain} " if self.pod.spec.subdomain else ""
        return {
            "hosts": f"127.0.0.1 localhost\n{self.address} {qualified}{name}\n",
            "resolv.conf": f"search {domain} svc.cluster.local cluster.local\nnameserver {GATEWAY}\noptions ndots:5\n",
            "nsswitch.conf": "hosts: files dns\n",
        }

    def prepare(self, volume, directory):
        if volume.persistent_volume_claim and not directory.exists():
            claim = api.read_namespaced_persistent_volume_claim(volume.persistent_volume_claim.claim_name, self.namespace)
            disk = Path(api.read_persistent_volume(claim.spec.volume_name).spec.local.path)
            disk.mkdir(parents=True, exist_ok=True)
            directory.parent.mkdir(parents=True, exist_ok=True)
            directory.symlink_to(disk)
        directory.mkdir(parents=True, exist_ok=True)
        os.chown(directory, 0, self.pod.spec.security_context.fs_group)
        directory.chmod(0o2770)
        if volume.secret:
            data = self.secret(volume.secret.secret_name)
            for key, path in [(item.key, item.path) for item in volume.secret.items or []] or zip(data, data):
                self.write(directory / path, data[key], volume.secret.default_mode)
        elif volume.projected:
            for name, content in self.service_account().items():
                self.write(directory / name, content.encode())
        elif volume.empty_dir is None and not volume.persistent_volume_claim:
            raise NotImplementedError(volume)

    def service_account(self):
        owner = {"kind": "Pod", "apiVersion": "v1", "name": self.pod.metadata.name, "uid": self.pod.metadata.uid}
        request = api.create_namespaced_service_account_token(self.pod.spec.service_account_name, self.namespace,
                                                              {"spec": {"audiences": [], "boundObjectRef": owner}})
        return {"token": request.status.token, "namespace": self.namespace,
                "ca.crt": Path("/run/stand-in/apiserver.crt").read_text()}

    def secret(self, name):
        with tolerating(404):
            return {key: base64.b64decode(value) for key, value in api.read_namespaced_secret(name, self.namespace).data.items()}
        raise CannotStart("CreateContainerConfigError")

    def environment(self):
        variables = {"PATH": os.environ["PATH"], "HOSTNAME": self.pod.metadata.name, "LANG": "C.UTF-8"}
        # Service links such as VR_PORT look like properties to Spring Boot, so they matter
        for service in [api.read_namespaced_service("kubernetes", "default"), *api.list_namespaced_service(self.namespace).items]:
            name, host, port = service.metadata.name.upper().replace("-", "_"), service.spec.cluster_ip, service.spec.ports[0].port
            if host != "None":
                variables |= {f"{name}_SERVICE_HOST": host, f"{name}_SERVICE_PORT": str(port), f"{name}_PORT": f"tcp://{host}:{port}"}
        for variable in self.spec.env or []:
            if (value := self.value(variable, variables)) is not None:
                variables[variable.name] = value
        return variables

    def value(self, variable, earlier):
        source = variable.value_from
        if source is None:
            return re.sub(r"\$\((\w+)\)", lambda reference: earlier.get(reference[1], reference[0]), variable.value or "")
        if source.field_ref:
            if label := re.fullmatch(r"metadata\.labels\['(.*)']", source.field_ref.field_path):
                return self.pod.metadata.labels.get(label[1], "")
            return {"metadata.name": self.pod.metadata.name, "metadata.namespace": self.namespace,
                    "spec.nodeName": self.pod.spec.node_name}[source.field_ref.field_path]
        data = self.secret(source.secret_key_ref.name)
        if source.secret_key_ref.optional and source.secret_key_ref.key not in data:
            return None
        return data[source.secret_key_ref.key].decode()

    @staticmethod
    def write(file, content, mode=0o644):
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content)
        file.chmod(mode)
        return file
