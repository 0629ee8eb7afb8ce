"""A node is told what the others of its cluster say. The judge sees each answer, and the others are
played."""
from __future__ import annotations

import contextlib
import json
from typing import Callable, Dict, List, Optional, Set, Tuple

from learn.own_node.raft.judge import Judge
from learn.own_node.raft.node import Entry, Log, Node, parse_answer
from learn.own_node.verdict import Fields, Mistake, NoAnswer

TORN_BLOCKS = 200  # of a file, where a write ends


class Peer:
    """Another node. It does what Figure 2 says."""

    def __init__(self, number: int) -> None:
        self.number = number
        self.term = self.voted_for = self.commit_index = 0
        self.log = Log()
        self.leads = False
        self.votes: Set[int] = set()
        self.match_index: Dict[int, int] = {}

    def last(self) -> Tuple[int, int]:
        entries = self.log.entries
        return entries[-1][0] if entries else 0, len(entries)

    def learn(self, term: int) -> bool:
        """Whether it is the present one."""
        if term > self.term:
            self.term, self.voted_for, self.leads = term, 0, False
        return term == self.term

    def hear(self, request: Fields) -> Fields:
        """Returns the result."""
        is_current = self.learn(request["term"])
        answer: Fields = {"term": self.term}
        if request["type"] == "request_vote":
            answer["vote_granted"] = (
                is_current and self.voted_for in (0, request["from"]) and
                (request["last_log_term"], request["last_log_index"]) >= self.last())
            if answer["vote_granted"]:
                self.voted_for = request["from"]
        if request["type"] == "append_entries":
            answer["success"] = is_current and self.log.matches(request["prev_log_index"],
                                                                request["prev_log_term"])
        result = self.log.store({**request, "to": self.number}, answer)
        if request["type"] != "request_vote" and is_current and answer.get("success", True):
            self.commit_index = max(self.commit_index, min(
                request.get("leader_commit", result["match_index"]), result["match_index"]))
        return result

    # --- It stands and leads ---

    def stand(self, term: int) -> Fields:
        self.term, self.voted_for, self.leads = term, self.number, False
        self.votes, self.match_index = {self.number}, {}
        return request_vote(self.number, term, self.last()[::-1])

    def take(self, result: Fields, is_majority: Callable[[Set[int]], bool]) -> None:
        """A result."""
        if not self.learn(result["term"]):
            return
        if result.get("vote_granted"):
            self.votes.add(result["from"])
            if not self.leads and is_majority(self.votes):
                self.leads = True
                self.log.entries.append((self.term, ""))
        if self.leads and result.get("success", "match_index" in result):
            self.match_index[result["from"]] = max(self.match_index.get(result["from"], 0),
                                                   result["match_index"])
            for index in range(self.commit_index + 1, result["match_index"] + 1):
                if self.log.entries[index - 1][0] == self.term and is_majority({self.number, *(
                        peer for peer, match in self.match_index.items() if match >= index)}):
                    self.commit_index = index

    def append_entries(self, prev: int, end: int) -> Fields:
        entries = self.log.entries
        return append_entries(self.number, self.term, (prev, entries[prev - 1][0] if prev else 0),
                              entries[prev:end], self.commit_index)

    def install_snapshot(self, index: int) -> Fields:
        return {**self.log.snapshot(index), "type": "install_snapshot", "from": self.number,
                "term": self.term, "leader_id": self.number,
                "last_included_term": self.log.entries[index - 1][0]}


def request_vote(candidate: int, term: int, last: Tuple[int, int]) -> Fields:
    return {"type": "request_vote", "from": candidate, "term": term, "candidate_id": candidate,
            "last_log_index": last[0], "last_log_term": last[1]}


def append_entries(leader: int, term: int, prev: Tuple[int, int], entries: List[Entry],
                   commit: int = 0) -> Fields:
    return {"type": "append_entries", "from": leader, "term": term, "leader_id": leader,
            "prev_log_index": prev[0], "prev_log_term": prev[1],
            "entries": [{"term": term, "command": text} for term, text in entries],
            "leader_commit": commit, "read_round": 0}


