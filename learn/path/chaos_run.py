"""A chaos run: three clients put and get at real servers, while a script injects faults.

finale_acts.py has the scripts. After each fault, a script waits for more acknowledged writes, so a
slow machine makes the run longer, but not easier. Each event is printed as a line of narration,
next to the nodes' states.
"""
import concurrent.futures
import contextlib
import http.client
import itertools
import json
import random
import re
import textwrap
import threading
import time
from collections.abc import Callable, Collection
from typing import Any

from learn.hunts import record
from learn.hunts.recordings import Operation
from learn.practice.cluster import LONGEST_SECONDS, Cluster, comes_true
from learn.practice.terminal import Terminal

LEGEND = "[leader]  (cut off)  x dead"

_ELECTION_MS_MAX = 1200
OPTIONS = ("--election-timeout-ms", f"600:{_ELECTION_MS_MAX}", "--enable-faults")

# Nodes that are cut off get the time for several elections, none of which may succeed.
_PARTITION_SECONDS = 3 * _ELECTION_MS_MAX / 1000

_CLIENTS = 3
# The operations on each key, before its final get. They are few, because a learner's
# linearizability checker may try every order.
_OPERATIONS_OF_A_KEY = 7
_PAUSE_SECONDS_MAX = 0.06  # between two operations of a client
_WRITES_AFTER_A_FAULT = 40
_POLL_SECONDS = 0.01


class Broken(Exception):
    """The cluster has stopped working, or has violated a guarantee; the message says how."""


def names_of(nodes: Collection[int]) -> str:
    """Returns a phrase such as "node 1", or "nodes 1, 2 and 3"."""
    *others, last = map(str, sorted(nodes))
    return f"nodes {', '.join(others)} and {last}" if others else f"node {last}"


def _why_ended(node: int, last_words: str) -> str:
    """Explains why a node has ended by itself. A server trusts its own code, so it may blame a lost
    disk or an operator. But in a chaos run, the code is the only suspect."""
    if found := re.search(r"node (\d+) leads term (\d+), but node (\d+) does", last_words):
        leaders = names_of([int(found[1]), int(found[3])])
        return (f"Two leaders! Node {node} has ended, because {leaders} both lead term {found[2]}. "
                "Raft prevents this as long as each node has one vote in a term, and any two "
                "quorums share a node.")
    return (f"Node {node} has ended by itself. No disk was lost, and nobody has changed its files. "
            f"Its last words: {last_words}")


def _connect(cluster: Cluster, node: int) -> contextlib.closing[record.Client]:
    """Returns an HTTP client of the node, which is closed at the end of a `with`."""
    host, port = cluster.clients[node]
    return contextlib.closing(record.Client(host, port, is_http=True))


class _Clients:
    """The workload. Each client sends its operations to any node of `reachable`. While `cut_off` is
    not empty, the first client uses those nodes instead. The script's thread replaces both sets."""

    def __init__(self, cluster: Cluster, key_prefix: str) -> None:
        self.reachable: frozenset[int] = frozenset()
        self.cut_off: frozenset[int] = frozenset()
        self.history: list[Operation] = []  # the history of all clients
        self.stopped = threading.Event()
        self._cluster = cluster
        self._key_prefix = key_prefix
        self._numbers = itertools.count()

    @property
    def writes(self) -> int:
        """The number of acknowledged writes."""
        return sum(one.kind == "put" and one.returned is not None for one in self.history[:])

    def work(self, is_first: bool) -> None:
        """Runs one client until `stopped` is set."""
        while not self.stopped.wait(random.uniform(0, _PAUSE_SECONDS_MAX)):
            nodes = self.cut_off if is_first and self.cut_off else self.reachable
            number = next(self._numbers)
            key = f"{self._key_prefix}{number // _OPERATIONS_OF_A_KEY}"
            if random.random() < 0.5:
                self.ask(nodes, "put", key, f"v{number}")
            else:
                self.ask(nodes, "get", key, "")

    def ask(self, nodes: Collection[int], kind: str, key: str, value: str) -> bool:
        """Sends the operation to the nodes in random order, until an attempt belongs in the
        history: a get that has a result, or a put that may have taken effect. Returns whether one
        did."""
        for node in random.sample(sorted(nodes), len(nodes)):
            with _connect(self._cluster, node) as client:
                invoked = time.monotonic_ns()
                response = client.call(kind, key, value)
                asked = Operation(key, kind, value, invoked, time.monotonic_ns())
            if learned := record.learned(asked, response):
                self.history += learned
                return True
        return False


