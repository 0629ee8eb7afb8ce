"""tickets.py with the explicit protocol of ../docs/own_machine.md."""
import json
import pathlib
import sys

print('{"protocol": "raft-state-machine/1"}', flush=True)
seats: "dict[str, str]" = {}
for request in map(json.loads, sys.stdin):
    kind, result = request["kind"], ""
    if kind == "snapshot":
        pathlib.Path(request["file"]).write_text(json.dumps(seats))
    elif kind == "restore":
        seats = json.loads(pathlib.Path(request["file"]).read_text())
    else:
        word, seat, *who = request["text"].split()
        if kind == "apply" and word == "book":
            seats.setdefault(seat, who[0])
        result = seats.get(seat, "free")
    print(json.dumps({"id": request["id"], "result": result}), flush=True)
