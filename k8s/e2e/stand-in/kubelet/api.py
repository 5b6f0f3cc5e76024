"""The connection to the API server."""

import contextlib
import datetime

from kubernetes import client, config

config.load_kube_config()
api = client.CoreV1Api()


def now():
    return datetime.datetime.now(datetime.UTC).isoformat(timespec="seconds")


@contextlib.contextmanager
def tolerating(*statuses):
    """Ends the block without an error if the API server answers with one of the given HTTP statuses."""
    try:
        yield
    except client.ApiException as error:
        if error.status not in statuses:
            raise