class Conversation:
    def __init__(self, node: Node) -> None:
        self.node = node
        start = node.first_event
        self.judge = Judge(start["id"], start["nodes"], start["election_ticks"])
        self.peers: Dict[int, Peer] = {peer: Peer(peer) for peer in self.judge.peers}
        self.requests: List[Fields] = []  # that the node has sent
        self.last_read = 0
        self.reads: Dict[int, int] = {}  # that it must answer, and its term then

    def start(self, file_blocks_max: int = 0) -> None:
        """For the first time, or after kill -9."""
        memory = self.node.start(file_blocks_max)
        self.judge.see(self.node.talk[-1][0], memory)

    def tell(self, event: Fields) -> Fields:
        """Returns the result of a request."""
        answer = self.node.tell(event)
        me = self.judge.number
        self.requests += [{**request, "from": me, "candidate_id": me, "leader_id": me}
                          for request in answer["send"]]
        return self.judge.see(event, answer)

    def tick(self, times: int = 1) -> None:
        for _ in range(times):
            self.tell({"type": "tick"})

    def command(self, command: str) -> None:
        self.tell({"type": "command", "command": command})

    def read(self) -> None:
        self.last_read += 1
        if self.judge.role == "leader" and self.judge.is_open():
            self.reads[self.last_read] = self.judge.term
        self.tell({"type": "read", "id": self.last_read})

    def interrupt(self, event: Fields) -> None:
        """It ends while it writes: the event may have happened or not."""
        judge, durable = self.judge, self.judge.log.durable
        with contextlib.suppress(NoAnswer):
            self.start(TORN_BLOCKS)
            self.node.tell(event)
        if event["type"] == "request_vote":
            judge.enter(max(judge.term, event["term"]))
        else:
            judge.see(event, parse_answer(json.dumps({"term": judge.term, "success": True})))
        judge.log.durable = min(durable, judge.log.durable)
        try:
            self.start()
            self.tell(request_vote(judge.peers[0], judge.term + 1, (0, 0)))
            self.start()  # What it wrote behind half a line must count.
        except Mistake as mistake:
            mistake.hint = "rewrites its file in place, or reads a torn line as a whole one. " \
                "Append to the file; or write a new one, and rename it over the old one"
            raise

    def take_requests(self) -> List[Fields]:
        requests, self.requests = self.requests, []
        return requests

    def deliver(self, requests: List[Fields], *heard: int) -> List[Fields]:
        """They arrive at these nodes, and so do the results."""
        results = [self.peers[request["to"]].hear(request)
                   for request in requests if request["to"] in heard]
        for result in results:
            self.tell(result)
        return results

    def exchange(self, *heard: int) -> None:
        """All that the node sends to these, until it is content."""
        for _ in range(200):
            results = self.deliver(self.take_requests(), *heard)
            if not results:
                return
        raise Mistake("it sends more requests after each result, forever", *self.why_behind(
            min(len(self.peers[result["from"]].log.entries) for result in results)))

    def calm(self, *heard: int) -> None:
        """A leader that a majority hears gets ahead."""
        judge = self.judge
        if judge.role != "leader" or judge.is_tired:
            return
        term, missing = judge.term, None
        for _ in range(20 + 2 * self.node.first_event["heartbeat_ticks"] * len(judge.log.entries)):
            self.tick()
            self.exchange(*heard)
            missing = self.missing([self.peers[peer] for peer in heard])
            if judge.term != term or not missing:
                return
        assert missing
        raise Mistake(f"expected {missing[1]}. Nodes {heard} have long responded to everything",
                      missing[0], missing[2])

    def why_behind(self, index: int) -> Tuple[str, str]:
        if index <= self.judge.log.snapshot_index > 0:
            return "snapshot_for_a_follower", "sends no install_snapshot, or stops after it"
        return "repair", 'sends the same again after a rejection, or its own "match_index" does ' \
            "not start at 0. That of the result says where the logs may match"

    def missing(self, heard: List[Peer]) -> Optional[Tuple[str, str, str]]:
        entries, wanted = self.judge.log.entries, f'"commit_index": {len(self.judge.log.entries)}'
        for peer in heard:
            if peer.log.entries != entries:
                rule, hint = self.why_behind(len(peer.log.entries))
                return rule, (f"at node {peer.number} the {len(entries)} entries of this leader. "
                              f"It has {len(peer.log.entries)}, or others"), hint
        if self.judge.commit_index < len(entries) or not self.judge.is_open():
            return ("commit_by_majority", wanted, "does not count itself") if (
                self.judge.log.term_at(len(entries)) == self.judge.term) else (
                "no_op", f"an entry after {len(entries)}, and that it is committed",
                "waits for a command. A no-op, whose command is empty, opens its term")
        for peer in heard:
            if peer.commit_index < len(entries):
                return ("commit_by_majority", f"in append_entries to node {peer.number} "
                        f"{wanted.replace('commit_index', 'leader_commit')}",
                        "sends it only together with entries")
        for read, term in self.reads.items():
            if term == self.judge.term and read not in self.judge.confirmed_reads:
                return "late_read", f'{read} in "reads"', "forgets reads that it can't serve yet"
        return None
