"""What is known of a node, by what it was told and has answered. Where the paper leaves no choice,
it must answer just so. Where it does, as for when to write what, this learns from the answer."""
from __future__ import annotations

from typing import Dict, List, Sequence, Set, Tuple

from learn.own_node.raft.known_log import KnownLog, expect
from learn.own_node.raft.node import Entry
from learn.own_node.verdict import Fields

NEVER = -10 ** 9


class Followers:
    """What a candidate or a leader may know of the others, by their results in its term."""

    def __init__(self, peers: List[int], now: int, sent: int) -> None:
        """`now` and `sent`, when they were last asked, are in ticks."""
        self.votes: Set[int] = set()
        self.late_votes: Set[int] = set()  # of other terms
        self.match_index = dict.fromkeys(peers, 0)
        self.late_index = dict.fromkeys(peers, 0)  # as results of older terms say
        self.sent = dict.fromkeys(peers, sent)
        self.answered = dict.fromkeys(peers, now)
        # The step since which one has surely answered.
        self.confirmed = dict.fromkeys(peers, 0)
        self.rounds: Dict[Tuple[int, int], int] = {}  # of each node: when it was first sent
        self.created: Dict[int, int] = {}  # when an entry was there

    def hear(self, result: Fields, now: int) -> None:
        peer, index = result["from"], result["match_index"]
        self.answered[peer] = now
        since = self.rounds.get((peer, result["read_round"]), 0) if "read_round" in result else 0
        if result.get("success", True):
            since = max(since, self.created.get(index, 0))
            self.match_index[peer] = max(self.match_index[peer], index)
        self.confirmed[peer] = max(self.confirmed[peer], since)


def who(values: Dict[int, int], at_least: int) -> Set[int]:
    return {peer for peer, value in values.items() if value >= at_least}


