"""Replays the events of a saved failure, from the examiner or a real cluster, and checks the node's
responses."""
from __future__ import annotations

from typing import Callable, List, NamedTuple, Optional, Set

from learn.own_node.raft.configuration import members_of
from learn.own_node.raft.conversation import Conversation
from learn.own_node.raft.judge import Judge
from learn.own_node.raft.known_node import NEVER
from learn.own_node.raft.node import Entry, Node, Program, entries_of, entry_of
from learn.own_node.verdict import Fields, Mistake

# The fields that a replay needs in each type of event. docs/own_node.md describes them.
NEEDED_FIELDS = {
    "start": "id nodes restart election_ticks heartbeat_ticks seed",
    "tick": "",
    "request_vote": "from term candidate_id last_log_index last_log_term",
    "append_entries":
        "from term leader_id prev_log_index prev_log_term entries leader_commit read_round",
    "install_snapshot": "from term leader_id last_included_index last_included_term data",
    "request_vote_result": "from term vote_granted",
    "append_entries_result": "from term success match_index read_round",
    "install_snapshot_result": "from term match_index",
    "command": "command",
    "read": "id",
    "snapshot": "last_included_index data",
    "change_members": "nodes",
}


class Failure(NamedTuple):
    """A failed test case: the node, which holds the transcript, and its mistake."""
    node: Node
    mistake: Mistake


def why_no_replay(events: List[Fields]) -> str:
    """Returns why no node can be examined with these saved events, or "" if one can."""
    if not events or events[0].get("type") != "start":
        return 'the saved events don\'t begin with "start"'
    for number, event in enumerate(events, 1):
        if event.get("type") not in NEEDED_FIELDS:
            return f'saved event {number} has no "type" that the examiner knows'
        for field in NEEDED_FIELDS[event["type"]].split():
            if field not in event:
                return f'saved event {number} has no "{field}"'
    if events[0]["restart"]:
        return "the saved events begin with a restart, and the node's earlier files are gone"
    if len(events[0]["nodes"]) == 1:
        return ("the only node of a cluster sends no messages, so the examiner can't tell what it "
                "decides")
    return ""


def replay(events: List[Fields], launch: Callable[[], Program], seed: int) -> Optional[Failure]:
    """Sends `events` to a new node, and returns its first mistake, or None. Ask why_no_replay()
    first.

    The program may have changed since the events were saved, and some may be missing. So this skips
    events that have become impossible, such as the result of a request that the node has not
    sent. `seed` is added to the seed in each saved "start" event."""
    if not events:
        return None
    node = Node(launch())
    node.first_event = {**events[0], "directory": node.program.directory}
    joining = nodes_of_changes(events)
    senders = {event["from"] for event in events if "from" in event}
    spares = {events[0]["id"], *joining, *senders} - {*events[0]["nodes"]}
    conversation = Conversation(node, sorted(spares))
    try:
        for event in events:
            if event["type"] == "start":
                node.first_event["seed"] = event["seed"] - 1 + seed  # start() adds one.
                conversation.start()
            elif is_possible(event, conversation.judge):
                conversation.tell(event)
            conversation.take_requests()  # Discards the node's RPCs: `events` has their results.
    except Mistake as mistake:
        return Failure(node, mistake)
    finally:
        node.program.kill()
    return None


def is_about_members(events: List[Fields]) -> bool:
    """Returns whether only a node that knows joint consensus can replay these events."""
    joins_later = any(event["type"] == "start" and event["id"] not in event["nodes"]
                      for event in events)
    return joins_later or bool(nodes_of_changes(events))


def nodes_of_changes(events: List[Fields]) -> Set[int]:
    """Returns the ids that the events name in a change of members, or in a configuration."""
    nodes: Set[int] = set()
    for event in events:
        if event["type"] == "change_members":
            nodes.update(event["nodes"])
        for _, content in entries_in(event):
            if not isinstance(content, str):
                nodes |= members_of(content)
    return nodes


def entries_in(event: Fields) -> List[Entry]:
    """Returns the entries that a leader sends in `event`, also those of a snapshot."""
    if event["type"] == "install_snapshot":
        return entries_of(event)
    return [entry_of(fields) for fields in event.get("entries", ())]


def is_possible(event: Fields, judge: Judge) -> bool:
    """Returns whether a correct cluster could send `event` to the node in its current state."""
    own_entries, committed = judge.log.entries, judge.commit_index
    if event["type"] == "snapshot":  # It lets the node compact its own log.
        index = event["last_included_index"]
        return (judge.log.snapshot_index < index <= committed and
                event["data"] == judge.log.snapshot(index)["data"])
    if event["type"] in ("append_entries", "install_snapshot"):
        prev = event.get("prev_log_index", 0)
        sent_entries = entries_in(event)
        if event["term"] == judge.term and judge.role == "leader":
            return False  # A term has only one leader.
        follows_own_entry = event.get("prev_log_term") == judge.log.noops_term
        if judge.log.noops and prev > len(own_entries) and follows_own_entry:
            return False  # No other node has a no-op that this one has not sent.
        for index, (entry, own_entry) in enumerate(zip(sent_entries, own_entries[prev:]), prev + 1):
            # Only an uncommitted entry can be replaced, and only by an entry of another term.
            if entry != own_entry and (entry[0] == own_entry[0] or index <= committed):
                return False
        return prev > committed or judge.log.matches(prev, event.get("prev_log_term", 0))
    if "_result" not in event["type"] or event["term"] != judge.term:
        return True
    # A result needs its request.
    if event["type"] == "request_vote_result":
        return judge.others.sent[event["from"]] != NEVER
    return (event["match_index"] <= len(own_entries) and
            (event["from"], event.get("read_round", 0)) in judge.others.rounds)
