"""The protocol of the node under test: it reads a JSON event, and prints a JSON response.

docs/own_node.md defines the fields. All access to processes, files and clocks is behind the
interface Program, so that tests can run a node in-process."""
from __future__ import annotations

import json
from typing import Iterable, List, Optional, Protocol, Sequence, Tuple, Union

from learn.own_node.raft.configuration import Configuration, configuration_of
from learn.own_node.raft.response import BadResponse, parse_answer
from learn.own_node.verdict import Fields, Mistake, NoAnswer

Content = Union[str, Configuration]  # of an entry: a command, "" for a no-op, or a configuration
Entry = Tuple[int, Content]  # with its term

# The timeouts of the course's own nodes, in ticks of 10 ms.
ELECTION_TICKS = 15, 30
HEARTBEAT_TICKS = 5
LONG_BYTES = 60_000  # A longer line may exceed a line reader's default limit of 64 KiB.


class Program(Protocol):
    """Runs the learner's program. start(), write() and read() may raise NoAnswer.

    `file_blocks_max`, unless 0, limits the size of its files, in blocks of 512 bytes. A write
    beyond the limit is torn, as by a crash."""
    directory: str  # holds the node's files, also across restarts

    def start(self, file_blocks_max: int = 0) -> None: ...
    def kill(self) -> None: ...
    def write(self, line: str) -> None: ...
    def read(self) -> str: ...


class Node:
    """The node under test. It may be killed and restarted, and keeps only its files."""

    def __init__(self, program: Program, node_id: int = 1, nodes: Sequence[int] = (1, 2, 3, 4, 5),
                 election_ticks: Tuple[int, int] = ELECTION_TICKS,
                 heartbeat_ticks: int = HEARTBEAT_TICKS, seed: int = 0) -> None:
        self.program = program
        self.first_event: Fields = {
            "type": "start", "id": node_id, "nodes": [*nodes],
            "directory": program.directory, "restart": False,
            "election_ticks": election_ticks, "heartbeat_ticks": heartbeat_ticks, "seed": seed}
        self.transcript: List[Tuple[Fields, str]] = []  # each event, and its response

    def start(self, file_blocks_max: int = 0) -> Fields:
        """Starts the program, or kills and restarts it. Returns the state that it has recovered."""
        self.program.kill()
        self.program.start(file_blocks_max)
        self.first_event["seed"] += 1  # Each restart gets a new seed.
        memory = self.tell(dict(self.first_event))
        self.first_event["restart"] = True
        return memory

    def tell(self, event: Fields) -> Fields:
        """Sends an event, and returns the parsed response."""
        self.transcript.append((event, ""))
        self.program.write(json.dumps(event))
        try:
            line = self.program.read()
        except NoAnswer as mistake:
            if len(json.dumps(event)) > LONG_BYTES:
                mistake.hint = "limits the length of a line. Entries can be long"
            raise
        self.transcript[-1] = event, line
        try:
            return parse_answer(line)
        except BadResponse as error:
            raise NoAnswer(str(error), hint=error.hint) from None


class Log:
    """A whole log, from index 1. A snapshot's data is the JSON of the entries that it replaces."""

    def __init__(self, entries: Iterable[Entry] = (), founders: Iterable[int] = ()) -> None:
        """`founders` are the members before the first entry."""
        self.entries = list(entries)
        self.first_configuration = configuration_of(founders)

    def configuration_index(self, last: Optional[int] = None) -> int:
        """Returns the index of the latest configuration, up to the entry `last`. 0 for none."""
        for index in range(len(self.entries[:last]), 0, -1):
            if not isinstance(self.entries[index - 1][1], str):
                return index
        return 0

    def configuration(self, last: Optional[int] = None) -> Configuration:
        """Returns the configuration that counts if the log ends at `last`, by default its end."""
        index = self.configuration_index(last)
        if not index:
            return self.first_configuration
        content = self.entries[index - 1][1]
        assert not isinstance(content, str)
        return content

    def remember(self, memory: Fields) -> None:
        """Loads the snapshot and the log from a node's response to "start"."""
        self.entries = entries_of(memory.get("snapshot", {"last_included_index": 0}))
        self.entries += [entry_of(fields) for fields in memory["log"]]

    def matches(self, index: int, term: int) -> bool:
        return index == 0 or (index <= len(self.entries) and
                              self.entries[index - 1][0] == term)

    def snapshot(self, index: int) -> Fields:
        """Returns the event that lets a node replace the entries up to `index` with a snapshot."""
        return {"type": "snapshot", "last_included_index": index,
                "data": json.dumps(self.entries[:index])}

    def store(self, request: Fields, answer: Fields) -> Fields:
        """Applies an RPC to this log, given its node's response. Returns the sender's result event.

        Unlike in the paper, a result is a message of its own. So it includes match_index: the last
        index at which the logs match, or after a rejection may match."""
        result = {name: answer[name] for name in ("vote_granted", "success") if name in answer}
        result.update({"type": request["type"] + "_result", "from": request["to"],
                       "term": answer.get("term", 0)})
        if request["type"] == "append_entries":
            prev = request["prev_log_index"]
            result["match_index"] = max(0, min(prev - 1, len(self.entries)))
            if answer.get("success"):  # AppendEntries 3 and 4
                for index, entry in enumerate(request["entries"], prev + 1):
                    if not self.matches(index, entry["term"]):
                        self.entries[index - 1:] = [entry_of(entry)]
                result["match_index"] = prev + len(request["entries"])
            # A result for a request of an older term must not confirm a read of the current term.
            is_current = result["term"] == request["term"]
            result["read_round"] = request["read_round"] if is_current else 0
        if request["type"] == "install_snapshot":
            index = request["last_included_index"]
            is_taken = answer.get("term") == request["term"]
            result["match_index"] = index if is_taken else 0
            if is_taken and not self.matches(index, request["last_included_term"]):
                self.entries = entries_of(request)  # InstallSnapshot 7
        return result


def entry_of(fields: Fields) -> Entry:
    """Converts an entry from the protocol's JSON."""
    if "configuration" in fields:
        return fields["term"], configuration_of(*fields["configuration"])
    return fields["term"], fields["command"]


def fields_of(entry: Entry) -> Fields:
    """Converts an entry to the protocol's JSON."""
    term, content = entry
    if isinstance(content, str):
        return {"term": term, "command": content}
    return {"term": term, "command": "", "configuration": content}


def entries_of(snapshot: Fields) -> List[Entry]:
    """Decodes a snapshot's data. Raises Mistake if they are not the entries up to its index."""
    index = snapshot["last_included_index"]
    try:
        entries: List[Entry] = [
            (int(term), content if isinstance(content, str) else configuration_of(*content))
            for term, content in json.loads(snapshot["data"])] if index else []
    except (ValueError, TypeError, RecursionError):
        entries = []
    if len(entries) != index:
        raise Mistake(f'expected a snapshot with the "data" that it got for entry {index}',
                      "snapshot", "cuts or changes long data, or keeps it with another index")
    return entries