class ChaosRun:
    """The operations with which a script injects faults and waits for the cluster. Each method that
    waits raises Broken if it times out, or if a node exits by itself."""

    def __init__(self, cluster: Cluster, terminal: Terminal, key_prefix: str) -> None:
        self.cluster = cluster
        self.up: set[int] = set()  # the nodes that are running
        self.leader = 0  # as find_leader() last found it; 0: none
        self._terminal = terminal
        self._clients = _Clients(cluster, key_prefix)
        self._dead: set[int] = set()
        self._cut_off: set[int] = set()
        # For each side of the partition: its highest log index when the partition began.
        self._log_ends: dict[frozenset[int], int] = {}

    def run(self, script: Callable[["ChaosRun"], None]) -> list[Operation]:
        """Runs the script while the clients work, and then reads each key once more. Returns the
        clients' history."""
        clients = self._clients
        with concurrent.futures.ThreadPoolExecutor(_CLIENTS) as pool:
            working = [pool.submit(clients.work, number == 0) for number in range(_CLIENTS)]
            try:
                script(self)
            finally:
                clients.stopped.set()
                self._terminal.status("")
        for client in working:
            client.result()
        for key in sorted({one.key for one in clients.history}):
            self.wait("to answer a get", lambda: clients.ask(clients.reachable, "get", key, ""))
        self._terminal.status("")
        return clients.history

    # Faults.

    def start(self, *nodes: int) -> None:
        for node in nodes:
            if not self.cluster.start(node):
                raise Broken(f"Node {node} does not start: {self.cluster.last_log_line(node)}")
            self.up.add(node)

    def kill(self, *nodes: int) -> None:
        for node in nodes:
            self.cluster.kill(node)
            self.up.remove(node)
            self._dead.add(node)
        self._clients.reachable -= set(nodes)

    def set_faults(self, node: int, **faults: object) -> None:
        """Replaces the node's faults. The arguments are the fields of PUT /v1/faults, such as
        `drop_to` and `drop_from`: the peers to and from which it drops all messages."""
        def is_set() -> bool:
            with contextlib.suppress(OSError, http.client.HTTPException):
                with contextlib.closing(self.send(node, "/v1/faults", faults)) as connection:
                    return connection.getresponse().status == 200
            return False

        self.wait(f"to answer a request at node {node}", is_set)

    def partition(self, cut_off: Collection[int]) -> None:
        """Splits the network, so that no message passes between these nodes and the others."""
        self._cut_off = set(cut_off)
        others = self.up - self._cut_off
        for node in self._cut_off:
            self.set_faults(node, drop_to=sorted(others), drop_from=sorted(others))
        for node in others:
            self.set_faults(node, drop_to=sorted(cut_off), drop_from=sorted(cut_off))
        self._clients.reachable -= self._cut_off
        self._clients.cut_off = frozenset(cut_off)
        self._log_ends = {
            frozenset(side): max(self._status_field(node, "last_log_index") for node in side)
            for side in (self._cut_off, others)}

    def heal(self) -> None:
        """Removes all network faults. Raises Broken if both sides of a partition have committed."""
        self._check_no_split_brain()
        self._log_ends = {}
        self._cut_off = set()
        self._clients.cut_off = frozenset()
        for node in self.up:
            self.set_faults(node)

    def send(self, node: int, path: str, body: object) -> http.client.HTTPConnection:
        """Sends a PUT, and does not wait for the response."""
        connection = http.client.HTTPConnection(*self.cluster.clients[node], timeout=5)
        # The cluster is an ExitStack, so this closes the connection when the cluster ends.
        self.cluster.callback(connection.close)
        connection.request("PUT", path, json.dumps(body), {"Content-Type": "application/json"})
        return connection

    # Waiting and watching.

    def status(self, node: int) -> dict[str, Any]:
        """Returns the node's status, which is empty if the node does not respond."""
        with _connect(self.cluster, node) as client:
            return client.call("status")

    def find_leader(self) -> int:
        """Returns the leader with the latest term among the nodes that are not cut off, or 0."""
        statuses = {node: self.status(node) for node in self.up - self._cut_off}
        leaders = [(status["term"], node) for node, status in statuses.items()
                   if status.get("role") == "leader"]
        _, self.leader = max(leaders, default=(0, 0))
        return self.leader

    def serve(self, narration: str, nodes: Collection[int] = ()) -> None:
        """Waits until the cluster has acknowledged more writes and has a leader, and prints the
        narration of the last fault. The clients use `nodes`, by default all that they can reach."""
        self._clients.reachable = frozenset(nodes or self.up - self._cut_off)
        writes = self._clients.writes + _WRITES_AFTER_A_FAULT
        end = time.monotonic() + (_PARTITION_SECONDS if self._cut_off else 0)

        def has_served() -> bool:
            return (self._clients.writes >= writes and time.monotonic() >= end
                    and self.find_leader() != 0)

        try:
            self.wait("to acknowledge more writes", has_served, narration)
        finally:
            self.tell(narration)

    def wait(self, what: str, condition: Callable[[], object], narration: str = "") -> None:
        """Waits until the condition holds, and shows `narration` meanwhile. `what` completes the
        error message "The cluster has failed ...", as in "to take snapshots"."""
        def holds() -> bool:
            self._terminal.status(self._nodes() + (narration or f"Waiting for the cluster {what}."))
            for node in self.up:
                if self.cluster.has_ended(node):
                    raise Broken(_why_ended(node, self.cluster.last_log_line(node)))
            return bool(condition())

        if not comes_true(holds, pause_seconds=_POLL_SECONDS):
            self._check_no_split_brain()
            raise Broken(f"The cluster has failed {what} for {LONGEST_SECONDS} s.")

    def _status_field(self, node: int, field: str) -> int:
        """Waits until the node responds, and returns a numeric field of its status."""
        status: dict[str, Any] = {}

        def responds() -> bool:
            status.update(self.status(node))
            return field in status

        self.wait(f"to answer a request at node {node}", responds)
        return int(status[field])

    def _check_no_split_brain(self) -> None:
        """Raises Broken after a split brain. An entry that was created on one side of the partition
        never reaches the other side. So if both commit such entries, their committed logs
        differ."""
        commits = {side: max(self.status(node).get("commit_index", 0) for node in side)
                   for side in self._log_ends}
        if not commits or any(commits[side] <= end for side, end in self._log_ends.items()):
            return
        one, other = commits
        raise Broken(
            "Two leaders! No message has crossed the partition, and yet each side has had a "
            f"leader that committed new entries: {names_of(one)} up to entry {commits[one]}, and "
            f"{names_of(other)} up to entry {commits[other]}. Only one of these logs can "
            "survive, so committed entries are lost. Raft prevents this as long as any two "
            "quorums share a node, and here two quorums did not.")

    # Output.

    def tell(self, narration: str) -> None:
        """Prints a line of narration, after the nodes' states."""
        indent = len(self._nodes())
        lines = textwrap.wrap(narration, max(20, self._terminal.width - indent))
        self._terminal.status("")
        self._terminal.write(
            self._nodes(self._terminal.paint) + f"\n{' ' * indent}".join(lines) + "\n")

    def _nodes(self, paint: Callable[[str, str], str] = lambda _, text: text) -> str:
        """Returns the start of a line: each node's state, and the number of acknowledged writes."""
        def shown(node: int) -> str:
            if node not in self.up:
                return paint("red", " x ") if node in self._dead else paint("dim", " · ")
            if node in self._cut_off:
                return paint("yellow", f"({node})")
            return paint("green", f"[{node}]" if node == self.leader else f" {node} ")

        return f"  {''.join(map(shown, self.cluster.clients))}{self._clients.writes:5} writes  "
