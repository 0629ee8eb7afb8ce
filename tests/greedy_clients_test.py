#!/usr/bin/env python3
"""A stress test: greedy clients can't take a node past the memory bound of docs/api.md, or keep
an honest client from being served.

A greedy client pipelines requests, and may never read the responses, or never finish a request.
The honest client renews a lock meanwhile. A seed chooses the mix of greedy clients; SEED=N
replays it.

The output shows the honest client's highest latency, which is meaningful only on an idle
machine.
"""
import contextlib
import json
import multiprocessing
import os
import pathlib
import random
import resource
import selectors
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from http.client import HTTPConnection

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from tests.support.servers import Server, wait_for, write_cluster_file  # noqa: E402

MIB = 1 << 20
BOUND_BYTES = 768 * MIB  # for 1,000 connections
IDLE_BYTES = 160 * MIB  # the additional memory that a node may keep after the clients have left
PURE_MIXES = 7  # With the seeds up to this one, all greedy clients are alike.
LARGE = "x" * 1_000_000
# A conflict response with this value just fits into the memory that each connection has for
# itself.
MEDIUM = '"' * 8000


def line(op, **fields):
    return json.dumps({"op": op, **fields}).encode() + b"\n"


def http(method, target, headers="", **fields):
    body = json.dumps(fields) if fields else ""
    return (f"{method} {target} HTTP/1.1\r\nHost: localhost\r\n{headers}"
            f"Content-Length: {len(body)}\r\n\r\n{body}").encode()


class Lines:
    """The JSON-lines protocol of the early stages. An instance is the honest client.

    `requests` are for greedy clients, and `unfinished` is a request without its end.
    """

    stages = ["stage0_kv", "stage3_log_repl"]
    unfinished = line("put", key="k", value=LARGE)[:-100]
    requests = [line("put", key="k", value=LARGE), line("get", key="large"),
                line("cas", key="large", expected="no", value="v"), line("put", key="k", value="v"),
                line("cas", key="medium", expected="no", value="v"), line("cas", key="k", expected="no", value="v")]

    def __init__(self, node):
        with socket.create_connection(node.client_address, 600) as connection:
            self.file = connection.makefile("rwb")  # keeps the connection open

    def ask(self, request):
        self.file.write(request)
        self.file.flush()
        return json.loads(self.file.readline())

    def renew(self, expected):
        return self.ask(line("cas", key="lock", expected=expected, value="me"))

    def poll(self):
        return self.ask(line("get", key="lock"))

    def close(self):
        self.file.close()


class Http:
    """The HTTP API of the later stages, with the same members as Lines."""

    stages = ["stage4_cluster_client", "stage8_membership"]
    unfinished = http("PUT", "/v1/kv/k", value=LARGE)[:-100]
    session = "Raft-Client-Id: c\r\nRaft-Serial: 1\r\n"
    requests = [http("PUT", "/v1/kv/k", value=LARGE), http("GET", "/v1/kv/large"),
                http("PUT", "/v1/kv/large", expected="no", value="v"), http("PUT", "/v1/kv/k", value="v"),
                http("PUT", "/v1/kv/medium", expected="no", value="v"), http("GET", "/v1/kv?prefix=large"),
                http("PUT", "/v1/kv/k", expected="no", value="v"),
                http("PUT", "/v1/kv/large", session, expected="no", value="v"),
                http("PUT", "/v1/kv/large", session, value=LARGE[:9])]

    def __init__(self, node):
        self.connection = HTTPConnection(*node.client_address, timeout=600)
        self.has_leases = node.stage == "stage8_membership"

    def ask(self, method, target, **fields):
        self.connection.request(method, target, json.dumps(fields) if fields else None)
        return json.load(self.connection.getresponse())

    def renew(self, expected):
        method, lease = ("POST", {"ttl_s": 60}) if self.has_leases else ("PUT", {})
        return self.ask(method, "/v1/kv/lock", expected=expected, value="me", **lease)

    def poll(self):
        """Reads the lock. It has changed since entry 1, so a long poll returns at once."""
        long_poll = "&changed_after=1" if self.has_leases else ""
        return self.ask("GET", "/v1/kv?prefix=lock" + long_poll)

    def close(self):
        self.connection.close()


