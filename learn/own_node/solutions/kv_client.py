"""A correct client for docs/own_network.md: kv_client.py PORT TIMEOUT_MS

It reads one JSON request from each line of stdin, and prints each result as a line."""
import json
import random
import select
import socket
import sys
import time

LINE_BYTES_MAX = 2 << 20
connection = None


def seconds_left(deadline: float) -> float:
    """Returns the time until `deadline`. Raises TimeoutError if it has passed."""
    if (seconds := deadline - time.monotonic()) <= 0:
        raise TimeoutError
    return seconds


def call(request: bytes) -> bytes:
    """Sends a request, with retries. Returns the response, "unknown" or "not_executed"."""
    global connection
    deadline, pause_s = time.monotonic() + int(sys.argv[2]) / 1000, 0.01
    while True:
        may_have_been_sent = False
        try:
            # An idle connection is readable only if the server has closed it.
            if connection and select.select([connection], [], [], 0)[0]:
                connection.close()
                connection = None
            connection = connection or socket.create_connection(
                ("127.0.0.1", int(sys.argv[1])), seconds_left(deadline))
            connection.settimeout(seconds_left(deadline))
            may_have_been_sent = True
            connection.sendall(request)
            response = b""
            while not response.endswith(b"\n"):
                connection.settimeout(seconds_left(deadline))
                if not (piece := connection.recv(1 << 16)):
                    raise ConnectionError("the server has closed the connection")
                response += piece
                if len(response) > LINE_BYTES_MAX:
                    raise ConnectionError("the response is too long")
            return response
        except OSError:
            if connection:  # A late response must not be taken for the next one.
                connection.close()
            connection = None
        if may_have_been_sent and json.loads(request)["op"] != "get":
            return b"unknown\n"
        if time.monotonic() + pause_s > deadline:
            return b"not_executed\n"
        time.sleep(random.uniform(pause_s / 2, pause_s))
        pause_s = min(2 * pause_s, 1)


for line in sys.stdin.buffer:
    sys.stdout.buffer.write(call(line))
    sys.stdout.flush()
