"""The other nodes of the simulated cluster, which are always correct, and their requests."""
from __future__ import annotations

from typing import Dict, List, Sequence, Set, Tuple

from learn.own_node.raft.configuration import is_quorum, members_of
from learn.own_node.raft.node import Entry, Log, fields_of
from learn.own_node.verdict import Fields


class Peer:
    """A simulated node of the same cluster, which follows Figure 2 and §6."""

    def __init__(self, node_id: int, founders: Sequence[int]) -> None:
        self.id = node_id
        self.term = self.voted_for = self.commit_index = 0
        self.log = Log(founders=founders)
        self.leads = False
        self.votes: Set[int] = set()  # empty unless it is a candidate
        self.match_index: Dict[int, int] = {}
        # The term and prev_log_index of each request with entries that has not arrived here.
        self.missed: Set[Tuple[int, int]] = set()
        self.has_rejected = False  # the last AppendEntries

    def last_term_and_index(self) -> Tuple[int, int]:
        """Returns the term and index of the last entry, or (0, 0). Raft ranks logs by this pair."""
        entries = self.log.entries
        return entries[-1][0] if entries else 0, len(entries)

    def update_term(self, term: int) -> bool:
        """Adopts `term` if it is later. Returns whether `term` is now the current term."""
        if term > self.term:
            self.term, self.voted_for, self.leads = term, 0, False
            self.votes = set()
        return term == self.term

    def handle_request(self, request: Fields) -> Fields:
        """Handles an RPC, and returns the result event for its sender."""
        is_current = self.update_term(request["term"])
        answer: Fields = {"term": self.term}
        if request["type"] == "request_vote":
            answer["vote_granted"] = (
                is_current and self.voted_for in (0, request["from"]) and
                (request["last_log_term"], request["last_log_index"]) >= self.last_term_and_index())
            if answer["vote_granted"]:
                self.voted_for = request["from"]
        elif is_current:
            self.votes = set()  # Another node has won this term.
        if request["type"] == "append_entries":
            answer["success"] = is_current and self.log.matches(request["prev_log_index"],
                                                                request["prev_log_term"])
            self.has_rejected = not answer["success"]
            if request["entries"]:
                self.missed.discard((request["term"], request["prev_log_index"]))
        result = self.log.store({**request, "to": self.id}, answer)
        if request["type"] != "request_vote" and is_current and answer.get("success", True):
            self.commit_index = max(self.commit_index, min(
                request.get("leader_commit", result["match_index"]), result["match_index"]))
        return result

    # --- As a candidate and as a leader ---

    def campaign(self, term: int) -> Fields:
        """Becomes a candidate in `term`, and returns its RequestVote."""
        self.term, self.voted_for, self.leads = term, self.id, False
        self.votes, self.match_index = {self.id}, {}
        return self.vote_request(term)

    def vote_request(self, term: int) -> Fields:
        last_term, last_index = self.last_term_and_index()
        return request_vote(self.id, term, (last_index, last_term))

    def handle_result(self, result: Fields) -> None:
        """Counts a vote or a replica. The peer may become the leader, or commit entries."""
        if not self.update_term(result["term"]):
            return
        configuration = self.log.configuration()
        if result.get("vote_granted") and self.votes:
            self.votes.add(result["from"])
            if is_quorum(configuration, self.votes):
                self.leads, self.votes = True, set()
                self.log.entries.append((self.term, ""))
        if self.leads and result.get("success", "match_index" in result):
            self.match_index[result["from"]] = max(self.match_index.get(result["from"], 0),
                                                   result["match_index"])
            for index in range(self.commit_index + 1, result["match_index"] + 1):
                replicas = {peer for peer, match in self.match_index.items() if match >= index}
                is_of_this_term = self.log.entries[index - 1][0] == self.term
                if is_of_this_term and is_quorum(configuration, {self.id, *replicas}):
                    self.commit_index = index

    def has_committed_configuration(self) -> bool:
        return self.log.configuration_index() <= self.commit_index

    def is_removed(self) -> bool:
        """Returns whether it knows that it is no member, and that this is committed."""
        return (self.has_committed_configuration() and
                self.id not in members_of(self.log.configuration()))

    def append_entries(self, prev: int, end: int) -> Fields:
        """Returns an AppendEntries with the entries in (prev, end]."""
        entries = self.log.entries
        return append_entries(self.id, self.term, (prev, entries[prev - 1][0] if prev else 0),
                              entries[prev:end], self.commit_index)

    def install_snapshot(self, index: int) -> Fields:
        return {**self.log.snapshot(index), "type": "install_snapshot", "from": self.id,
                "term": self.term, "leader_id": self.id,
                "last_included_term": self.log.entries[index - 1][0]}


def request_vote(candidate: int, term: int, last: Tuple[int, int]) -> Fields:
    """Returns a RequestVote event. `last` is the index and term of the candidate's last entry."""
    return {"type": "request_vote", "from": candidate, "term": term, "candidate_id": candidate,
            "last_log_index": last[0], "last_log_term": last[1]}


def append_entries(leader: int, term: int, prev: Tuple[int, int], entries: List[Entry],
                   commit: int = 0) -> Fields:
    """Returns an AppendEntries event. `prev` is the index and term before the new entries."""
    return {"type": "append_entries", "from": leader, "term": term, "leader_id": leader,
            "prev_log_index": prev[0], "prev_log_term": prev[1],
            "entries": [fields_of(entry) for entry in entries],
            "leader_commit": commit, "read_round": 0}
