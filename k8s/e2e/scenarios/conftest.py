import logging
import os
import secrets
from pathlib import Path

import pytest

pytest.register_assert_rewrite("bank", "cluster", "group", "load", "runbook", "shop")

from cluster import Cluster
from group import Group

LOGS = Path(os.environ["E2E_LOGS"])


def pytest_configure(config):
    config.option.log_file = LOGS / "scenarios.log"
    config.option.log_file_format = "%(asctime)s %(message)s"


@pytest.fixture
def cluster():
    cluster = Cluster()
    yield cluster
    cluster.uncordon()
    cluster.power_on()


@pytest.fixture
def boot(cluster, request, tmp_path):
    """Returns a function that boots a group under load. The group is deleted after the scenario, whatever the outcome."""

    def boot_group(overlay, group_type=Group, image=None):
        scenario = request.node.originalname.removeprefix("test_").replace("_", "-")
        namespace = f"e2e-{scenario}-{secrets.token_hex(2)}"
        logging.info("===== %s", namespace)
        group = group_type(overlay, namespace, image or cluster.image, tmp_path / namespace)
        request.addfinalizer(group.delete)
        request.addfinalizer(lambda: group.save_diagnosis(LOGS / namespace))
        group.boot()
        return group

    return boot_group