class KnownNode:
    def __init__(self, number: int, nodes: Sequence[int], election_ticks: Sequence[int]) -> None:
        self.number = number
        self.peers = [node for node in nodes if node != number]
        self.size = len(nodes)
        self.ticks_min, self.ticks_max = election_ticks
        self.now = 0    # in ticks
        self.steps = 0  # in events
        self.term = self.told_term = 0
        self.voted_for = 0
        self.votes: Dict[int, int] = {}  # of earlier terms, to which a crash may lead back
        self.entered, self.may_have_stood = 0, False  # this term
        self.log = KnownLog()
        self.others = self.earlier = Followers(self.peers, 0, 0)  # while it leads, and before
        self.agreed = 0         # So far its log is that of its term's leader.
        self.leader_commit = 0  # the latest that it has heard
        self.committed = 0      # It may know that these are,
        self.commit_due = 0     # and must say so of these.
        self.reads: Dict[int, int] = {}  # and the steps when they came
        self.earned_reads: Set[int] = set()  # which it may answer whenever it likes
        self.confirmed_reads = {0}
        self.begin()

    def begin(self) -> None:
        """A life of the program."""
        self.role, self.has_leader, self.is_tired = "follower", False, False
        self.forgetful = "vote_after_a_crash" if self.voted_for else "one_vote"
        self.commit_index = self.commit_due = self.last_due = 0
        self.progress = self.now  # when it had said all that was due
        # What puts off an election, for sure and perhaps; and what never does.
        self.heard = self.perhaps_heard = self.disturbed = self.now

    def remember(self, memory: Fields, is_restart: bool) -> None:
        """The answer to "start"."""
        if not is_restart:
            expect(not memory.get("term") and not memory["log"], "",
                   '"term": 0 and an empty "log": "restart" is false, so the node is new, '
                   "whatever its directory holds", "reads the files of an earlier node")
        term = memory.get("term", self.term)
        if term == self.term + 1 and self.is_due():
            self.enter(term)
        expect(self.told_term <= term <= self.term, "vote_after_a_crash", f'"term": {self.term}',
               "keeps its term in memory only, writes it only with a vote, or does not append it "
               "to its newest file")
        self.log.restart(memory)
        if term < self.term:
            self.voted_for = self.votes.get(term, 0)
        self.term = term
        self.begin()

    def memory(self) -> Tuple[int, int, int, int, List[Entry]]:
        """What a crash must not change: the last entry tells of the others."""
        log = self.log
        last = log.entries[:log.durable][-1:]
        return self.told_term, self.voted_for, log.snapshot_index, log.durable, last

    def is_due(self) -> bool:
        """It may stand. So may a leader that nobody hears, or that has not counted its votes."""
        return (self.is_tired or not self.others.rounds if self.role == "leader" else
                self.now - self.heard >= self.ticks_min - 1)

    def enter(self, term: int) -> None:
        self.may_have_stood = term == self.term + 1 and self.is_due()
        self.entered = self.now
        if self.role == "leader":
            self.earned_reads |= {read for read, since in self.reads.items()
                                  if self.is_majority(self.heard_by(since)) and self.is_open()}
        self.votes[self.term] = self.voted_for
        self.term, self.voted_for = term, 0
        self.agreed = self.committed
        if self.role == "leader":
            self.heard = NEVER  # It had no timeout.
            # Perhaps its own copy was still on its way to the disk.
            self.commit_due = self.last_due = self.commit_index
        self.follow(NEVER)

    def follow(self, heard: int) -> None:
        self.has_leader = heard == self.now
        self.forgetful = "vote_after_a_defeat" if self.has_leader else self.forgetful
        self.role = "follower"
        self.heard = max(self.heard, heard)
        self.perhaps_heard = self.now

    # --- Requests of others ---

    def on_request_vote(self, event: Fields, answer: Fields) -> Fields:
        candidate = event["from"]
        last = event["last_log_term"], event["last_log_index"]
        granted = answer.get("vote_granted")
        expect(granted is not None, "", '"vote_granted"')
        if event["term"] < self.term:
            expect(granted is False, "late_candidate",
                   f'"vote_granted": false: its term is {self.term}', "does not compare terms")
        elif self.voted_for not in (0, candidate):
            rule, hint = self.forgetful, "does not remember which candidate it voted for"
            if rule == "vote_after_a_crash":
                hint = "has no file with its vote. Write it before you respond, and with a snapshot"
            elif rule == "vote_after_a_defeat":
                hint = "forgets its vote when it hears its leader. Only a later term is a reason"
            elif self.voted_for == self.number:
                rule = "candidacy" if self.role == "candidate" else "vote_after_a_defeat"
                hint = "forgets its vote for itself. Only a later term is a reason"
            expect(granted is False, rule, '"vote_granted": false: in this term it has voted for '
                   f"node {self.voted_for}", hint)
        elif last < self.log.shortest():
            term, index = self.log.shortest()
            expect(granted is False, "better_log", '"vote_granted": false: its last entry has '
                   f"index {index} and term {term}", "compares the lengths first. Compare the last "
                   "entries' terms, and the lengths only if those are equal"
                   if last[1] >= index else "compares the terms only, forgets its snapshot, or has "
                   "deleted entries: only a leader's entry of another term is a reason")
        elif not granted and (self.has_leader or self.may_have_stood and not self.voted_for):
            pass  # Nobody else can win this term. Or its own requests are still on their way.
        elif last >= self.log.longest():
            rule = "better_log" if self.log.entries and not self.voted_for else "one_vote"
            expect(granted is True, rule,
                   '"vote_granted": true: it has voted for no other node in this term, and the '
                   "candidate's log is up to date", "does not repeat its vote, which may be lost"
                   if self.voted_for else "keeps its vote of an older term, heeds an older leader, "
                   "rejects a log as up to date as its own, or has entries twice")
        if granted:
            self.heard = self.heard if self.voted_for else self.now
            self.voted_for, self.perhaps_heard, self.forgetful = candidate, self.now, "one_vote"
        return self.log.store({**event, "to": self.number}, answer)

    def on_append_entries(self, event: Fields, answer: Fields) -> Fields:
        success = answer.get("success")
        expect(success is not None, "", '"success"')
        prev, end = event["prev_log_index"], event["prev_log_index"] + len(event["entries"])
        event = {**event, "to": self.number}
        self.leader_commit = max(self.leader_commit, event["leader_commit"])
        if event["term"] < self.term:
            expect(success is False, "late_leader", f'"success": false: its term is {self.term}',
                   "checks the log before the term")
            return self.log.store(event, answer)
        self.log.check_match(event, success, self.role == "candidate")
        self.follow(self.now)
        if not success:
            return self.log.store(event, answer)
        result = self.log.take(event, answer, prev, end)
        self.agree(end, min(event["leader_commit"], end))
        return result

    def agree(self, index: int, commit_due: int) -> None:
        self.agreed = max(self.agreed, index)
        self.committed = max(self.committed, min(self.agreed, self.leader_commit))
        self.commit_due = max(self.commit_due, commit_due)

    def on_install_snapshot(self, event: Fields, answer: Fields) -> Fields:
        index = event["last_included_index"]
        event = {**event, "to": self.number}
        if event["term"] < self.term:
            return self.log.store(event, answer)
        self.follow(self.now)
        is_new = not self.log.matches(index, event["last_included_term"])
        if is_new:
            self.log.least = self.log.durable = 0
        result = self.log.take(event, answer, 0, index)
        self.log.snapshot_index = max(self.log.snapshot_index, index)
        self.leader_commit = max(self.leader_commit, index)
        self.agree(index, index * is_new)  # InstallSnapshot 6 commits nothing.
        return result

    # --- Results ---

    def on_request_vote_result(self, event: Fields, _answer: Fields) -> None:
        if event["vote_granted"] and event["term"] != self.term:
            self.others.late_votes.add(event["from"])
        elif event["vote_granted"] and self.role != "leader":
            self.others.votes |= {self.number, event["from"]}
            self.count_votes("candidate")

    def count_votes(self, role: str) -> None:
        stands = self.role == role and self.voted_for == self.number and not self.has_leader
        if stands and self.is_majority(self.others.votes) and self.log.lost_term != self.term:
            self.role, self.is_tired = "leader", False
            self.log.noops_term, self.log.noops = self.term, 1
            self.others = Followers(self.peers, self.now, self.now)

    def on_append_entries_result(self, event: Fields, _answer: Fields) -> None:
        if event["term"] != self.term:
            self.others.late_index[event["from"]] = event["match_index"]
        elif self.role == "leader":
            self.others.hear(event, self.now)
            self.committed = max(self.committed, self.common_index())
            self.commit_due = max(self.commit_due, self.common_index())

    on_install_snapshot_result = on_append_entries_result

    def common_index(self) -> int:
        """The last entry of its term that a majority has (Leaders 4)."""
        for index in range(len(self.log.entries), self.commit_due, -1):
            if self.log.term_at(index) == self.term and self.is_majority(
                    {self.number, *who(self.others.match_index, index)}):
                return index
        return 0

    def is_open(self) -> bool:
        """It may have committed an entry of its term."""
        return self.log.term_at(self.committed) == self.term

    def heard_by(self, since: int) -> Set[int]:
        """Those that have surely answered what it has sent since this step."""
        return {self.number, *who(self.others.confirmed, since)}

    def is_majority(self, nodes: Set[int]) -> bool:
        return 2 * len(nodes) > self.size

    # --- Clients ---

    def on_command(self, event: Fields, answer: Fields) -> None:
        index = answer.get("index", 0)
        if self.role != "leader":
            return expect(not index, "commands", 'no "index": this node does not lead',
                          "also takes commands as a follower")
        if not index and (self.is_tired or not self.is_open()):
            return None  # It may refuse, as it may not know yet that it leads.
        last = len(self.log.entries)
        expect(last < index <= last + 1 + self.log.noops, "commands",
               f'"index": {last + 1}, where the command is in the log: this node leads',
               "counts from 0 or from its snapshot, or leaves out a command that it has" if index
               else "steps down without a later term, or its log is full")
        while len(self.log.entries) < index - 1:
            self.append("")
        self.log.noops = 0
        return self.append(event["command"])

    def append(self, command: str) -> None:
        self.others.created[self.log.append(self.term, command)] = self.steps

    def on_read(self, event: Fields, _answer: Fields) -> None:
        self.reads[event["id"]] = self.steps
        self.log.noops += self.role == "leader"  # A read may go through the log.

    def on_snapshot(self, event: Fields, _answer: Fields) -> None:
        self.log.snapshot_index = max(self.log.snapshot_index, event["last_included_index"])
        self.log.told, self.log.keeps = event["last_included_index"], "same_history"
