"""A correct server for docs/own_network.md, with a thread for each connection: kv_server.py PORT"""
import contextlib
import json
import socket
import sys
import threading
from typing import Dict

LINE_BYTES_MAX = 2 << 20
values: Dict[str, str] = {}


def respond(line: bytes) -> Dict[str, object]:
    with contextlib.suppress(ValueError, KeyError, TypeError):
        request = json.loads(line)
        if request["op"] == "put":
            values[request["key"]] = request["value"]
            return {"ok": True}
        if request["op"] == "get" and request["key"] in values:
            return {"ok": True, "value": values[request["key"]]}
        if request["op"] == "get":
            return {"ok": False, "error": "not_found"}
    return {"ok": False, "error": "bad_request"}


def serve(connection: socket.socket) -> None:
    """While sendall() waits, nothing is read: that is backpressure."""
    with contextlib.suppress(OSError), connection, connection.makefile("rb") as lines:
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while (line := lines.readline(LINE_BYTES_MAX + 1)).endswith(b"\n"):
            connection.sendall(json.dumps(respond(line)).encode() + b"\n")


listener = socket.create_server(("127.0.0.1", int(sys.argv[1])))  # It sets SO_REUSEADDR.
while True:
    threading.Thread(target=serve, args=(listener.accept()[0],)).start()
