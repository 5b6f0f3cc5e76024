"""Runs the commands of the runbook, docs/operations/kubernetes*.md, groups.md and witnesses.md, and no others."""

import json
import logging
import re
import subprocess
from pathlib import Path

K8S = Path(__file__).resolve().parents[2]
OPERATIONS = K8S.parent / "docs" / "operations"
PAGES = [*sorted(OPERATIONS.glob("kubernetes*.md")), OPERATIONS / "groups.md", OPERATIONS / "witnesses.md"]


class Section:
    """A section of the runbook, as an operator follows it for one group."""

    def __init__(self, title, directory, namespace, overlay):
        self.title = title
        self.directory = directory
        self.variables = f"NS={namespace} OVERLAY={overlay}"

    def run(self, command, replace=None, fails=False):
        """Runs a command that this section contains, with the given placeholders or pod names replaced, and returns its output."""
        assert command in commands_of(self.title), f"'{self.title}' in the runbook does not have the command: {command}"
        for example, actual in (replace or {}).items():
            command = command.replace(example, actual)
        # The first line of the block sets the variables, and the others define the functions
        functions = blocks_of("Runbook")[0].partition("\n")[2]
        logging.info("%s: $ %s", self.title, command)
        result = subprocess.run(["bash", "-c", "\n".join([self.variables, functions, command])], cwd=self.directory,
                                stdin=subprocess.DEVNULL, capture_output=True, text=True)
        logging.info("%s", (result.stdout + result.stderr).strip())
        assert fails is None or fails == (result.returncode != 0), f"{command} ended with {result.returncode}: {result.stderr}"
        return result.stderr if fails else result.stdout

    def json(self, command, replace=None):
        """Runs a command that asks a pod, and returns the answer, which is empty if the pod gave none."""
        return json.loads(self.run(command, replace, fails=None).strip() or "{}")

    def run_block(self):
        """Runs the section's first block of commands."""
        return self.run(blocks_of(self.title)[0])


def text_of(title):
    sections = (re.search(rf"(?ms)^#+ {title}\n(.*?)(?=^##|\Z)", page.read_text()) for page in PAGES)
    return next(section[1] for section in sections if section)


def blocks_of(title):
    return re.findall(r"(?ms)^```shell\n(.*?)^```", text_of(title))


def commands_of(title):
    blocks = blocks_of(title)
    return [*blocks, *"".join(blocks).splitlines(), *re.findall(r"(?<!`)`([^`\n]+)`", text_of(title))]