class Greedy:
    """A client that pipelines its requests, and reads the responses only if `reads` is true."""

    def __init__(self, address, requests, reads):
        # Use Ethernet's segment size and a small window. Otherwise the kernel would buffer
        # megabytes for each client, which the node should have to hold.
        self.socket = socket.socket()
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 1400)
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 16384)
        self.socket.connect(address)
        self.socket.setblocking(False)
        self.unsent = [memoryview(request) for request in requests]
        self.reads = reads

    def events(self):
        return ((selectors.EVENT_READ if self.reads else 0)
                | (selectors.EVENT_WRITE if self.unsent else 0))

    def act(self, events):
        try:
            if events & selectors.EVENT_READ:
                self.reads = bool(self.socket.recv(MIB))
            while events & selectors.EVENT_WRITE and self.unsent:
                self.unsent[-1] = self.unsent[-1][self.socket.send(self.unsent[-1]):]
                if self.unsent[-1]:
                    break
                self.unsent.pop()
        except BlockingIOError:
            pass
        except ConnectionError:
            self.unsent, self.reads = [], False


def drive(clients):
    """Runs the greedy clients, in another process so that the GIL does not delay the honest one."""
    with selectors.DefaultSelector() as selector:
        for client in clients:
            selector.register(client.socket, client.events(), client)
        while True:
            for key, events in selector.select(0.1):
                key.data.act(events)
                if not key.data.events():
                    selector.unregister(key.fileobj)
                elif key.data.events() != key.events:
                    selector.modify(key.fileobj, key.data.events(), key.data)


class Node(Server):
    def __init__(self, stage, directory):
        super().__init__(int(stage[len("stage")]), 1, directory)
        self.stage, self.directory = stage, directory
        options = []
        if stage != "stage0_kv":
            write_cluster_file(directory / "cluster", "greedy", [self])
            options.append(f"--cluster={directory}/cluster")
        if stage == "stage8_membership":
            options.append(f"--snapshot-log-bytes={8 * MIB}")
        self.start([f"{stage}/server", "--log-level=none", *options], is_traced=False)

    def client(self, *words, value=None):
        limit = [] if self.stage == "stage0_kv" else ["--timeout-ms=30000"]
        return subprocess.run([f"{self.stage}/client", "--server", self.member["client"],
                               *limit, *words],
                              input=value, text=True, stdout=subprocess.PIPE, check=True).stdout

    def large_value(self):
        """A large request may be refused while others fill the budget, but not forever."""
        for _ in range(30):
            with contextlib.suppress(subprocess.CalledProcessError):
                return self.client("get", "large")
        return None

    def memory(self, field):
        """Returns a field of /proc/PID/status, in bytes.

        It subtracts the log's size for a stage before 7, which keeps its whole log in memory.
        """
        status = pathlib.Path(f"/proc/{self.process.pid}/status").read_text()
        log = 0 if self.stage == "stage8_membership" else sum(
            file.stat().st_size for file in self.directory.glob("*/*.log"))
        return int(status.split(field + ":")[1].split()[0]) * 1024 - log


def mix_of(protocol, node, count, seed):
    """Yields `count` greedy clients.

    With the first seeds, all clients are alike, and so exhaust one part of the node's memory
    budget. Later seeds give random mixes.
    """
    rng = random.Random(f"{seed} {node.stage} {count}")
    if seed <= PURE_MIXES:
        kinds = [protocol.requests[seed - 2]]
        reader_share = 0
        unfinished_share = 1 if seed == 1 else 0
        pipeline_depth = 500
    else:
        kinds = rng.sample(protocol.requests, rng.choice([2, 4]))
        reader_share = rng.choice([0, 0.5, 1])
        unfinished_share = rng.choice([0, 0.3])
        pipeline_depth = rng.choice([1, 40, 40])
    for _ in range(count):
        if count > 1 and rng.random() < unfinished_share:
            is_peer = node.stage == "stage8_membership" and rng.random() < 0.5
            yield Greedy(node.peer_address if is_peer else node.client_address,
                         [protocol.unfinished], False)
        else:
            requests = rng.choices(kinds, k=2000 if count == 1 else pipeline_depth)
            yield Greedy(node.client_address, requests, rng.random() < reader_share)


