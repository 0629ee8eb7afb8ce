"""Runs a cluster of three real server processes, for ./practice break and for the finale.

A cluster has a loopback address of its own, 127.x.y.z. So `ss` can list only this cluster's
sockets, and no other program takes the port of a node that is down.
"""
import contextlib
import json
import pathlib
import random
import socket
import subprocess
import tempfile
import time
from collections.abc import Callable, Sequence
from typing import Any

from learn.practice.course import Failure
from learn.practice.link import Address, Link, ethernet_socket

NODES = (1, 2, 3)
LONGEST_SECONDS = 60  # the time limit of any wait; far more than a healthy cluster needs
_TIME_WAIT = "06"  # the code of this TCP state in /proc/net/tcp


def text_of(address: Address) -> str:
    return f"{address[0]}:{address[1]}"


def comes_true(condition: Callable[[], object], seconds: float = LONGEST_SECONDS,
               pause_seconds: float = 0.2) -> bool:
    """Polls the condition. Returns True once it holds, or False after `seconds`."""
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(pause_seconds)
    return True


class Cluster(contextlib.ExitStack):
    """A context manager that kills all its nodes on exit.

    `server` is the server program; the stage's client must be in the same directory. Unless
    `megabits_per_second` is 0, the nodes reach each other through a Link, which limits the
    bandwidth to that. The `spares` are the ids of further nodes, which start without members and
    wait to be added.
    """

    def __init__(self, server: pathlib.Path, options: Sequence[str],
                 megabits_per_second: float, spares: Sequence[int] = ()) -> None:
        super().__init__()
        self.server = server
        self.host = "127." + ".".join(str(random.randint(1, 254)) for _ in range(3))
        self.directory = pathlib.Path(self.enter_context(
            tempfile.TemporaryDirectory(prefix="raft-break-")))
        self.timeout_seconds: float = LONGEST_SECONDS  # the client's timeout
        self.slowest_seconds = 0.0  # the duration of the slowest request so far
        self._options = ["--request-timeout-ms", f"{LONGEST_SECONDS}000", *options]
        self._processes: dict[int, subprocess.Popen[bytes]] = {}
        with contextlib.ExitStack() as reserved:
            def free_port() -> Address:
                port = reserved.enter_context(socket.create_server((self.host, 0)))
                return self.host, port.getsockname()[1]

            # Each node's address for clients, and its address for other nodes.
            self.clients = {node: free_port() for node in (*NODES, *spares)}
            self.peers = {node: free_port() for node in self.clients}
            self.links = {
                node: self.enter_context(contextlib.closing(
                    Link(self.peers[node], megabits_per_second)))
                for node in NODES if megabits_per_second}

    def start_all(self) -> int:
        """Starts the three nodes. Returns the leader's id, once it has committed color = red."""
        for node in NODES:
            if not self.start(node):
                raise Failure(f"node {node} does not start: {self.last_log_line(node)}")

        def leads(node: int) -> bool:
            return (self.status(node).get("role") == "leader"
                    and self.put(node, "color", "red") == "ok")

        deadline = time.monotonic() + LONGEST_SECONDS
        while not (leader := next(filter(leads, NODES), 0)):
            if time.monotonic() > deadline:
                raise Failure("the cluster commits nothing; is the machine overloaded?")
            time.sleep(0.5)
        return leader

    def start(self, node: int) -> bool:
        """Starts the node, and waits until it serves clients. Returns False if it never does."""
        # The node reaches the other nodes through their links, if they have any.
        peers = {other: link.address for other, link in self.links.items() if other != node}
        members = [{"id": member, "client": text_of(self.clients[member]),
                    "peer": text_of(peers.get(member, self.peers[member]))}
                   for member in sorted({*NODES, node})]
        file = self.directory / f"cluster-{node}.json"
        file.write_text(json.dumps({"cluster_id": "experiment", "nodes": members}))
        join = [] if node in NODES else ["--join"]
        with open(self.log(node), "ab") as log:
            process = self._processes[node] = subprocess.Popen(
                [str(self.server), "--id", str(node), "--cluster", str(file),
                 "--data-dir", str(self.directory), *self._options, *join],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.callback(process.wait)
        self.callback(process.kill)
        return (comes_true(lambda: process.poll() is not None or self.status(node))
                and process.poll() is None)

    def has_ended(self, node: int) -> bool:
        return self._processes[node].poll() is not None

    def kill(self, node: int) -> None:
        self._processes[node].kill()
        self._processes[node].wait()

    def client_command(self, node: int) -> list[str]:
        return [str(self.server.with_name("client")),
                "--server", text_of(self.clients[node])]

    def put(self, node: int, key: str, value: str) -> str:
        """Puts the value. Returns "ok", or the first part of the client's error message."""
        return self.ask(node, ["put", key, "--file", "-"], value) or "ok"

    def get(self, node: int, key: str) -> str:
        """Returns the key's value, or the first part of the client's error message."""
        return self.ask(node, ["get", key])

    def status(self, node: int) -> dict[str, Any]:
        """Returns the node's status; {} if the node is down."""
        with socket.socket() as probe:
            if probe.connect_ex(self.clients[node]) != 0:
                return {}
        output = self.ask(node, ["--json", "status"])
        return dict(json.loads(output)) if output.startswith("{") else {}

    def connect(self, node: int, by_ethernet: bool = False) -> socket.socket:
        """Opens a client's connection to the node, which stays open until the cluster ends. With
        `by_ethernet`, it uses an ethernet_socket()."""
        connection = self.enter_context(ethernet_socket() if by_ethernet else socket.socket())
        connection.settimeout(LONGEST_SECONDS)
        connection.connect(self.clients[node])
        return connection

    def pid(self, node: int) -> int:
        return self._processes[node].pid

    def memory_mb(self, node: int) -> int:
        status = pathlib.Path(f"/proc/{self.pid(node)}/status").read_text("utf-8")
        return int(status.partition("VmRSS:")[2].split()[0]) // 1000

    def peer_sockets_in_time_wait(self) -> int:
        """Counts the sockets in TIME-WAIT whose remote end is a node's peer address."""
        host = socket.inet_aton(self.host)[::-1].hex().upper()
        peers = {f"{host}:{port:04X}" for _, port in self.peers.values()}
        rows = map(str.split, pathlib.Path("/proc/net/tcp").read_text().splitlines())
        return sum(remote in peers and state == _TIME_WAIT for _, _, remote, state, *_ in rows)

    def log(self, node: int) -> pathlib.Path:
        return self.directory / f"node-{node}.log"

    def last_log_line(self, node: int) -> str:
        return self.log(node).read_text("utf-8", "replace").strip().rpartition("\n")[2]

    def ask(self, node: int, arguments: list[str], stdin: str = "") -> str:
        """Runs the client against the node, with `stdin` as its input. Returns the client's output,
        or the first part of its error message."""
        began = time.monotonic()
        timeout = ["--timeout-ms", f"{1000 * self.timeout_seconds:.0f}"]
        done = subprocess.run([*self.client_command(node), *timeout, *arguments],
                              input=stdin, capture_output=True, text=True, check=False)
        self.slowest_seconds = max(self.slowest_seconds, time.monotonic() - began)
        return done.stdout.strip() if done.returncode == 0 else (
            done.stderr.strip().partition(";")[0] or "error")
