"""Adapts the prompt of stage 1's client to docs/own_network.md:
course_client.py CLIENT PORT TIMEOUT_MS

For each JSON request on stdin, it prints the response, or else "unknown" if the request may have
reached the server, and "not_executed" if it has not."""
import json
import subprocess
import sys

program, port, timeout_ms = sys.argv[1:]
client = subprocess.Popen(
    [program, f"--server=127.0.0.1:{port}", f"--timeout-ms={timeout_ms}", "--json"],
    stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
assert client.stdin and client.stdout
for line in sys.stdin.buffer:
    client.stdin.write(" ".join(f'"{word}"' for word in json.loads(line).values()).encode() + b"\n")
    client.stdin.flush()
    printed = client.stdout.readline()
    if not printed.startswith(b"{"):
        sys.stderr.buffer.write(printed)
        printed = b"unknown\n" if b"may or may not" in printed else b"not_executed\n"
    sys.stdout.buffer.write(printed)
    sys.stdout.flush()
