#!/usr/bin/env python3
"""Nobody reads a real server's log output, so its event loop hangs. Its health checks say so."""
import contextlib
import http.client
import os
import pathlib
import sys
import tempfile
import unittest

from logging_test import for_each_stage_with

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from learn.bzl_tables import what_has  # noqa: E402
from learn.ports import Ports  # noqa: E402
from tests.support.servers import DEADLINE_SECONDS, Process, wait_for  # noqa: E402

HANGS = "event loop hangs"


class Cluster(contextlib.ExitStack):
    """Node 1 leads node 2. Each logs into a pipe, which has room for all lines of a test."""

    def __init__(self, stage, log_level):
        super().__init__()
        self.directory = self.enter_context(tempfile.TemporaryDirectory())
        self.ports = Ports()
        self.callback(self.ports.release)
        self.pipes = {}
        for node, timeout in (1, "1000:1500"), (2, "60000:60000"):
            options = ["--election-timeout-ms", timeout] if what_has(stage)["elections"] else []
            self.start(node, [f"{stage}/server", "--log-level", log_level, *options])

    def start(self, node, command):
        path = pathlib.Path(self.directory, f"pipe{node}")
        os.mkfifo(path)
        self.pipes[node] = os.open(path, os.O_RDWR | os.O_NONBLOCK)
        self.callback(os.close, self.pipes[node])
        self.enter_context(Process(
            [*command, "--nodes", "2", "--id", str(node), "--data-dir", self.directory,
             "--base-port", str(self.ports.base), "--request-timeout-ms", "1000"], log=path))

    def fill_pipe(self, node):
        with contextlib.suppress(BlockingIOError):
            while True:
                os.write(self.pipes[node], b"\n")

    def empty_pipe(self, node):
        os.read(self.pipes[node], 1 << 20)

    def send(self, node, path, method="GET", body=None):
        connection = http.client.HTTPConnection("127.0.0.1", self.ports.base + node,
                                                DEADLINE_SECONDS)
        connection.request(method, path, body)
        return contextlib.closing(connection)

    def ask(self, *request):
        """Returns the response's status and body as one text."""
        try:
            with self.send(*request) as connection:
                response = connection.getresponse()
                return f"{response.status} {response.read().decode()}"
        except ConnectionRefusedError:
            return "not started yet"

    def put(self):
        return self.ask(1, "/v1/kv/k", "PUT", '{"value": "v"}')

    def wait_for(self, node, path, text):
        wait_for(lambda: f"{text!r} in {self.ask(node, path)}",
                 lambda: text in self.ask(node, path))

    def wait_until_ready(self):
        wait_for(lambda: f"a put: {self.put()}", lambda: self.put().startswith("200 "))
        for node in 1, 2:
            self.wait_for(node, "/readyz", "200 ")


class HangingLoopTest(unittest.TestCase):
    @for_each_stage_with("http")
    def test_a_follower_is_not_ready_until_its_loop_goes_on(self, stage):
        with Cluster(stage, "debug") as cluster:
            cluster.wait_until_ready()

            cluster.fill_pipe(2)
            cluster.put()  # At this level, the follower logs each entry.

            cluster.wait_for(2, "/readyz", HANGS)
            self.assertRegex(cluster.ask(2, "/healthz"), "^200 ")
            if what_has(stage)["elections"]:
                self.assertRegex(cluster.ask(2, "/v1/kv/k"), f"^503 .*{HANGS}")

            cluster.empty_pipe(2)
            wait_for("recovery", lambda: HANGS not in cluster.ask(2, "/readyz"))

    @for_each_stage_with("members")
    def test_each_check_and_each_failed_request_of_a_leader_has_the_same_reason(self, stage):
        with Cluster(stage, "information") as cluster:
            cluster.wait_until_ready()

            cluster.fill_pipe(1)
            with cluster.send(1, "/v1/snapshot", "POST"):  # The loop logs each snapshot.
                cluster.wait_for(1, "/leaderz", HANGS)

            for path in "/leaderz", "/readyz", "/v1/kv/k", "/v1/kv":
                self.assertRegex(cluster.ask(1, path), f"^503 .*{HANGS}")
            self.assertRegex(cluster.put(), f"^504 .*{HANGS}")
            self.assertRegex(cluster.ask(1, "/metrics"), r"raft_has_leader\{.*\} 0")


if __name__ == "__main__":
    unittest.main()
