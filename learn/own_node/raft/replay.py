"""A node is told once more what it was told in a cluster, and the judge sees its answers."""
from __future__ import annotations

from typing import Callable, List, Optional, Tuple

from learn.own_node.raft.conversation import Conversation
from learn.own_node.raft.judge import Judge
from learn.own_node.raft.known_node import NEVER
from learn.own_node.raft.node import Node, Program, entries_of
from learn.own_node.verdict import Fields, Mistake

Found = Tuple[Node, Mistake]


def replay(events: List[Fields], launch: Callable[[], Program], seed: int) -> Optional[Found]:
    """Its author may have changed it, and events may be left out. So what can't be any more, as the
    answer to a request that it has not sent, is left out, too."""
    if not events or events[0]["type"] != "start" or events[0]["restart"]:
        return None  # A file of before is not there.
    node = Node(launch())
    node.first_event = {**events[0], "directory": node.program.directory}
    again = Conversation(node)
    try:
        for event in events:
            if event["type"] == "start":
                node.first_event["seed"] = event["seed"] - 1 + seed  # start() adds one.
                again.start()
            elif is_possible(event, again.judge):
                again.tell(event)
            again.take_requests()
    except Mistake as mistake:
        return node, mistake
    finally:
        node.program.kill()
    return None


def is_possible(event: Fields, judge: Judge) -> bool:
    mine, committed = judge.log.entries, judge.commit_index
    if event["type"] == "snapshot":
        index = event["last_included_index"]
        return (judge.log.snapshot_index < index <= committed and
                event["data"] == judge.log.snapshot(index)["data"])
    if event["type"] in ("append_entries", "install_snapshot"):
        prev = event.get("prev_log_index", 0)
        theirs = entries_of(event) if "data" in event else [
            (entry["term"], entry["command"]) for entry in event["entries"]]
        return (event["term"] != judge.term or judge.role != "leader") and all(
            entry == other or entry[0] != other[0] and index > committed
            for index, (entry, other) in enumerate(zip(theirs, mine[prev:]), prev + 1)) and (
                prev > committed or judge.log.matches(prev, event.get("prev_log_term", 0)))
    if "_result" not in event["type"] or event["term"] != judge.term:
        return True
    if event["type"] == "request_vote_result":
        return judge.others.sent[event["from"]] != NEVER
    return (event["match_index"] <= len(mine) and
            (event["from"], event.get("read_round", 0)) in judge.others.rounds)
