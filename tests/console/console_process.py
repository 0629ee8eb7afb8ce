"""A test fixture: a local cluster of real servers, with its live console."""
from __future__ import annotations

import http.client
import json
import os
import pathlib
import signal
import tempfile
import sys
from typing import Any, Callable

sys.path.append(os.path.join(os.path.dirname(os.path.realpath(__file__)), "../.."))
from learn.ports import Ports  # noqa: E402
from tests.support.servers import Process, wait_for  # noqa: E402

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
        self.options = options
        self._start()

    def _start(self) -> None:
        self.process = Process(
            [os.path.join(self.stage, self.server), "--console", "--base-port",
             str(self.base), *self.options],
            log=pathlib.Path(self.temporary.name, "stdout"), stderr=None,
            env={**os.environ, "TMPDIR": self.temporary.name})
        found = self.process.prints_before_exit(r"^(http://127\.0\.0\.1:(\d+)/#(\w+))\n")
        assert found, self.process.output()
        self.address, self.port, self.token = found[1], int(found[2]), found[3]
        self.host = f"127.0.0.1:{self.port}"

    def __enter__(self) -> Console:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()
        self.temporary.cleanup()

    def stop(self) -> int:
        """Stops the cluster as Ctrl-C does, and returns the server's exit status."""
        status = self.process.stop(signal.SIGINT, DEADLINE_S)
        self.ports.release()
        return status

    def restart(self) -> None:
        """Stops the cluster, and starts a new one on the same ports."""
        self.process.stop(signal.SIGINT, DEADLINE_S)
        pathlib.Path(self.temporary.name, "stdout").unlink()
        self._start()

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
        wait_for(what, lambda: is_true(self.events()), DEADLINE_S)
