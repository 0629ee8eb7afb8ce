"""The judge: checks each response of the node under test against the rules of Raft.

Its base classes model the node's state, and check its results of RPCs and its changes of members.
This subclass adds the checks of the node's own RPCs, timers, commit index and reads. Names such as
"late_leader" are rules in the table of docs/own_node.md."""
from __future__ import annotations

import json
from typing import Dict, List, Set

from learn.own_node.raft.configuration import is_joint
from learn.own_node.raft.followers import Followers, peers_with
from learn.own_node.raft.known_log import Diagnosis, expect
from learn.own_node.raft.known_member import KnownMember
from learn.own_node.raft.known_node import NEVER
from learn.own_node.raft.node import Entry, entry_of, fields_of
from learn.own_node.raft.response import REQUESTS
from learn.own_node.verdict import Fields


class Judge(KnownMember):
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
        result = self.apply(event, answer)
        self.check_commit(answer.get("commit_index", self.commit_index))
        self.note_configuration()
        for request in answer["send"]:
            self.check_request(request)
        for read in answer["reads"]:
            self.check_read(read)
        if event["type"] == "tick":
            self.check_time()
        return result

    def apply(self, event: Fields, answer: Fields) -> Fields:
        """Calls the event's method on_TYPE. The node may append C_new before or after that."""
        c_new_index, index = answer.get("c_new_index", 0), answer.get("index", 0)
        is_c_new_first = 0 < c_new_index < index
        if is_c_new_first:
            self.check_c_new(c_new_index)
        if index and event["type"] in ("command", "change_members"):
            self.check_not_removed('no "index": ')
        result = getattr(self, "on_" + event["type"])(event, answer) or {}
        if c_new_index and not is_c_new_first:
            self.check_c_new(c_new_index)
        return result

    def check_c_new(self, index: int) -> None:
        expect(not self.has_leader, "inherited_change", 'no "c_new_index": another node leads',
               "appends C_new as a follower, when it learns that C_old,new is committed")
        self.check_leads('no "c_new_index": ')
        self.append_c_new(index)

    def check_leads(self, wanted: str) -> None:
        """Checks that the node may act as the leader. `wanted` starts the expectation."""
        self.count_votes("follower")  # A candidate that has restarted may still count its votes.
        if self.role != "leader":
            raise self.why_no_leader(wanted).mistake()
        self.check_not_removed(wanted)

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
        self.check_leads(f'no {request["type"]}: ')
        self.may_step_down = self.others.may_leave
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
        self.log.check_configuration(request)
        self.log.sent_snapshot = index

    def why_no_leader(self, wanted: str) -> Diagnosis:
        """Explains why the node may not act as the leader. `wanted` starts the expectation."""
        if self.role == "follower":
            return Diagnosis(
                "other_winner", wanted + f"it does not lead term {self.term}",
                "stays a candidate after it has seen a later term, or its own term's leader")
        votes = self.others.votes
        wanted += f"in term {self.term}, {self.only(votes)} voted for it"
        if self.has_seen_change:
            return self.why_no_quorum("joint_election", wanted)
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
        entries = [entry_of(fields) for fields in request["entries"]]
        if request["prev_log_term"] == self.term and self.may_append_at(prev + 1):
            self.reveal_noops(prev)  # The leader's next_index may start after its no-op.
        for entry in entries[max(0, len(log.entries) - prev):]:
            expect(entry == (self.term, ""), *self.why_unknown(entry))
            self.reveal_noops(len(log.entries) + 1)
        expect(log.matches(prev, request["prev_log_term"]), "repair",
               f'in append_entries "prev_log_term": {log.term_at(prev)}, that of entry {prev}',
               "forgets the term of its snapshot's last entry, or changes entries when it wins")
        mine = log.entries[prev:prev + len(entries)]
        if mine != entries:
            raise self.why_other_entries(prev, mine, entries).mistake()
        expect(request["leader_commit"] <= self.commit_allowed, "commit_by_majority",
               f'in append_entries no "leader_commit" above {self.commit_allowed}')

    def why_unknown(self, entry: Entry) -> Diagnosis:
        """Explains why the leader may not send `entry`, which follows the end of its known log."""
        wanted = (f"in append_entries only what is in its log, which ends at "
                  f"{len(self.log.entries)}, and a no-op of its term")
        if isinstance(entry[1], str):
            return Diagnosis("commands", wanted, "")
        if is_joint(entry[1]):
            return Diagnosis("change", wanted, 'appends C_old,new without an "index" in its '
                             'response to "change_members", or starts a refused change later')
        return Diagnosis("c_new", wanted, 'appends C_new without "c_new_index" in that response')

    def why_other_entries(self, prev: int, mine: List[Entry], sent: List[Entry]) -> Diagnosis:
        """Explains why the leader has sent other entries after `prev` than those in its log."""
        for index, (right, actual) in enumerate(zip(mine, sent), prev + 1):
            if right != actual and right[0] == actual[0] and not isinstance(right[1], str):
                return Diagnosis(
                    "change" if is_joint(right[1]) else "c_new",
                    f"in append_entries as entry {index} {json.dumps(fields_of(right))}",
                    'takes the old members from "nodes" and not from its log, takes the new ones '
                    "from a refused change, swaps the two sets, or skips C_old,new")
        return Diagnosis("repair",
                         f"in append_entries the entries after {prev}: {json.dumps(mine)}",
                         "reads them from the wrong place in its log, alters their text, or "
                         "changes or deletes entries when it wins")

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
        if not has_given_up and self.now - self.awaited_since >= self.ticks_min:
            raise self.why_commit_is_late().mistake()
        sent = {peer: self.others.sent[peer] for peer in sorted(self.members() - {self.id})}
        if self.role == "leader":
            if not self.may_step_down:
                self.check_heartbeats(sent)
            return
        if self.role == "candidate" and self.now - self.timer_reset_tick >= self.ticks_min - 1:
            silent = [peer for peer, tick in sent.items() if tick == NEVER]
            if silent:
                diagnosis = Diagnosis("candidacy", f"request_vote also to nodes {silent}", "")
                raise self.unless_changed(diagnosis, "joint_election").mistake()
        is_late = self.now - self.timer_maybe_reset_tick > self.ticks_max + 1
        if is_late and self.is_surely_member(self.id):  # Any other node need not campaign.
            raise self.unless_changed(self.why_election_is_late(), "joint_election").mistake()

    def check_heartbeats(self, sent: Dict[int, int]) -> None:
        """`sent` has the tick of the leader's last request to each other member."""
        if not self.others.rounds and self.now > min(sent.values()) + 2:
            diagnosis = Diagnosis(
                "majority", "append_entries: a majority has voted for it",
                "waits for too many votes, gives up at a rejection, or sends heartbeats late")
            raise self.unless_changed(diagnosis, "joint_election").mistake()
        silent = [peer for peer, tick in sent.items() if self.now - tick >= self.ticks_min]
        if silent:
            diagnosis = Diagnosis(
                "heartbeats", f"append_entries to nodes {silent} within {self.ticks_min - 1} "
                "ticks: this node leads", "sends only new entries, or too few heartbeats")
            raise self.unless_changed(diagnosis, "change").mistake()

    def why_commit_is_late(self) -> Diagnosis:
        wanted = f'"commit_index": {self.commit_awaited}'
        if self.role == "leader":
            return self.unless_changed(Diagnosis(
                "commit_by_majority", f"{wanted}, which a majority has",
                "does not count itself, waits for more than a majority, stops at old entries, or "
                'lowers "match_index" when a result comes late'), "joint_commit")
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
            if index > self.others.index_without_leader:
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
        wanted += f"in this term, {self.only(replicas)} said that they have it"
        if self.has_seen_change:
            return self.why_no_quorum("joint_commit", wanted)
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
        rule, wanted = "late_read", f'no {read} in "reads": '
        expect(read in self.reads, rule, wanted + "nobody has asked")
        if read in self.earned_reads:
            return
        expect(self.role == "leader", rule, wanted + "it does not lead", "keeps old reads")
        unconfirmed = (f"{wanted}{self.only(self.confirmed_by(self.reads[read]))} have responded "
                       "to a request that it sent after the read arrived")
        if self.has_seen_change:
            expect(self.is_confirmed(read), *self.why_no_quorum("joint_commit", unconfirmed))
        expect(self.is_confirmed(read), rule, unconfirmed,
               "counts a node twice, or requests that it sent before. Give each read a greater "
               '"read_round": a result repeats that of its request')
        expect(self.has_committed_in_term(), rule,
               wanted + "it has committed no entry of its term yet",
               "does not wait for its no-op: until that commits, its commit index may be stale")
        self.served_reads.add(read)
