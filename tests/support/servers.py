"""Starts, awaits and stops real servers. Every Python test does that with this module.

A Server is one node, with ports and files of its own. A Process runs any command line, such as that
of a local cluster. tests/support/server_process.h does the same for tests in C++.
"""
from __future__ import annotations

import collections
import contextlib
import http.client
import json
import pathlib
import re
import signal
import socket
import subprocess
import time
from collections.abc import Callable, Iterable, Sequence
from typing import Any, TypeVar

from learn import processes
from learn.ports import reserve_port

Json = dict[str, Any]
Result = TypeVar("Result")

DEADLINE_SECONDS = 120  # Only a failing test waits so long, or one on a very busy machine.
_PAUSE_SECONDS_MIN, _PAUSE_SECONDS_MAX = 0.02, 0.15


def wait_until(condition: Callable[[], Result], seconds: float = DEADLINE_SECONDS) -> Result:
    """Polls the condition, and returns its first true result, or a false one after `seconds`."""
    deadline = time.monotonic() + seconds
    pause = _PAUSE_SECONDS_MIN
    while not (result := condition()) and time.monotonic() <= deadline:
        time.sleep(pause)
        pause = min(2 * pause, _PAUSE_SECONDS_MAX)
    return result


def wait_for(what: str | Callable[[], str], condition: Callable[[], Result | None],
             seconds: float = DEADLINE_SECONDS) -> Result:
    """As wait_until(), but fails the test after `seconds`. `what` names the condition in that
    failure. As a function, it can show the state at that time."""
    result = wait_until(condition, seconds)
    if not result:
        raise AssertionError(f"waited {seconds} s for {what() if callable(what) else what}")
    return result


class Process(subprocess.Popen[bytes]):
    """A running command. It is killed with its child processes at the end of the `with` block."""

    def __init__(self, command: Sequence[str | pathlib.Path], log: pathlib.Path | None = None,
                 **options: Any) -> None:
        """Its stdout and stderr are appended to the file `log`, which processes may share. Without
        one, they are the test's. `options` are passed to Popen, and may redirect either."""
        self._log = log
        with contextlib.ExitStack() as files:
            file = files.enter_context(open(log, "ab")) if log else None
            options = {"stdin": subprocess.DEVNULL, "stdout": file, "stderr": file, **options}
            super().__init__(command, start_new_session=True, **options)

    def __exit__(self, *exception: Any) -> None:
        self.end()
        super().__exit__(*exception)

    def end(self) -> None:
        """Kills the process and its child processes, unless it has exited."""
        if self.poll() is None:
            processes.end(self)

    def stop(self, how: signal.Signals = signal.SIGTERM, seconds: float = DEADLINE_SECONDS) -> int:
        """Sends the signal to this process alone, and returns its exit status."""
        self.send_signal(how)
        return self.wait(seconds)

    def output(self) -> str:
        """Returns the text of `log`."""
        assert self._log
        return self._log.read_text(encoding="utf-8")

    def wait_for_output(self, pattern: str) -> re.Match[str]:
        """Waits until `log` has the pattern, in which ^ and $ match at each line."""
        return wait_for(lambda: f"{pattern!r} in\n{self.output()}",
                        lambda: re.search(pattern, self.output(), re.MULTILINE))

    def prints_before_exit(self, pattern: str) -> re.Match[str] | None:
        """As wait_for_output(), but returns None if the process exits without printing that."""
        def search() -> re.Match[str] | None:
            return re.search(pattern, self.output(), re.MULTILINE)

        wait_for(lambda: f"an exit, or {pattern!r} in\n{self.output()}",
                 lambda: self.poll() is not None or search())
        return search()


class Server:
    """A server process, which runs after start(). A request returns {} if its connection fails."""

    def __init__(self, stage: int, node: int, directory: pathlib.Path) -> None:
        self._stage = stage
        self._ports = [reserve_port(), reserve_port()]
        self.client_address, self.peer_address = (port.getsockname() for port in self._ports)
        self.member: Json = {"id": node, "client": "%s:%d" % self.client_address,
                             "peer": "%s:%d" % self.peer_address}
        self.data = directory / f"node-{node}"
        self.process: Process | None = None
        self._output = directory / f"output-{node}"
        self._trace = directory / f"trace-{node}"
        self._events: dict[str, list[Json]] = collections.defaultdict(list)
        self._trace_bytes = 0  # how much of the trace is parsed into _events

    def close(self) -> None:
        self.kill()
        for reserved in self._ports:
            reserved.close()

    def start(self, command: Sequence[str | pathlib.Path], is_traced: bool = True) -> None:
        """Starts the server. Returns when it serves requests, or has exited. From stage 2 on,
        `command` must lead it to its addresses: see write_cluster_file()."""
        self.kill()
        self._output.write_bytes(b"")
        self._trace.write_bytes(b"")
        self._events.clear()
        self._trace_bytes = 0
        trace = ["--trace", str(self._trace)] if is_traced else []
        self.process = Process([*command, *self._own_options(), *trace], self._output)
        wait_for(lambda: f"a server to start: {self.output()}",
                 lambda: self.has_ended() or self.status())

    def _own_options(self) -> list[str]:
        if self._stage < 2:  # The only server is node 1.
            return ["--base-port", str(self.client_address[1] - 1)]
        data = ["--data-dir", str(self.data.parent)] if self._stage >= 3 else []
        return ["--id", str(self.member["id"]), *data]

    def kill(self) -> None:
        if self.process:
            self.process.end()
        self.process = None

    def set_paused(self, is_paused: bool) -> None:
        assert self.process
        self.process.send_signal(signal.SIGSTOP if is_paused else signal.SIGCONT)

    def is_running(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def has_ended(self) -> bool:
        """Whether the process has exited by itself, and not by kill()."""
        return self.process is not None and not self.is_running()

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
        connection = http.client.HTTPConnection(*self.client_address)
        with contextlib.suppress(OSError, http.client.HTTPException), \
                contextlib.closing(connection):
            connection.request(method, path, json.dumps(body) if body else None)
            return dict(json.load(connection.getresponse()))
        return {}

    def _line(self, request: Json) -> Json:
        """Sends a request in the JSON-lines protocol of the stages before 4."""
        with contextlib.suppress(OSError), \
                socket.create_connection(self.client_address) as connection, \
                connection.makefile("rb") as lines:
            connection.sendall(json.dumps(request).encode() + b"\n")
            return dict(json.loads(lines.readline() or "{}"))
        return {}


def write_cluster_file(path: pathlib.Path, cluster_id: str, servers: Iterable[Server]) -> None:
    """Writes the file for the option --cluster."""
    path.write_text(json.dumps({"cluster_id": cluster_id,
                                "nodes": [server.member for server in servers]}))
