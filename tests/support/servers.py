"""One real server: its process, its files, and requests to it. Each request is sent once."""
import collections
import contextlib
import http.client
import json
import pathlib
import signal
import socket
import subprocess
import time
from collections.abc import Callable
from typing import Any

from learn import processes
from learn.ports import reserve_port

Json = dict[str, Any]

DEADLINE_SECONDS = 30
_PAUSE_SECONDS_MIN, _PAUSE_SECONDS_MAX = 0.02, 0.15


def wait_until(condition: Callable[[], object]) -> bool:
    """Polls the condition until it is true. Returns False if the deadline passes first."""
    deadline = time.monotonic() + DEADLINE_SECONDS
    pause = _PAUSE_SECONDS_MIN
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(pause)
        pause = min(2 * pause, _PAUSE_SECONDS_MAX)
    return True


class Server:
    """A server process, which runs after start(). A request returns {} if its connection fails."""

    def __init__(self, stage: int, node: int, directory: pathlib.Path) -> None:
        self._stage = stage
        self._ports = [reserve_port(), reserve_port()]
        self._client_port, peer_port = (port.getsockname()[1] for port in self._ports)
        self.member: Json = {"id": node, "client": f"127.0.0.1:{self._client_port}",
                             "peer": f"127.0.0.1:{peer_port}"}
        self.data = directory / f"node-{node}"
        self._output = directory / f"output-{node}"
        self._trace = directory / f"trace-{node}"
        self._process: subprocess.Popen[bytes] | None = None
        self._events: dict[str, list[Json]] = collections.defaultdict(list)
        self._trace_bytes = 0  # how much of the trace is parsed into _events

    def close(self) -> None:
        self.kill()
        for reserved in self._ports:
            reserved.close()

    def start(self, command: list[str]) -> None:
        """Starts the server. Returns when it serves requests, or has exited."""
        self.kill()
        self._trace.write_bytes(b"")
        self._events.clear()
        self._trace_bytes = 0
        with open(self._output, "wb") as output:
            self._process = processes.start(
                [*command, "--id", str(self.member["id"]), "--data-dir", str(self.data.parent),
                 "--trace", str(self._trace)],
                stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        if not wait_until(lambda: self.has_ended() or self.status()):
            raise TimeoutError(f"a server does not start: {self.output()}")

    def kill(self) -> None:
        if self._process and self.is_running():
            processes.end(self._process)
        self._process = None

    def set_paused(self, is_paused: bool) -> None:
        assert self._process
        self._process.send_signal(signal.SIGSTOP if is_paused else signal.SIGCONT)

    def is_running(self) -> bool:
        return self._process is not None and self._process.poll() is None

    def has_ended(self) -> bool:
        """Whether the process has exited by itself, and not by kill()."""
        return self._process is not None and not self.is_running()

    def output(self) -> str:
        """Returns what the process has printed since its last start."""
        return self._output.read_text()

    def traced(self, event: str, **fields: object) -> list[Json]:
        """Returns the matching events since the server's last start: see common/trace/trace.h."""
        with open(self._trace, "rb") as file:
            file.seek(self._trace_bytes)
            while (line := file.readline()).endswith(b"\n"):
                self._trace_bytes += len(line)
                written = json.loads(line)
                self._events[written["event"]].append(written)
        return [found for found in self._events[event] if fields.items() <= found.items()]

    def status(self) -> Json:
        return self._line({"op": "status"}) if self._stage < 4 else self.http("GET", "/v1/status")

    def ask(self, verb: str, key: str, **fields: str) -> Json:
        """Sends a get, put, delete or cas, and returns the response."""
        if self._stage < 4:
            return self._line({"op": verb, "key": key, **fields})
        return self.http("PUT" if verb == "cas" else verb.upper(), f"/v1/kv/{key}", fields)

    def stored_value(self, key: str) -> str | None:
        """Returns the value in the server's own store, by a stale read."""
        query = "" if self._stage < 4 else "?consistency=stale"
        return self.ask("get", key + query).get("value")

    def http(self, method: str, path: str, body: Json | None = None) -> Json:
        connection = http.client.HTTPConnection("127.0.0.1", self._client_port)
        with contextlib.suppress(OSError, http.client.HTTPException), \
                contextlib.closing(connection):
            connection.request(method, path, json.dumps(body) if body else None)
            return dict(json.load(connection.getresponse()))
        return {}

    def _line(self, request: Json) -> Json:
        """Sends a request in the JSON-lines protocol of the stages before 4."""
        with contextlib.suppress(OSError), \
                socket.create_connection(("127.0.0.1", self._client_port)) as connection, \
                connection.makefile("rb") as lines:
            connection.sendall(json.dumps(request).encode() + b"\n")
            return dict(json.loads(lines.readline() or "{}"))
        return {}
