"""A node under examination: an event goes in, an answer comes back. The examiner has no process,
file or clock of its own: all of that is behind a Program."""
from __future__ import annotations

import json
from typing import Any, Dict, Iterable, List, Protocol, Tuple

from learn.own_node.verdict import Fields, Mistake, NoAnswer

Entry = Tuple[int, str]  # term and command

# As the course's nodes have them: a tick has 10 ms.
ELECTION_TICKS = 15, 30
HEARTBEAT_TICKS = 5
LONG_BYTES = 60_000  # Some buffers end there.

# What the requests of Figures 2 and 13 must have, and of which type.
REQUESTS: Dict[str, Dict[str, type]] = {
    "request_vote": {"to": int, "term": int, "last_log_index": int, "last_log_term": int},
    "append_entries": {"to": int, "term": int, "prev_log_index": int, "prev_log_term": int,
                       "leader_commit": int, "entries": list, "read_round": int},
    "install_snapshot": {"to": int, "term": int, "last_included_index": int,
                         "last_included_term": int, "data": str},
}
ANSWER: Dict[str, type] = {"term": int, "vote_granted": bool, "success": bool, "commit_index": int,
          "index": int, "log": list, "snapshot": dict, "reads": list, "send": list}
ENTRY = {"term": int, "command": str}
SNAPSHOT = {"last_included_index": int, "last_included_term": int, "data": str}
TYPES = {int: "a whole number", bool: "true or false", list: "a list", str: "a string",
         dict: "an object"}


class Program(Protocol):
    """Runs the learner's program. start(), write() and read() may raise NoAnswer. If its files
    can't grow beyond so many blocks of 512 bytes, it ends while it writes."""
    directory: str  # what its files are in, and stay in

    def start(self, file_blocks_max: int = 0) -> None: ...
    def kill(self) -> None: ...
    def write(self, line: str) -> None: ...
    def read(self) -> str: ...


class Node:
    """One of a cluster: its program may die and start again, and knows what is in its files."""

    def __init__(self, program: Program, number: int = 1, size: int = 5,
                 election_ticks: Tuple[int, int] = ELECTION_TICKS,
                 heartbeat_ticks: int = HEARTBEAT_TICKS, seed: int = 0) -> None:
        self.program = program
        self.first_event: Fields = {
            "type": "start", "id": number, "nodes": [*range(1, size + 1)],
            "directory": program.directory, "restart": False,
            "election_ticks": election_ticks, "heartbeat_ticks": heartbeat_ticks, "seed": seed}
        self.talk: List[Tuple[Fields, str]] = []  # events and answers

    def start(self, file_blocks_max: int = 0) -> Fields:
        """For the first time, or after kill -9. Returns what it remembers."""
        self.program.kill()
        self.program.start(file_blocks_max)
        self.first_event["seed"] += 1  # Another one for each life.
        memory = self.tell(dict(self.first_event))
        self.first_event["restart"] = True
        return memory

    def tell(self, event: Fields) -> Fields:
        self.talk.append((event, ""))
        self.program.write(json.dumps(event))
        try:
            line = self.program.read()
        except NoAnswer as mistake:
            if len(json.dumps(event)) > LONG_BYTES:
                mistake.hint = "limits the length of a line. Entries can be long"
            raise
        self.talk[-1] = event, line
        return parse_answer(line)


def parse_answer(line: str) -> Fields:
    """All fields of the result have the types that the protocol says."""
    try:
        answer = json.loads(line)
    except (ValueError, RecursionError):
        answer = None
    if not isinstance(answer, dict):
        raise NoAnswer("that is not a JSON object. Write debug output to stderr")
    check_types(answer, ANSWER, "the response", is_whole=False)
    for entry in answer["log"]:
        check_types(entry, ENTRY, 'an entry in "log"')
    if "snapshot" in answer:
        check_types(answer["snapshot"], SNAPSHOT, '"snapshot"')
    for request in answer["send"]:
        kind = request.get("type") if isinstance(request, dict) else None
        if not isinstance(kind, str) or kind not in REQUESTS:
            raise NoAnswer(f'"send" is a list of objects whose "type" is {", ".join(REQUESTS)}')
        request.setdefault("read_round", 0)
        check_types(request, REQUESTS[kind], f'in "send", {kind}')
        for entry in request["entries"] if kind == "append_entries" else []:
            check_types(entry, ENTRY, 'an entry in "entries"')
    return answer


