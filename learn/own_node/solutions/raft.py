#!/usr/bin/env python3
"""A complete Raft node for docs/own_node.md: Figure 2, snapshots and joint consensus.

Write your own first."""
import contextlib
import json
import os
import random
import sys
from typing import Any, Dict, Iterable, Iterator, List, Optional, Set

ENTRIES_MAX = 100  # in one AppendEntries


class Node:
    def __init__(self, start: dict) -> None:
        self.id = start["id"]
        self.election_ticks = start["election_ticks"]
        self.heartbeat_ticks = start["heartbeat_ticks"]
        self.random = random.Random(start["seed"])
        self.role = "follower"
        self.sent: List[dict] = []
        # Persistent state: each change is a line of a file.
        self.current_term = 0
        self.voted_for: Optional[int] = None
        self.log: List[dict] = []  # {"term": …, "command": …} for each entry after the snapshot
        self.snapshot: Dict[str, Any] = {
            "last_included_index": 0, "last_included_term": 0, "data": "",
            "configuration": [start["nodes"]]}
        self.configuration_indexes: List[int] = []  # of the configurations in `log`
        self.file = open(start["directory"] + "/state", "a+" if start["restart"] else "w+",
                         encoding="utf-8")
        self.file.seek(0)
        for line in self.file:
            with contextlib.suppress(ValueError):  # A crash may leave half a line.
                self.change(**json.loads(line))
        self.file.write("\n")
        self.commit_index = self.first()
        self.reset_election_timer()

    def change(self, term: Any = None, vote: Any = None, after: Any = None, entries: Any = (),
               snapshot: Any = None) -> None:
        """Changes the persistent state in memory: the term and vote, the entries that follow the
        index `after`, or the snapshot."""
        if term is not None:
            self.current_term, self.voted_for = term, vote
        if after is not None:
            self.log[after - self.first():] = entries
            kept = [index for index in self.configuration_indexes if index <= after]
            self.configuration_indexes = kept + [
                index for index, entry in enumerate(entries, after + 1) if "configuration" in entry]
        if snapshot is not None:
            index = snapshot["last_included_index"]
            matches = self.matches(index, snapshot["last_included_term"])
            self.log = self.log[index - self.first():] if matches else []
            self.configuration_indexes = [
                later for later in self.configuration_indexes if matches and later > index]
            self.snapshot = snapshot

    def store(self, **change: Any) -> None:
        """Makes a change durable before any response, because other nodes rely on it."""
        self.change(**change)
        self.file.write(json.dumps(change) + "\n")
        self.file.flush()
        os.fsync(self.file.fileno())

    def handle(self, event: dict) -> dict:
        self.sent = []
        if event.get("term", 0) > self.current_term:  # Figure 2, All servers, rule 2
            self.store(term=event["term"])
            self.become_follower()
        result = getattr(self, "on_" + event["type"])(event) or {}
        if self.role == "leader" and self.is_configuration_committed():
            result.update(self.continue_change())
        return {"term": self.current_term, "commit_index": self.commit_index,
                "send": self.sent, **result}

    def on_tick(self, _event: dict) -> Any:
        self.ticks_left -= 1
        if self.ticks_left <= 0:
            if self.role == "leader":
                self.send_heartbeats()
            elif self.id in self.members() or not self.is_configuration_committed():
                # A removed node may be needed until its removal is committed (diss. §4.2.2).
                self.become_candidate()

    def on_request_vote(self, event: dict) -> Any:
        is_up_to_date = ((event["last_log_term"], event["last_log_index"]) >=
                         (self.term_at(self.last()), self.last()))
        vote_granted = (event["term"] == self.current_term and is_up_to_date and
                        self.voted_for in (None, event["candidate_id"]))
        if vote_granted:
            if self.voted_for is None:
                self.store(term=self.current_term, vote=event["candidate_id"])
            self.reset_election_timer()
        return {"vote_granted": vote_granted}

    def on_append_entries(self, event: dict) -> Any:
        if event["term"] < self.current_term:
            return {"success": False}
        self.become_follower()
        self.reset_election_timer()
        index, entries = event["prev_log_index"], event["entries"]
        last_new = index + len(entries)
        if index < self.first():  # These entries are in the snapshot, so they are committed.
            entries = entries[self.first() - index:]
            index = self.first()
        elif not self.matches(index, event["prev_log_term"]):
            return {"success": False}
        while entries and self.matches(index + 1, entries[0]["term"]):
            index += 1
            entries = entries[1:]
        if entries:
            self.store(after=index, entries=entries)
        self.commit_index = max(self.commit_index, min(event["leader_commit"], last_new))
        return {"success": True}

    def on_install_snapshot(self, event: dict) -> Any:
        if event["term"] == self.current_term:
            self.become_follower()
            self.reset_election_timer()
            if event["last_included_index"] > self.commit_index:
                self.store(snapshot={name: event[name] for name in self.snapshot})
                self.commit_index = self.first()

    def on_request_vote_result(self, event: dict) -> Any:
        if self.role != "candidate" or event["term"] != self.current_term:
            return
        if event["vote_granted"]:
            self.count_vote(event["from"])

    def on_append_entries_result(self, event: dict) -> Any:
        peer = event["from"]
        if self.role != "leader" or event["term"] != self.current_term or peer not in self.peers():
            return {}
        if event["success"]:
            self.match_index[peer] = max(self.match_index[peer], event["match_index"])
            self.advance_commit_index()
        else:
            self.next_index[peer] = max(event["match_index"], self.match_index[peer]) + 1
        if self.next_index[peer] <= self.last():
            self.send_entries(peer)
        self.read_rounds[peer] = max(self.read_rounds[peer], event["read_round"])
        return {"reads": self.confirmed_reads()}

    def on_install_snapshot_result(self, event: dict) -> Any:
        self.on_append_entries_result({**event, "success": True, "read_round": 0})

    def on_command(self, event: dict) -> Any:
        if self.role != "leader":
            return {}
        self.append(command=event["command"])
        return {"index": self.last()}

    def on_change_members(self, event: dict) -> Any:
        configuration = self.configuration_at(self.last())
        is_changing = len(configuration) > 1 or not self.is_configuration_committed()
        if self.role != "leader" or is_changing:
            return {}
        self.append(configuration=[configuration[0], event["nodes"]])
        return {"index": self.last()}

    def continue_change(self) -> dict:
        """Takes the leader's next step, once its latest configuration is committed (Fig. 11).

        The step depends on the log alone, so a leader also finishes its predecessor's change."""
        configuration = self.configuration_at(self.last())
        if len(configuration) > 1:
            self.append(configuration=configuration[1:])
            return {"c_new_index": self.last()}
        if self.id not in self.members():
            self.become_follower()
        return {}

    def on_read(self, event: dict) -> Any:
        if self.role != "leader":
            return {}
        self.read_round += 1
        self.reads[event["id"]] = self.read_round
        self.send_heartbeats()
        return {"reads": self.confirmed_reads()}

    def on_snapshot(self, event: dict) -> Any:
        index = event["last_included_index"]
        self.store(snapshot={"last_included_index": index, "data": event["data"],
                             "last_included_term": self.term_at(index),
                             "configuration": self.configuration_at(index)})

    def become_follower(self) -> None:
        if self.role == "leader":
            self.reset_election_timer()
        self.role = "follower"

    def become_candidate(self) -> None:
        self.role = "candidate"
        self.store(term=self.current_term + 1, vote=self.id)
        self.votes: Set[int] = set()
        self.reset_election_timer()
        for peer in self.peers():
            self.send(peer, "request_vote", candidate_id=self.id,
                      last_log_index=self.last(), last_log_term=self.term_at(self.last()))
        self.count_vote(self.id)  # In a cluster of one, this vote decides.

    def count_vote(self, voter: int) -> None:
        self.votes.add(voter)
        if self.is_majority(self.votes):
            self.become_leader()

    def become_leader(self) -> None:
        self.role = "leader"
        self.next_index: Dict[int, int] = {}
        self.match_index: Dict[int, int] = {}
        # Each read begins a new round. `read_rounds` has the latest that each peer has answered.
        self.read_round = 0
        self.read_rounds: Dict[int, int] = {}
        self.reads: Dict[int, int] = {}  # the read_round of each waiting read, by its id
        self.append()  # a no-op (§8)

    def append(self, **fields: Any) -> None:
        """Appends an entry as the leader, and sends it to the members, which it may change."""
        self.store(after=self.last(),
                   entries=[{"term": self.current_term, "command": "", **fields}])
        for peer in self.peers():
            self.next_index.setdefault(peer, self.last())
            self.match_index.setdefault(peer, 0)
            self.read_rounds.setdefault(peer, 0)
        self.advance_commit_index()  # In a cluster of one, this replica is a majority.
        self.send_heartbeats()

    def send_heartbeats(self) -> None:
        self.ticks_left = self.heartbeat_ticks
        for peer in self.peers():
            self.send_entries(peer)

    def send_entries(self, peer: int) -> None:
        """Advances next_index optimistically. If the entries are lost, the follower rejects the
        next message."""
        index = self.next_index[peer] - 1
        if index < self.first():
            self.next_index[peer] = self.first() + 1
            return self.send(peer, "install_snapshot", leader_id=self.id, **self.snapshot)
        entries = self.log[index - self.first():][:ENTRIES_MAX]
        self.next_index[peer] += len(entries)
        self.send(peer, "append_entries", leader_id=self.id, prev_log_index=index,
                  prev_log_term=self.term_at(index), entries=entries,
                  leader_commit=self.commit_index, read_round=self.read_round)

    def advance_commit_index(self) -> None:
        for index in range(self.last(), self.commit_index, -1):
            replicas = {peer for peer, match in self.match_index.items() if match >= index}
            if self.is_majority({self.id, *replicas}) and self.term_at(index) == self.current_term:
                self.commit_index = index
                break

    def confirmed_reads(self) -> List[int]:
        """Removes and returns the reads that a majority has confirmed since they arrived (§8)."""
        if self.term_at(self.commit_index) != self.current_term:
            return []
        done = [read for read, read_round in self.reads.items() if self.is_majority(
            {self.id, *(peer for peer, other in self.read_rounds.items() if other >= read_round)})]
        for read in done:
            del self.reads[read]
        return done

    def send(self, to: int, message_type: str, **fields: Any) -> None:
        self.sent.append({"to": to, "type": message_type, "term": self.current_term, **fields})

    def first(self) -> int:
        """Returns the index of the snapshot's last entry, or 0. The log starts after it."""
        return self.snapshot["last_included_index"]

    def last(self) -> int:
        return self.first() + len(self.log)

    def matches(self, index: int, term: int) -> bool:
        return self.first() <= index <= self.last() and self.term_at(index) == term

    def term_at(self, index: int) -> int:
        if index == self.first():
            return self.snapshot["last_included_term"]
        return self.log[index - self.first() - 1]["term"]

    def configuration_at(self, index: int) -> List[List[int]]:
        """Returns the latest configuration up to entry `index`, committed or not (§6)."""
        for earlier in reversed(self.configuration_indexes):
            if earlier <= index:
                return self.log[earlier - self.first() - 1]["configuration"]
        return self.snapshot["configuration"]

    def is_configuration_committed(self) -> bool:
        return all(index <= self.commit_index for index in self.configuration_indexes)

    def members(self) -> Set[int]:
        return {node for nodes in self.configuration_at(self.last()) for node in nodes}

    def peers(self) -> List[int]:
        return sorted(self.members() - {self.id})

    def is_majority(self, voters: Set[int]) -> bool:
        """Returns whether `voters` include a majority of each set of members. A node, also this
        one, counts only in the sets that have it."""
        return all(2 * len(voters.intersection(nodes)) > len(nodes)
                   for nodes in self.configuration_at(self.last()))

    def reset_election_timer(self) -> None:
        self.ticks_left = self.random.randint(*self.election_ticks)


def answers(lines: Iterable[str]) -> Iterator[str]:
    for line in lines:
        event = json.loads(line)
        if event["type"] == "start":
            node = Node(event)
            yield json.dumps({"term": node.current_term, "log": node.log,
                              "snapshot": node.snapshot, "joint_consensus": True})
        else:
            yield json.dumps(node.handle(event))


if __name__ == "__main__":
    for answer in answers(sys.stdin):
        print(answer, flush=True)
