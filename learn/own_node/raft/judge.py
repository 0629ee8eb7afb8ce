"""The judge: checks each response of the node under test against the rules of Raft.

KnownNode (known_node.py) models the node's state and checks its results of RPCs. This subclass adds
the checks of the node's own RPCs, timers, commit index and reads. Names such as "late_leader" are
rules in the table of docs/own_node.md."""
from __future__ import annotations

import json
from typing import List, Set

from learn.own_node.raft.known_log import Diagnosis, expect
from learn.own_node.raft.known_node import NEVER, Followers, KnownNode, peers_with
from learn.own_node.raft.node import Entry
from learn.own_node.raft.response import REQUESTS
from learn.own_node.verdict import Fields


class Judge(KnownNode):
    def check(self, event: Fields, answer: Fields) -> Fields:
        """Checks the response to an event, and updates the model.

        Returns the result event if `event` is an RPC, else {}. Raises Mistake if a rule is
        broken."""
        self.steps += 1
        if event["type"] == "start":
            self.check_recovery(answer, event["restart"])
            self.check_commit(answer.get("commit_index", 0))
            return {}
        if event["type"] != "tick":
            self.last_input_tick = self.now
        else:
            self.now += 1
        if event.get("term", 0) > self.term:  # All servers 2
            # A follower resets its timer only if it grants the vote. Otherwise a candidate that
            # can't win could keep it from campaigning, with one term after another.
            keeps_timer = event["type"] == "request_vote" and self.is_surely_follower()
            self.enter_term(event["term"], may_reset_timer=not keeps_timer)
        if answer.get("term", 0) == self.term + 1 and self.may_campaign():
            # The node has campaigned, and may send its RequestVotes later.
            self.campaign(self.term + 1)
        if event["type"] in REQUESTS:
            says_yes = answer.get("vote_granted", answer.get("success"))
            if self.shown_term == self.term:
                rule = "late_candidate" if "vote_granted" in answer else "late_leader"
                hint = "adopts an older term"
            else:
                rule = "" if says_yes or "term" not in answer else "later_term"
                hint = "adopts a later term too late, only when it says yes, or never from a result"
            expect(answer.get("term") == self.term, rule, f'"term": {self.term}', hint)
            self.shown_term = self.term
        result = getattr(self, "on_" + event["type"])(event, answer) or {}
        self.check_commit(answer.get("commit_index", self.commit_index))
        for request in answer["send"]:
            self.check_request(request)
        for read in answer["reads"]:
            self.check_read(read)
        if event["type"] == "tick":
            self.check_time()
        return result

    # --- The RPCs that the node sends ---

    def check_request(self, request: Fields) -> None:
        expect(request["to"] in self.peers, "", f'no request to node {request["to"]}')
        if request["term"] < self.term and self.now <= self.term_start_tick + 1:
            return None  # The node may have queued this request before its term ended.
        if request["type"] == "request_vote":
            return self.check_candidate(request)
        expect(request["term"] == self.term, "deposed",
               f'no {request["type"]} of term {request["term"]}: its term is {self.term}',
               "compares the terms of requests, but not of results")
        self.count_votes("follower")  # A candidate that has restarted may still count its votes.
        expect(self.role == "leader", *self.why_no_leader(f'no {request["type"]}: '))
        self.may_step_down = False
        self.shown_term = self.term
        self.others.sent[request["to"]] = self.now
        self.others.rounds.setdefault((request["to"], request.get("read_round", 0)), self.steps)
        if request["type"] == "append_entries":
            return self.check_entries(request)
        index = request["last_included_index"]
        is_known_snapshot = (0 < index <= self.log.snapshot_index and
                             request["last_included_term"] == self.log.term_at(index) and
                             request["data"] == self.log.snapshot(index)["data"])
        expect(
            is_known_snapshot, "snapshot_for_a_follower",
            f"install_snapshot with a snapshot that it got, up to entry {self.log.snapshot_index}",
            "mixes the data of one snapshot with the index or the term of another")
        self.log.sent_snapshot = index

    def why_no_leader(self, wanted: str) -> Diagnosis:
        """Explains why the node may not act as the leader. `wanted` starts the expectation."""
        if self.role == "follower":
            return Diagnosis(
                "other_winner", wanted + f"it does not lead term {self.term}",
                "stays a candidate after it has seen a later term, or its own term's leader")
        votes = self.others.votes
        wanted += f"in term {self.term}, only {sorted(votes)} of {self.size} nodes voted for it"
        if self.is_majority(votes | self.others.late_votes):
            return Diagnosis("late_votes", wanted,
                             "does not compare the term of a result with its own")
        return Diagnosis("majority", wanted,
                         "counts rejections or old votes, or takes half for a quorum")

    def check_candidate(self, request: Fields) -> None:
        """Checks a RequestVote. A candidate may repeat it, or send it after the election."""
        if request["term"] != self.term or self.voted_for != self.id:
            self.campaign(request["term"])
        if self.role != "candidate":
            return
        self.others.sent[request["to"]] = self.now
        self.log.learn_length(request["last_log_index"])
        last_term = self.log.term_at(request["last_log_index"])
        expect(request["last_log_term"] == last_term, "candidacy",
               f'in request_vote "last_log_term": {last_term}',
               "looks only at the entries after its snapshot")

    def campaign(self, term: int) -> None:
        """Checks that the node may start an election in `term`, and records that it has."""
        if term != self.term or self.voted_for or not self.may_have_campaigned:
            has_shown_term = self.shown_term == self.term
            expect(term == self.term + 1, "next_election" if has_shown_term else "later_term",
                   f"request_vote of term {self.term + 1}, and not of {term}",
                   "starts an election in the old term, or skips a term" if has_shown_term else
                   "never adopts the later term of a result")
            expect(self.role != "leader" or self.may_campaign(), "commands",
                   "no request_vote: it leads", "runs its election timer while it leads")
            waited = self.now - self.timer_reset_tick
            expect(self.may_campaign(),
                   "other_winner" if self.has_leader and self.voted_for == self.id else
                   "heartbeats_count",
                   f"no request_vote yet: {waited} ticks ago it heard its leader, "
                   f"voted, campaigned or started, and its timeout is at least {self.ticks_min}",
                   "does not reset its election timer when it hears its leader, votes or campaigns")
            self.enter_term(term)
        self.shown_term = term
        self.voted_for, self.second_vote_rule = self.id, "one_vote"
        if self.has_leader:
            return
        self.role = "candidate"
        self.earlier_others = self.others if self.others.created else self.earlier_others
        self.others = Followers(self.peers, self.now, NEVER)
        self.others.votes = {self.id}
        self.timer_reset_tick = self.now

    def check_entries(self, request: Fields) -> None:
        """Checks that an AppendEntries agrees with the node's log and commit index."""
        log, prev = self.log, request["prev_log_index"]
        entries: List[Entry] = [(entry["term"], entry["command"]) for entry in request["entries"]]
        for entry in entries[max(0, len(log.entries) - prev):]:
            expect(entry == (self.term, ""), "commands", "in append_entries only what is in its "
                   f"log, which ends at {len(log.entries)}, and a no-op of its term")
            self.append("")
            log.noops = max(0, log.noops - 1)
        expect(log.matches(prev, request["prev_log_term"]), "repair",
               f'in append_entries "prev_log_term": {log.term_at(prev)}, that of entry {prev}',
               "forgets the term of its snapshot's last entry, or changes entries when it wins")
        mine = log.entries[prev:prev + len(entries)]
        expect(mine == entries, "repair", f"in append_entries the entries after {prev}: "
               f"{json.dumps(mine)}", "reads them from the wrong place in its log, alters their "
               "text, or changes or deletes entries when it wins")
        expect(request["leader_commit"] <= self.commit_allowed, "commit_by_majority",
               f'in append_entries no "leader_commit" above {self.commit_allowed}')

    # --- Timers, the commit index and reads ---

    def on_tick(self, _event: Fields, _answer: Fields) -> None:
        # A snapshot that the node has sent must be durable by the next tick.
        self.log.kept_snapshot = self.log.sent_snapshot
        # A leader that no majority has responded to for a timeout may step down (diss. §6.2).
        if self.role == "leader" and not self.is_majority(
                {self.id, *peers_with(self.others.answered, self.now - self.ticks_min + 1)}):
            self.may_step_down = True

    def check_time(self) -> None:
        """Checks after a tick that no commit, heartbeat or election is overdue."""
        if self.commit_index >= self.commit_awaited:
            self.commit_awaited, self.awaited_since = self.commit_due, self.now
        # A leader may have stepped down unseen. Its next request would show that it has not.
        has_given_up = self.role == "leader" and self.may_step_down
        expect(has_given_up or self.now - self.awaited_since < self.ticks_min,
               *self.why_commit_is_late())
        if self.role == "leader":
            expect(self.others.rounds or self.now <= min(self.others.sent.values()) + 2, "majority",
                   "append_entries: a majority has voted for it",
                   "waits for too many votes, gives up at a rejection, or sends heartbeats late")
            silent = [peer for peer, tick in self.others.sent.items()
                      if self.now - tick >= self.ticks_min and not self.may_step_down]
            return expect(not silent, "heartbeats", f"append_entries to nodes {silent} within "
                          f"{self.ticks_min - 1} ticks: this node leads",
                          "sends only new entries, or too few heartbeats")
        if self.role == "candidate" and self.now - self.timer_reset_tick >= self.ticks_min - 1:
            silent = [peer for peer, tick in self.others.sent.items() if tick == NEVER]
            expect(not silent, "candidacy", f"request_vote also to nodes {silent}")
        return expect(self.now - self.timer_maybe_reset_tick <= self.ticks_max + 1,
                      *self.why_election_is_late())

    def why_commit_is_late(self) -> Diagnosis:
        wanted = f'"commit_index": {self.commit_awaited}'
        if self.role == "leader":
            return Diagnosis(
                "commit_by_majority", f"{wanted}, which a majority has",
                "does not count itself, waits for more than a majority, stops at old entries, or "
                'lowers "match_index" when a result comes late')
        if self.commit_awaited == self.log.snapshot_index:
            hint = "ignores a snapshot, or commits less than it has"
        else:
            hint = ('looks at "leader_commit" only when a message has entries, or stops one entry '
                    "before it")
        return Diagnosis("commit", f"{wanted}: its leader has said that these entries are "
                         "committed, and are in its log", hint)

    def why_election_is_late(self) -> Diagnosis:
        waited = f"request_vote: for {self.ticks_max} ticks it neither heard of a leader nor voted"
        if self.role == "candidate" and self.last_input_tick <= self.timer_reset_tick:
            return Diagnosis(
                "next_election", f'request_vote with "term": {self.term + 1}: for '
                f"{self.ticks_max} ticks nobody has won term {self.term}",
                "campaigns again in the old term, or stops its election timer as a candidate")
        if self.last_input_tick > self.timer_maybe_reset_tick:
            return Diagnosis(
                "heartbeats_count", waited, "resets its election timer at each message or later "
                "term, or stops it as a candidate. Only its leader and a granted vote reset it")
        return Diagnosis("timeout", waited,
                         "does not count the ticks, waits for a leader, or keeps its term")

    def check_commit(self, index: int) -> None:
        """Checks the commit index that the node reports."""
        expect(index >= self.commit_index, "commit",
               f'"commit_index": {self.commit_index}, as before: what is committed stays so',
               "lets a late message lower it")
        if index > self.commit_index and self.role == "leader":
            replicas = peers_with(self.others.match_index, index)
            expect(index <= self.commit_allowed,
                   *self.why_no_commit(index, {self.id, *replicas}))
            if not self.is_majority(replicas):
                # The leader has counted its own replica, so that must be durable.
                counted = min(index, len(self.log.entries))
                self.log.durable_index = max(self.log.durable_index, counted)
        expect(index <= self.commit_allowed, "commit",
               f'"commit_index": {self.commit_allowed}, and not '
               f"{index}: no leader has said that more is committed, and that this node has it",
               "commits its whole log, perhaps after a restart, believes an older leader, or "
               "leads without a majority")
        self.commit_index = index

    def why_no_commit(self, index: int, replicas: Set[int]) -> Diagnosis:
        """Explains why a leader may not commit `index`, which only `replicas` have."""
        wanted = f'"commit_index": {self.commit_allowed}, and not {index}: '
        if index <= len(self.log.entries) and self.is_majority(replicas):
            return Diagnosis("old_entries",
                             wanted + f"a majority has entry {index}, but of an older term",
                             "counts replicas, but does not check the entry's term")
        wanted += (f"in this term, only {sorted(replicas)} of {self.size} nodes said that "
                   "they have it")
        if self.is_majority(replicas | peers_with(self.others.late_index, index)):
            return Diagnosis("late_copies", wanted,
                             "does not compare the term of a result with its own")
        if self.is_majority(replicas | peers_with(self.earlier_others.match_index, index)):
            return Diagnosis("second_time", wanted,
                             'keeps "match_index" from the last time that it led')
        return Diagnosis("commit_by_majority", wanted,
                         "takes half for a majority, counts rejections, counts itself twice, or "
                         'uses "next_index" - 1 instead of "match_index"')

    def check_read(self, read: int) -> None:
        """Checks that the node may serve the read with this id (§8)."""
        rule, wanted, since = "late_read", f'no {read} in "reads": ', self.reads.get(read)
        expect(since, rule, wanted + "nobody has asked")
        if read in self.earned_reads:
            return
        expect(self.role == "leader", rule, wanted + "it does not lead", "keeps old reads")
        nodes = self.confirmed_by(since or 0)
        expect(self.is_majority(nodes), rule, wanted + f"only {sorted(nodes)} of {self.size} nodes "
               "have responded to a request that it sent after the read arrived",
               "counts a node twice, or requests that it sent before. Give each read a greater "
               '"read_round": a result repeats that of its request')
        expect(self.has_committed_in_term(), rule,
               wanted + "it has committed no entry of its term yet",
               "does not wait for its no-op: until that commits, its commit index may be stale")
        self.served_reads.add(read)
