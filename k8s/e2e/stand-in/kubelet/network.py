"""What a network plugin does for a pod."""

import contextlib
import ipaddress
import itertools
import subprocess
from pathlib import Path

GATEWAY = "10.244.0.1"


@contextlib.contextmanager
def pod_network(node_address):
    """Creates a network namespace on the node's bridge, and yields its address, which is also its name."""
    address = allocate(node_address)
    link = "pod" + address.rpartition(".")[2]
    ip(f"netns add {address}")
    ip(f"link add {link} up master pods type veth peer name eth0 netns {address}")
    for command in ("link set lo up", "link set eth0 up", f"address add {address}/16 dev eth0", f"route add default via {GATEWAY}"):
        ip(f"-netns {address} {command}")
    try:
        yield address
    finally:
        ip(f"link delete {link}")
        ip(f"netns delete {address}")


def allocate(node_address):
    """Returns an address that no pod has had, not even before the node was restarted."""
    for offset in itertools.count(1):
        address = str(ipaddress.ip_address(node_address) + offset)
        with contextlib.suppress(FileExistsError):
            Path("/run/stand-in/addresses", address).mkdir(parents=True)
            return address


def ip(command):
    subprocess.run(["ip", *command.split()], check=True)
