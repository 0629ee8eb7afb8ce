"""Adapts the prompt of stage 1's client to docs/own_network.md:
course_client.py CLIENT PORT TIMEOUT_MS

For each JSON request on stdin, it prints the response, or else "unknown" if the request may have
reached the server, and "not_executed" if it has not."""
import json
import subprocess
import sys

program, port, timeout_ms = sys.argv[1:]
client = None
for line in sys.stdin.buffer:
    client = client or subprocess.Popen(
        [program, f"--server=127.0.0.1:{port}", f"--timeout-ms={timeout_ms}", "--json"],
        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert client.stdin and client.stdout
    request = json.loads(line)
    client.stdin.write(" ".join(f'"{word}"' for word in request.values()).encode() + b"\n")
    client.stdin.flush()
    printed = client.stdout.readline()
    response = json.loads(printed) if printed.startswith(b"{") else {}
    if not response:
        sys.stderr.buffer.write(printed)
        printed = b"unknown\n" if b"may or may not" in printed else b"not_executed\n"
    # A failure ends the client's run, so the next request needs a new client.
    is_absent_key = request["op"] == "get" and response.get("error") == "not_found"
    if not response.get("ok") and not is_absent_key:
        client.communicate()
        client = None
    sys.stdout.buffer.write(printed)
    sys.stdout.flush()