class GreedyClientsTest(unittest.TestCase):
    def hold_the_lock(self, honest, seconds):
        """Renews and reads the lock for `seconds`, and returns the highest latency in seconds.

        On a busy machine a write may time out, but it must never be refused for lack of memory,
        or find its lock gone.
        """
        longest, end = 0, time.monotonic() + seconds
        while time.monotonic() < end:
            for request in lambda: honest.renew("me"), honest.poll:
                start = time.monotonic()
                response = request()
                longest = max(longest, time.monotonic() - start)
                self.assertIn(response.get("error"), (None, "timeout"), response)
            time.sleep(0.05)
        return longest

    def play(self, protocol, node, count, seed):
        node.client("put", "large", "--file=-", value=LARGE)
        node.client("put", "medium", MEDIUM)
        if protocol is Http:  # Make a large conflict response the session's stored result.
            with socket.create_connection(node.client_address) as first:
                first.sendall(Http.requests[-2])
                first.recv(1)
        honest = self.enterContext(contextlib.closing(protocol(node)))
        self.assertTrue(honest.renew(None)["ok"])
        before = node.memory("VmRSS")
        clients = list(mix_of(protocol, node, count, seed))
        driver = multiprocessing.get_context("fork").Process(target=drive, args=(clients,))
        driver.start()
        try:
            longest = self.hold_the_lock(honest, 5 if count > 1 else 1)
            self.assertTrue(node.large_value() == LARGE + "\n")
        finally:
            driver.kill()
            driver.join()
            for client in clients:
                client.socket.close()
        peak = node.memory("VmHWM") - before
        print(f"seed {seed}, {node.stage}, {count} clients: {peak // MIB} MiB at the peak, "
              f"{longest:.2f} s for the honest client", flush=True)
        self.assertLess(peak, BOUND_BYTES)
        wait_for(lambda: f"the release of {(node.memory('VmRSS') - before) // MIB} MiB",
                 lambda: node.memory("VmRSS") - before <= IDLE_BYTES, seconds=60)

    def setUp(self):
        files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        if files < 5000:
            self.skipTest("SKIPPED: 1,000 clients need a limit of 5,000 open files")
        resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))

    def test_the_memory_of_small_clients_is_released(self):
        """Small requests reserve nothing in the memory budget, yet their memory must be freed.

        The keys that are written meanwhile keep the top of the heap in use.
        """
        with tempfile.TemporaryDirectory() as directory, \
                contextlib.closing(Node("stage8_membership", pathlib.Path(directory))) as node:
            node.client("put", "first", "v")
            honest = self.enterContext(contextlib.closing(Http(node)))
            before = node.memory("RssAnon")
            with contextlib.ExitStack() as crowd:
                for number in range(1000):
                    client = crowd.enter_context(socket.create_connection(node.client_address))
                    client.sendall(http("PUT", "/v1/kv/k", value="v" * 15_000)[:-1])
                    if number % 40 == 39:
                        response = honest.ask("PUT", f"/v1/kv/{number}", value="v" * 4000)
                        self.assertTrue(response["ok"])
                taken = node.memory("RssAnon") - before
            wait_for(f"the release of half of {taken // MIB} MiB",
                     lambda: node.memory("RssAnon") - before <= taken / 2, seconds=60)

    def test_a_node_stays_within_its_bound_and_serves_others(self):
        for seed in [int(os.environ["SEED"])] if "SEED" in os.environ else range(1, PURE_MIXES + 3):
            for protocol in Lines, Http:
                for stage in protocol.stages:
                    for count in 1, 1000:
                        with self.subTest(seed=seed, stage=stage, clients=count), \
                                tempfile.TemporaryDirectory() as directory, \
                                contextlib.closing(Node(stage, pathlib.Path(directory))) as node:
                            self.play(protocol, node, count, seed)


if __name__ == "__main__":
    unittest.main()
