"""Groups that run the bank of the library's tests, and callers that transfer money between its accounts."""

import collections
import graphlib
import itertools
import logging
import random
import time
from typing import NamedTuple

import requests

from cluster import PortForward, eventually
from group import Group
from load import TIMEOUT_SECONDS, Load

ACCOUNTS = [f"account-{number}" for number in range(60)]
# Has its bookings in an ordinary map, and is the only account of the earlier release
JOURNAL = "journal"
WRITES_PER_JOURNAL_ENTRY = 5
# Nine callers share the machine with nine JVMs
PAUSE_SECONDS = 0.3
CALLS_PER_TOTAL = 20


class Transfer(NamedTuple):
    token: str
    accounts: list
    sent: float
    acknowledged: float


class Read(NamedTuple):
    sent: float
    answered: float
    # The length and the hash of each account's statement
    statements: dict


def check_strictly_serializable(statements, writes, reads):
    """Raises CycleError unless one order of the calls explains all statements and respects real time."""
    order = graphlib.TopologicalSorter()
    for tokens in statements.values():
        for earlier, later in itertools.pairwise(tokens):
            order.add(later, earlier)
    calls = {write.token: (write.sent, write.acknowledged) for write in writes}
    for number, read in enumerate(reads):
        calls[number] = (read.sent, read.answered)
        for account, (length, digest) in read.statements.items():
            assert hash(tuple(statements[account][:length])) == digest, f"A statement of {account} is not the start of the final one"
            order.add(number, *statements[account][:length][-1:])
            for unseen in statements[account][length:length + 1]:
                order.add(unseen, number)
    for earlier, later in itertools.pairwise(sorted(itertools.chain(*calls.values()))):
        order.add(("time", later), ("time", earlier))
    for call, (sent, answered) in calls.items():
        order.add(call, ("time", sent))
        order.add(("time", answered), call)
    order.prepare()


def read_statements(session, url, accounts):
    """Returns the tokens of each account, or nothing if the call fails."""
    if accounts == [JOURNAL]:
        response = session.get(f"{url}/journal", timeout=TIMEOUT_SECONDS)
        return {JOURNAL: response.json()} if response.ok else {}
    response = session.get(f"{url}/statements", params={"accounts": accounts}, timeout=TIMEOUT_SECONDS)
    return response.json() if response.ok else {}


class Transfers(Load):
    """A caller makes a transfer. It then reads the statements of the latest acknowledged transfer's accounts, or the total of all."""

    def __init__(self, namespace, password):
        self.accounts_of = {}
        self.statements_read = []
        super().__init__(namespace, password)

    def write(self, session, url, pod):
        time.sleep(PAUSE_SECONDS)
        number = next(self.numbers)
        token, response, sent = f"t{number}", None, time.monotonic()
        if number % WRITES_PER_JOURNAL_ENTRY != 0:
            accounts = self.accounts_of[token] = random.sample(ACCOUNTS, 2)
            response = session.post(f"{url}/transfers", params={"from": accounts[0], "to": accounts[1], "cents": 1, "token": token},
                                    timeout=TIMEOUT_SECONDS)
        if response is None or response.status_code == 404:
            accounts = self.accounts_of[token] = [JOURNAL]
            response = session.post(f"{url}/journal", params={"token": token}, timeout=TIMEOUT_SECONDS)
        if response.ok:
            self.writes.append(Transfer(token, accounts, sent, time.monotonic()))
        else:
            logging.info("Transfer %s at %s: %s %s", token, pod, response.status_code, response.text)
            self.unacknowledged += 1
        return response.ok

    def read(self, session, url, pod):
        if random.randrange(CALLS_PER_TOTAL) == 0:
            response = session.get(f"{url}/total", params={"accounts": ACCOUNTS}, timeout=TIMEOUT_SECONDS)
            if response.ok and response.json() != 0:
                self.errors.append(f"The total at {pod} is {response.text}")
            return
        accounts, sent = self.writes[-1].accounts, time.monotonic()
        if statements := read_statements(session, url, accounts):
            self.statements_read.append(
                Read(sent, time.monotonic(), {account: (len(tokens), hash(tuple(tokens))) for account, tokens in statements.items()}))

    def accounts_written(self):
        return {account for write in self.writes for account in write.accounts} - {JOURNAL}

    def forget_after(self, moment):
        """Stops expecting what a backup need not have, if it was requested at that moment."""
        self.writes = [write for write in self.writes if write.acknowledged < moment]
        self.statements_read = []

    def verify(self, pods, max_pause_seconds):
        """Stops the callers, and checks the final statements against all that was acknowledged or read."""
        self.await_writes()
        self.stop()
        assert self.errors == []
        statements = self.statements(pods[0])
        assert all(self.statements(pod) == statements for pod in pods[1:])
        booked = collections.defaultdict(list)
        for account, tokens in statements.items():
            for token in tokens:
                booked[token].append(account)
        assert [write for write in self.writes if write.token not in booked] == [], "Lost"
        assert [token for token, accounts in booked.items() if sorted(accounts) != sorted(self.accounts_of[token])] == [], "Half or twice"
        assert self.statements_read
        check_strictly_serializable(statements, self.writes, self.statements_read)
        pause = max(later - earlier for earlier, later in itertools.pairwise(sorted(write.acknowledged for write in self.writes)))
        print(f"\n{len(self.writes)} acknowledged transfers are booked once in both accounts. {self.unacknowledged} calls failed. "
              f"The longest pause was {pause:.1f} s.", end=" ")
        assert pause <= max_pause_seconds

    def statements(self, pod):
        with PortForward(self.namespace, pod) as forward:
            return (eventually(lambda: read_statements(requests, forward.url, ACCOUNTS), f"{pod} returns all statements")
                    | eventually(lambda: read_statements(requests, forward.url, [JOURNAL]), f"{pod} returns the journal"))


class Bank(Group):

    load_type = Transfers

    def switch_to(self, overlay, image):
        self.overlay = overlay
        self.edit_overlay(r"namespace: .*", f"namespace: {self.namespace}")
        self.set_image(image)

    def overview(self):
        return self.section("Add a group").json("vr 0 vr/groups")

    def await_groups(self, count):
        """Waits until that many groups are listed and have the slots that are due to them, and returns their IDs."""

        def balanced():
            overview = self.overview()
            groups = overview.get("groups", [])
            return len(groups) == count and overview.get("slotsToMove") == 0 and all(each["state"] == "active" for each in groups) and groups

        groups = eventually(balanced, f"the slots are spread over {count} groups")
        assert sum(each["slots"] for each in groups) == 4096
        assert all(each["entries"] > 0 for each in groups)
        return [each["id"] for each in groups]
