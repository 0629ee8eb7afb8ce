"""A test fixture: a local cluster of real servers, with its live console."""
from __future__ import annotations

import http.client
import json
import os
import re
import signal
import subprocess
import tempfile
import sys
import time
from typing import Any, Callable

sys.path.append(os.path.join(os.path.dirname(os.path.realpath(__file__)), "../.."))
from learn.ports import Ports  # noqa: E402

# The stages whose servers are in the test's working directory.
STAGES = sorted(name for name in os.listdir(".")
                if os.path.isfile(os.path.join(name, "server")))
DEADLINE_S = 60


class Console:
    """Runs a stage's server with --console. The cluster stops at the end of the `with` block."""
    server = "server"

    def __init__(self, stage: str, *options: str) -> None:
        self.stage = stage
        self.ports = Ports()
        self.base = self.ports.base
        self.temporary = tempfile.TemporaryDirectory()  # for the data that the cluster keeps
        self.process = subprocess.Popen(
            [os.path.join(stage, self.server), "--console", "--base-port",
             str(self.base), *options],
            stdout=subprocess.PIPE, stdin=subprocess.DEVNULL, text=True,
            env={**os.environ, "TMPDIR": self.temporary.name})
        self.output: list[str] = []
        assert self.process.stdout
        for line in self.process.stdout:
            self.output.append(line.rstrip("\n"))
            if line.startswith("http://"):
                break
        self.address = self.output[-1]
        found = re.fullmatch(r"http://127\.0\.0\.1:(\d+)/#(\w+)", self.address)
        assert found, self.output
        self.port, self.token = int(found[1]), found[2]
        self.host = f"127.0.0.1:{self.port}"

    def __enter__(self) -> Console:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()
        self.temporary.cleanup()

    def stop(self) -> int:
        """Stops the cluster as Ctrl-C does, and returns the server's exit status."""
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGINT)
        status = self.process.wait(DEADLINE_S)
        assert self.process.stdout
        self.process.stdout.close()
        self.ports.release()
        return status

    def ask(self, method: str, path: str, body: object = None,
            **headers: str | None) -> tuple[int, Any, Any]:
        """Sends a request to the console. Returns its response's status, headers and body.

        A JSON body is parsed. In `headers`, "_" stands for "-", and None omits a header.
        """
        sent: dict[str, str | None] = {"Host": self.host,
                                       "X-Console-Token": self.token}
        for name, value in headers.items():
            sent[name.replace("_", "-")] = value
        connection = http.client.HTTPConnection("127.0.0.1", self.port,
                                                timeout=DEADLINE_S)
        connection.putrequest(method, path, skip_host=True)
        text = b"" if body is None else json.dumps(body).encode()
        sent["Content-Length"] = str(len(text))
        for name, value in sent.items():
            if value is not None:
                connection.putheader(name, value)
        connection.endheaders(text)
        response = connection.getresponse()
        data = response.read().decode()
        connection.close()
        is_json = response.getheader("Content-Type", "").startswith(
            "application/json;")
        return response.status, response.headers, \
            json.loads(data) if is_json else data

    def events(self) -> list[dict[str, Any]]:
        """Returns all events of the cluster's trace so far."""
        return [json.loads(line)
                for line in self.ask("GET", "/api/trace")[2].splitlines()]

    def wait_for(self, what: str,
                 is_true: Callable[[list[dict[str, Any]]], object]) -> None:
        """Waits until is_true(events) holds. `what` names the condition if the wait times out."""
        end = time.monotonic() + DEADLINE_S
        while time.monotonic() < end:
            if is_true(self.events()):
                return
            time.sleep(0.1)
        raise AssertionError(f"no {what} within {DEADLINE_S} s")
