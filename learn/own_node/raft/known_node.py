"""The examiner's model of the node under test, derived from its events and responses.

Where the paper leaves no choice, the model checks the response. Where the node has a choice, such
as when to write to disk, the model follows the response. Judge (judge.py) calls the method on_TYPE
for each event. Names such as "one_vote" are rules in the table of docs/own_node.md.

The method for an RPC returns the RPC's result, as an event for its sender."""
from __future__ import annotations

from typing import Dict, List, NamedTuple, Sequence, Set

from learn.own_node.raft.configuration import is_quorum, members_of, reached_by_quorum
from learn.own_node.raft.followers import Followers, peers_with
from learn.own_node.raft.known_log import KnownLog, expect
from learn.own_node.raft.node import Content, Entry
from learn.own_node.verdict import Fields

NEVER = -10 ** 9  # a tick long before the start


class PersistentState(NamedTuple):
    """The state that must survive a crash."""
    term: int
    voted_for: int
    snapshot_index: int
    durable_index: int
    last_durable_entry: List[Entry]  # at most one entry, which implies all earlier ones


class KnownNode:
    def __init__(self, node_id: int, founders: Sequence[int], spares: Sequence[int],
                 election_ticks: Sequence[int]) -> None:
        """`founders` are the first members, and `spares` are nodes that may join later."""
        self.id = node_id
        self.peers = [node for node in (*founders, *spares) if node != node_id]
        self.ticks_min, self.ticks_max = election_ticks  # the range of its election timeout
        self.now = 0    # in ticks
        self.steps = 0  # in events
        self.term = 0
        self.shown_term = 0  # the latest term that the node has shown, which it may not forget
        self.voted_for = 0
        self.votes: Dict[int, int] = {}  # its vote in each earlier term: a crash may lead back
        self.term_start_tick = 0  # the tick at which the current term began
        self.may_have_campaigned = False  # It may have begun this term itself, as a candidate.
        self.log = KnownLog(founders)
        # The node's knowledge of its peers now, and from the last time that it led.
        self.others = self.earlier_others = Followers(self.peers, now=0, sent=0)
        self.matched_index = 0  # Up to this index, its log matches that of the current leader.
        self.leader_commit = 0  # the highest that any leader has sent
        self.commit_allowed = 0  # the highest commit index that the node may report
        self.commit_due = 0  # the commit index that it must report soon
        self.reads: Dict[int, int] = {}  # for the id of each read, the step at which it arrived
        # The reads that a majority had confirmed when its term ended. It may serve them later.
        self.earned_reads: Set[int] = set()
        self.served_reads = {0}  # by their ids
        self.reset_volatile_state()

    def reset_volatile_state(self) -> None:
        """Resets the state that a restart loses."""
        self.role = "follower"
        self.has_leader = False  # It has heard from the leader of its term.
        # It leads, but no majority has responded for a timeout, or it may leave the cluster.
        self.may_step_down = False
        # The rule that a second vote in this term would break.
        self.second_vote_rule = "vote_after_a_crash" if self.voted_for else "one_vote"
        self.commit_index = self.commit_due = 0
        # The commit index that the judge is waiting for, and the tick at which that wait began.
        self.commit_awaited, self.awaited_since = 0, self.now
        # The last ticks at which the node had to reset its election timer, and was allowed to.
        self.timer_reset_tick = self.timer_maybe_reset_tick = self.now
        self.last_input_tick = self.now  # the tick of the last event other than a tick

    def check_recovery(self, memory: Fields, is_restart: bool) -> None:
        """Checks the state that the node reports in `memory`, its response to "start"."""
        if not is_restart:
            expect(not memory.get("term") and not memory["log"], "",
                   '"term": 0 and an empty "log": "restart" is false, so the node is new, '
                   "whatever its directory holds", "reads the files of an earlier node")
        term = memory.get("term", self.term)
        if term == self.term + 1 and self.may_campaign():
            self.enter_term(term)
        expect(self.shown_term <= term <= self.term, "vote_after_a_crash", f'"term": {self.term}',
               "keeps its term in memory only, writes it only with a vote, or does not append it "
               "to its newest file")
        self.log.restart(memory)
        if term < self.term:
            self.voted_for = self.votes.get(term, 0)
        self.term = term
        self.reset_volatile_state()

    def persistent_state(self) -> PersistentState:
        log = self.log
        return PersistentState(self.shown_term, self.voted_for, log.snapshot_index,
                               log.durable_index, log.entries[:log.durable_index][-1:])

    def may_campaign(self) -> bool:
        """Returns whether the node may start an election now.

        A leader may do so if it may step down, or if it has not yet acted as the leader."""
        return (self.may_step_down or not self.others.rounds if self.role == "leader" else
                self.now - self.timer_reset_tick >= self.ticks_min - 1)

    def is_surely_follower(self) -> bool:
        """Returns False if the node may be a candidate or the leader, perhaps unseen."""
        is_own_term = self.voted_for == self.id and not self.has_leader
        return self.role == "follower" and not is_own_term and not self.may_campaign()

    def enter_term(self, term: int, may_reset_timer: bool = True) -> None:
        """Records that the node has become a follower in a later term."""
        if may_reset_timer:
            self.timer_maybe_reset_tick = self.now
        self.may_have_campaigned = term == self.term + 1 and self.may_campaign()
        self.term_start_tick = self.now
        if self.role == "leader" and self.has_committed_in_term():
            self.earned_reads |= {read for read in self.reads if self.is_confirmed(read)}
        self.votes[self.term] = self.voted_for
        self.term, self.voted_for = term, 0
        self.matched_index = self.commit_allowed
        if self.role == "leader":
            self.timer_reset_tick = NEVER  # A leader runs no election timer.
            # The leader's own entries may not have been durable yet, so no further commit is due.
            self.commit_due = self.commit_awaited = self.commit_index
        self.follow(NEVER)

    def follow(self, heard: int) -> None:
        """Makes the node a follower. `heard` is now if its leader has spoken, else NEVER."""
        self.has_leader = heard == self.now
        self.second_vote_rule = "vote_after_a_defeat" if self.has_leader else self.second_vote_rule
        self.role = "follower"
        self.timer_reset_tick = max(self.timer_reset_tick, heard)
        self.timer_maybe_reset_tick = max(self.timer_maybe_reset_tick, heard)

    # --- RPCs from peers ---

    def on_request_vote(self, event: Fields, answer: Fields) -> Fields:
        candidate = event["from"]
        last = event["last_log_term"], event["last_log_index"]
        granted = answer.get("vote_granted")
        expect(granted is not None, "", '"vote_granted"')
        if event["term"] < self.term:
            expect(granted is False, "late_candidate",
                   f'"vote_granted": false: its term is {self.term}', "does not compare terms")
        elif self.voted_for not in (0, candidate):
            rule, hint = self.second_vote_rule, "does not remember which candidate it voted for"
            if rule == "vote_after_a_crash":
                hint = "has no file with its vote. Write it before you respond, and with a snapshot"
            elif rule == "vote_after_a_defeat":
                hint = "forgets its vote when it hears its leader. Only a later term is a reason"
            elif self.voted_for == self.id:
                rule = "candidacy" if self.role == "candidate" else "vote_after_a_defeat"
                hint = "forgets its vote for itself. Only a later term is a reason"
            expect(granted is False, rule, '"vote_granted": false: in this term it has voted for '
                   f"node {self.voted_for}", hint)
        elif last < self.log.shortest_last():
            term, index = self.log.shortest_last()
            expect(granted is False, "better_log", '"vote_granted": false: its last entry has '
                   f"index {index} and term {term}", "compares the lengths first. Compare the last "
                   "entries' terms, and the lengths only if those are equal"
                   if last[1] >= index else "compares the terms only, forgets its snapshot, or has "
                   "deleted entries: only a leader's entry of another term is a reason")
        elif not granted and (self.has_leader or self.may_have_campaigned and not self.voted_for):
            # No other candidate can win this term, or the node may have voted for itself unseen.
            pass
        elif not granted and self.may_refuse_as_outsider(candidate):
            pass
        elif last >= self.log.longest_last():
            rule = "better_log" if self.log.entries and not self.voted_for else "one_vote"
            expect(granted is True, rule,
                   '"vote_granted": true: it has voted for no other node in this term, and the '
                   "candidate's log is up to date", "does not repeat its vote, which may be lost"
                   if self.voted_for else "keeps its vote of an older term, heeds an older leader, "
                   "rejects a log as up to date as its own, or has entries twice")
        if granted:
            if not self.voted_for:  # A repeated vote need not reset the timer.
                self.timer_reset_tick = self.now
            self.timer_maybe_reset_tick = self.now
            self.voted_for, self.second_vote_rule = candidate, "one_vote"
        return self.log.store({**event, "to": self.id}, answer)

    def may_refuse_as_outsider(self, candidate: int) -> bool:
        """Returns whether the node may see itself as no member, or `candidate` as removed."""
        was_member = any(candidate in members_of(old) for old in self.log.configurations_since(0))
        return not self.is_surely_member(self.id) or (
            was_member and not self.is_surely_member(candidate))

    def on_append_entries(self, event: Fields, answer: Fields) -> Fields:
        success = answer.get("success")
        expect(success is not None, "", '"success"')
        prev, end = event["prev_log_index"], event["prev_log_index"] + len(event["entries"])
        event = {**event, "to": self.id}
        self.leader_commit = max(self.leader_commit, event["leader_commit"])
        if event["term"] < self.term:
            expect(success is False, "late_leader", f'"success": false: its term is {self.term}',
                   "checks the log before the term")
            return self.log.store(event, answer)
        self.log.check_match(event, success, self.role == "candidate")
        self.follow(self.now)
        if not success:
            return self.log.store(event, answer)
        result = self.log.accept(event, answer, prev, end)
        self.agree(end, min(event["leader_commit"], end))
        return result

    def agree(self, index: int, commit_due: int) -> None:
        """Records that the log matches the leader's up to `index`, and which commit is due."""
        self.matched_index = max(self.matched_index, index)
        self.commit_allowed = max(self.commit_allowed, min(self.matched_index, self.leader_commit))
        self.commit_due = max(self.commit_due, commit_due)

    def on_install_snapshot(self, event: Fields, answer: Fields) -> Fields:
        index = event["last_included_index"]
        event = {**event, "to": self.id}
        if event["term"] < self.term:
            return self.log.store(event, answer)
        self.follow(self.now)
        is_new = not self.log.matches(index, event["last_included_term"])
        if is_new:
            self.log.length_min = self.log.durable_index = 0
        result = self.log.accept(event, answer, prev=0, end=index)
        self.log.snapshot_index = max(self.log.snapshot_index, index)
        self.leader_commit = max(self.leader_commit, index)
        # A snapshot that matches the log need not commit anything (Fig. 13, step 6).
        self.agree(index, index if is_new else 0)
        return result

    # --- Results of the node's RPCs ---

    def on_request_vote_result(self, event: Fields, _answer: Fields) -> None:
        if event["vote_granted"] and event["term"] != self.term:
            self.others.late_votes.add(event["from"])
        elif event["vote_granted"] and self.role != "leader":
            self.others.votes |= {self.id, event["from"]}
            self.count_votes("candidate")

    def count_votes(self, role: str) -> None:
        """Makes the node the leader if it is in `role`, has campaigned, and has a majority."""
        is_candidate = self.role == role and self.voted_for == self.id and not self.has_leader
        # A node that has lost its own entries of a term in a crash may not lead that term again.
        if is_candidate and self.is_majority(self.others.votes) and self.log.lost_term != self.term:
            self.role = "leader"
            self.log.noops_term, self.log.noops = self.term, 1
            self.others = Followers(self.peers, self.now, self.now)
            # A node outside its configuration need not have campaigned, so it need not lead.
            self.may_step_down = self.others.may_leave = self.id not in self.members()

    def on_append_entries_result(self, event: Fields, _answer: Fields) -> None:
        if event["term"] != self.term:
            self.others.late_index[event["from"]] = event["match_index"]
        elif self.role == "leader":
            self.others.record_result(event, self.now)
            self.count_replicas()

    on_install_snapshot_result = on_append_entries_result

    def count_replicas(self) -> None:
        """Updates which entries the leader may and must commit (Fig. 2, its last rule)."""
        index = self.majority_index(own_index=len(self.log.entries))
        self.commit_allowed = max(self.commit_allowed, index)
        # A new configuration may make old results sufficient. The node need not count them again.
        if index >= self.log.configuration_index():
            self.commit_due = max(self.commit_due, index)
        self.others.index_without_leader = max(self.others.index_without_leader,
                                               self.majority_index(own_index=0))

    def majority_index(self, own_index: int) -> int:
        """Returns the last index of this term that a majority has, or 0."""
        indexes = {**self.others.match_index, self.id: own_index}
        index = min(reached_by_quorum(self.log.configuration(), indexes), len(self.log.entries))
        return index if self.log.term_at(index) == self.term else 0

    def has_committed_in_term(self) -> bool:
        """Returns whether the node may have committed an entry of its current term."""
        return self.log.term_at(self.commit_allowed) == self.term

    def must_serve_clients(self) -> bool:
        """Returns whether the node must take commands and reads."""
        committed = max(self.commit_due, self.commit_index)
        return (self.role == "leader" and self.log.term_at(committed) == self.term and
                self.id in self.members())

    def is_confirmed(self, read: int) -> bool:
        """Returns whether a majority has confirmed the leader since this read arrived."""
        return (read in self.others.confirmed_reads or
                self.is_majority(self.confirmed_by(self.reads[read])))

    def confirmed_by(self, since: int) -> Set[int]:
        """Returns the node and the peers that have responded to a request of step `since` or
        later."""
        return {self.id, *peers_with(self.others.confirmed, since)}

    def is_majority(self, nodes: Set[int]) -> bool:
        """Returns whether `nodes` can decide, under the latest configuration in the node's log."""
        return is_quorum(self.log.configuration(), nodes)

    def members(self) -> Set[int]:
        return members_of(self.log.configuration())

    def is_surely_member(self, node: int) -> bool:
        """Returns whether `node` is a member, also if conflicting entries are already deleted."""
        return all(node in members_of(configuration)
                   for configuration in self.log.configurations_since(self.log.length_min))

    # --- Clients ---

    def on_command(self, event: Fields, answer: Fields) -> None:
        index = answer.get("index", 0)
        if self.role != "leader":
            return expect(not index, "commands", 'no "index": this node does not lead',
                          "also takes commands as a follower")
        if not index and (self.may_step_down or not self.must_serve_clients()):
            return None
        last = len(self.log.entries)
        expect(self.may_append_at(index), "commands",
               f'"index": {last + 1}, where the command is in the log: this node leads',
               "counts from 0 or from its snapshot, or leaves out a command that it has" if index
               else "steps down without a later term, or its log is full")
        self.reveal_noops(index - 1)
        self.log.noops = 0
        return self.append(event["command"])

    def may_append_at(self, index: int) -> bool:
        """Returns whether the leader's next entry may have this index, after unseen no-ops."""
        return len(self.log.entries) < index <= len(self.log.entries) + 1 + self.log.noops

    def reveal_noops(self, last: int) -> None:
        """Records that the leader's log reaches the index `last`, with no-ops."""
        while len(self.log.entries) < last:
            self.append("")
            self.log.noops = max(0, self.log.noops - 1)

    def append(self, content: Content) -> None:
        self.others.created[self.log.append(self.term, content)] = self.steps

    def on_read(self, event: Fields, _answer: Fields) -> None:
        self.reads[event["id"]] = self.steps
        if self.role == "leader":
            self.log.noops += 1  # A leader may append a no-op to confirm a read.

    def on_snapshot(self, event: Fields, _answer: Fields) -> None:
        self.log.snapshot_index = max(self.log.snapshot_index, event["last_included_index"])
        self.log.accepted_index, self.log.keep_rule = event["last_included_index"], "same_history"
