"""Records histories of puts and gets for the linearizability checker of hunt 9. The server is a
running stage, or a learner's own server with the protocol of docs/own_network.md.

For each new key, one client puts two values at the leader. During the second put, two
clients get the key three times each, at other nodes if there are any.
"""
import concurrent.futures
import contextlib
import http.client
import json
import re
import secrets
import socket
import time
from typing import Any

from learn.hunts.recordings import ABSENT, Operation
from learn.practice.course import Failure

OWN_SERVER = "own_server"  # in place of the name of a stage
_TIMEOUT_SECONDS = 2
_NO_RESPONSE = (OSError, ValueError, http.client.HTTPException)


class Client:
    """A client of one node. It speaks HTTP or, up to stage 3, lines of JSON."""

    def __init__(self, host: str, port: int, is_http: bool) -> None:
        self.address = host, port
        self.is_http = is_http
        self._socket: socket.socket | None = None

    def close(self) -> None:
        if self._socket:
            self._socket.close()
        self._socket = None

    def call(self, op: str, key: str = "", value: str = "") -> dict[str, Any]:
        """Sends "status", "get" or "put". Returns the response, or {} if there is no valid one."""
        try:
            if not self._socket:
                self._socket = socket.create_connection(self.address, _TIMEOUT_SECONDS)
            exchange = self._by_http if self.is_http else self._by_line
            response = json.loads(exchange(self._socket, op, key, value))
        except _NO_RESPONSE:
            self.close()
            return {}
        return response if isinstance(response, dict) else {}

    def _by_http(self, connected: socket.socket, op: str, key: str, value: str) -> bytes:
        connection = http.client.HTTPConnection(*self.address)
        connection.sock = connected
        if op == "put":
            connection.request("PUT", f"/v1/kv/{key}", json.dumps({"value": value}).encode(),
                               {"Content-Type": "application/json"})
        else:
            connection.request("GET", f"/v1/kv/{key}" if key else "/v1/status")
        return connection.getresponse().read()

    def _by_line(self, connected: socket.socket, op: str, key: str, value: str) -> bytes:
        # Exactly as docs/own_network.md shows it: a learner's server need not parse JSON.
        fields = {name: text for name, text in [("op", op), ("key", key), ("value", value)] if text}
        connected.sendall(json.dumps(fields, separators=(",", ":")).encode() + b"\n")
        with connected.makefile("rb") as lines:
            return lines.readline()


def record(addresses: list[tuple[str, int]], keys: int) -> tuple[str, list[Operation]]:
    """Runs the clients on `keys` new keys. Returns the name of the stage, and the operations that
    the clients saw. Times are in microseconds."""
    stage, leader, others = _find_nodes(addresses)
    read_nodes = ((others or [leader]) * 2)[:2]  # A single node serves both readers.
    readers = [Client(*node.address, node.is_http) for node in read_nodes]
    run_id, start = secrets.token_hex(3), time.monotonic_ns()

    def call_each(client: Client, kind: str, key: str, values: list[str]) -> list[Operation]:
        seen = []
        for value in values:
            invoked = (time.monotonic_ns() - start) // 1000
            response = client.call(kind, key, value)
            seen += learned(Operation(key, kind, value, invoked,
                                      (time.monotonic_ns() - start) // 1000), response)
        return seen

    operations: list[Operation] = []
    with concurrent.futures.ThreadPoolExecutor(3) as pool, contextlib.ExitStack() as stack:
        for client in [leader, *readers]:
            stack.callback(client.close)
        for key in (f"hunt-{run_id}-{number}" for number in range(keys)):
            operations += call_each(leader, "put", key, ["a"])
            put = pool.submit(call_each, leader, "put", key, ["b"])
            gets = [pool.submit(call_each, reader, "get", key, [""] * 3) for reader in readers]
            operations += [op for future in [put, *gets] for op in future.result()]
            if not any(op.returned is not None for op in put.result()):
                break  # The leader is gone.
            if stage == OWN_SERVER and not any(get.result() for get in gets):
                break  # Otherwise the gets of each further key would also time out.
    if stage == OWN_SERVER and not any(op.kind == "get" for op in operations):
        raise Failure("your server has given no valid response to a get. It must serve three "
                      "connections at a time; ./practice server tests that")
    return stage, operations


def learned(asked: Operation, response: dict[str, Any]) -> list[Operation]:
    """Returns the operation to record for this request and its response, in a list. The list is
    empty for a get that failed, and for a put that surely had no effect."""
    if asked.kind == "get":
        found = ABSENT if response.get("error") == "not_found" else response.get("value")
        if found is None:
            return []
        # A buggy server may return anything, but a value in a recording must be a single word.
        word = re.sub(r"[^!-~]", "_", str(found)) or '""'
        return [Operation(asked.key, "get", word, asked.invoked, asked.returned)]
    if response.get("outcome") == "not_executed":
        return []
    return [asked if response.get("ok")
            else Operation(asked.key, "put", asked.value, asked.invoked, None)]


def _find_nodes(addresses: list[tuple[str, int]]) -> tuple[str, Client, list[Client]]:
    """Returns the stage's name, a client of the leader, and clients of the other nodes that
    respond."""
    nodes = {}
    for address in addresses:
        for client in Client(*address, is_http=True), Client(*address, is_http=False):
            status = client.call("status")
            client.close()
            if not client.is_http and status.get("error") == "bad_request":
                status = {"stage": OWN_SERVER}  # A learner's server has no status request.
            if "stage" in status:
                nodes[client] = status
                break
    if not nodes:
        raise Failure("no node responds at " + ", ".join(
            f"{host}:{port}" for host, port in addresses) +
            "; start a stage with ./play, or name your own server with --server HOST:PORT")
    for client, status in nodes.items():
        if status.get("role", "leader") == "leader":  # A single server has no role.
            return str(status["stage"]), client, [node for node in nodes if node is not client]
    raise Failure("none of the nodes is the leader; name all of them, or try again")