def check_types(fields: Any, types: Dict[str, type], name: str, is_whole: bool = True) -> None:
    if not isinstance(fields, dict):
        raise NoAnswer(f"{name} is not an object")
    for field, wanted in types.items():
        value = fields.get(field)
        if isinstance(value, float) and value.is_integer():
            value = int(value)
        if value is None and (wanted in (list, str)):
            value = wanted()  # Go writes null for an empty list.
        if value is None:
            if is_whole:
                raise NoAnswer(f'{name} has no "{field}"', "", "looks up an entry that is not there"
                               if field == "prev_log_term" else "")
            fields.pop(field, None)
        elif type(value) is not wanted or isinstance(value, int) and value < 0:
            raise NoAnswer(f'{name} has a "{field}" that is not {TYPES[wanted]}', "",
                           "uses 32-bit integers" if isinstance(value, int) and value < 0 else "")
        else:
            fields[field] = value


class Log:
    """Each entry since the first one. A snapshot's data are the entries that it replaces."""

    def __init__(self, entries: Iterable[Entry] = ()) -> None:
        self.entries = list(entries)

    def remember(self, memory: Fields) -> None:
        """What a node says when it starts."""
        self.entries = entries_of(memory.get("snapshot", {"last_included_index": 0}))
        self.entries += [(entry["term"], entry["command"]) for entry in memory["log"]]

    def matches(self, index: int, term: int) -> bool:
        return index == 0 or (index <= len(self.entries) and
                              self.entries[index - 1][0] == term)

    def snapshot(self, index: int) -> Fields:
        return {"type": "snapshot", "last_included_index": index,
                "data": json.dumps(self.entries[:index])}

    def store(self, request: Fields, answer: Fields) -> Fields:
        """The node with this log has answered so. Returns the event for the one that has
        asked. Here a result is a message of its own, so it says what the paper's leader
        knows: up to where the logs match, or may match."""
        result = {name: answer[name] for name in ("vote_granted", "success") if name in answer}
        result.update({"type": request["type"] + "_result", "from": request["to"],
                       "term": answer.get("term", 0)})
        if request["type"] == "append_entries":
            prev = request["prev_log_index"]
            result["match_index"] = max(0, min(prev - 1, len(self.entries)))
            if answer.get("success"):  # AppendEntries 3 and 4
                for index, entry in enumerate(request["entries"], prev + 1):
                    if not self.matches(index, entry["term"]):
                        self.entries[index - 1:] = [(entry["term"], entry["command"])]
                result["match_index"] = prev + len(request["entries"])
            # To the leader of an older term, this says nothing of a read in the present one.
            is_current = result["term"] == request["term"]
            result["read_round"] = request["read_round"] if is_current else 0
        if request["type"] == "install_snapshot":
            index = request["last_included_index"]
            is_taken = answer.get("term") == request["term"]
            result["match_index"] = index if is_taken else 0
            if is_taken and not self.matches(index, request["last_included_term"]):
                self.entries = entries_of(request)  # InstallSnapshot 7
        return result


def entries_of(snapshot: Fields) -> List[Entry]:
    """The data are the examiner's own, if the node has not changed them."""
    index = snapshot["last_included_index"]
    try:
        entries = [(int(term), str(command))
                   for term, command in json.loads(snapshot["data"])] if index else []
    except (ValueError, TypeError, RecursionError):
        entries = []
    if len(entries) != index:
        raise Mistake(f'expected a snapshot with the "data" that it got for entry {index}',
                      "snapshot", "cuts or changes long data, or keeps it with another index")
    return entries
