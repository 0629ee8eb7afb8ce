"""The judge of one node: sees each event and its answer, and knows what Raft allows."""
from __future__ import annotations

import json
from typing import List, Set, Tuple

from learn.own_node.raft.known_log import expect
from learn.own_node.raft.known_node import NEVER, Followers, KnownNode, who
from learn.own_node.raft.node import REQUESTS, Entry
from learn.own_node.verdict import Fields


class Judge(KnownNode):
    def see(self, event: Fields, answer: Fields) -> Fields:
        """Returns the result of a request."""
        self.steps += 1
        if event["type"] == "start":
            self.remember(answer, event["restart"])
            self.check_commit(answer.get("commit_index", 0))
            return {}
        if event["type"] != "tick":
            self.disturbed = self.now
        else:
            self.now += 1
        if event.get("term", 0) > self.term:  # All servers 2
            self.enter(event["term"])
        if answer.get("term", 0) == self.term + 1 and self.is_due():
            self.stand(self.term + 1)  # Its requests may come later.
        if event["type"] in REQUESTS:
            says_yes = answer.get("vote_granted", answer.get("success"))
            rule, hint = (
                ("late_candidate" if "vote_granted" in answer else "late_leader",
                 "adopts an older term") if self.told_term == self.term else
                ("" if says_yes or "term" not in answer else "later_term", "adopts a later "
                 "term too late, only when it says yes, or never from a result"))
            expect(answer.get("term") == self.term, rule, f'"term": {self.term}', hint)
            self.told_term = self.term
        result = getattr(self, "on_" + event["type"])(event, answer) or {}
        self.check_commit(answer.get("commit_index", self.commit_index))
        for request in answer["send"]:
            self.check_request(request)
        for read in answer["reads"]:
            self.check_read(read)
        if event["type"] == "tick":
            self.check_time()
        return result

    # --- What it sends ---

    def check_request(self, request: Fields) -> None:
        expect(request["to"] in self.peers, "", f'no request to node {request["to"]}')
        if request["term"] < self.term and self.now <= self.entered + 1:
            return None  # It was on its way.
        if request["type"] == "request_vote":
            return self.check_candidate(request)
        expect(request["term"] == self.term, "deposed",
               f'no {request["type"]} of term {request["term"]}: its term is {self.term}',
               "compares the terms of requests, but not of results")
        self.count_votes("follower")  # It may still count them after a crash.
        expect(self.role == "leader", *self.why_no_leader(f'no {request["type"]}: '))
        self.is_tired = False
        self.told_term = self.term
        self.others.sent[request["to"]] = self.now
        self.others.rounds.setdefault((request["to"], request["read_round"]), self.steps)
        if request["type"] == "append_entries":
            return self.check_entries(request)
        index = request["last_included_index"]
        expect(0 < index <= self.log.snapshot_index and {
            **request, "last_included_term": self.log.term_at(index),
            "data": self.log.snapshot(index)["data"]} == request, "snapshot_for_a_follower",
            f"install_snapshot with a snapshot that it got, up to entry {self.log.snapshot_index}",
            "mixes the data of one snapshot with the index or the term of another")
        self.log.sent_snapshot = index

    def why_no_leader(self, wanted: str) -> Tuple[str, str, str]:
        if self.role == "follower":
            return ("other_winner", wanted + f"it does not lead term {self.term}",
                    "stays a candidate after it has seen a later term, or its own term's leader")
        votes = self.others.votes
        wanted += f"in term {self.term}, only {sorted(votes)} of {self.size} nodes voted for it"
        if self.is_majority(votes | self.others.late_votes):
            return "late_votes", wanted, "does not compare the term of a result with its own"
        return "majority", wanted, "counts rejections or old votes, or takes half for a quorum"

    def check_candidate(self, request: Fields) -> None:
        """It may ask again, and late."""
        if request["term"] != self.term or self.voted_for != self.number:
            self.stand(request["term"])
        if self.role != "candidate":
            return
        self.others.sent[request["to"]] = self.now
        self.log.learn_length(request["last_log_index"])
        last_term = self.log.term_at(request["last_log_index"])
        expect(request["last_log_term"] == last_term, "candidacy",
               f'in request_vote "last_log_term": {last_term}',
               "looks only at the entries after its snapshot")

    def stand(self, term: int) -> None:
        if term != self.term or self.voted_for or not self.may_have_stood:
            is_told = self.told_term == self.term
            expect(term == self.term + 1, "next_election" if is_told else "later_term",
                   f"request_vote of term {self.term + 1}, and not of {term}",
                   "starts an election in the old term, or skips a term" if is_told else
                   "never adopts the later term of a result")
            expect(self.role != "leader" or self.is_due(), "commands", "no request_vote: it leads",
                   "runs its election timer while it leads")
            expect(self.is_due(),
                   "other_winner" if self.has_leader and self.voted_for == self.number else
                   "heartbeats_count",
                   f"no request_vote yet: {self.now - self.heard} ticks ago it heard its leader, "
                   f"voted, campaigned or started, and its timeout is at least {self.ticks_min}",
                   "does not reset its election timer when it hears its leader, votes or campaigns")
            self.enter(term)
        self.told_term = term
        self.voted_for, self.forgetful = self.number, "one_vote"
        if self.has_leader:
            return
        self.role = "candidate"
        self.earlier = self.others if self.others.created else self.earlier
        self.others = Followers(self.peers, self.now, NEVER)
        self.others.votes = {self.number}
        self.heard = self.now

    def check_entries(self, request: Fields) -> None:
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
        expect(request["leader_commit"] <= self.committed, "commit_by_majority",
               f'in append_entries no "leader_commit" above {self.committed}')

    # --- What it says ---

    def on_tick(self, _event: Fields, _answer: Fields) -> None:
        self.log.kept_snapshot = self.log.sent_snapshot
        # A leader that nobody hears may give up (diss. §6.2).
        if self.role == "leader" and not self.is_majority(
                {self.number, *who(self.others.answered, self.now - self.ticks_min + 1)}):
            self.is_tired = True

    def check_time(self) -> None:
        if self.commit_index >= self.last_due:
            self.last_due, self.progress = self.commit_due, self.now
        has_given_up = self.role == "leader" and self.is_tired  # Or it sends again.
        expect(has_given_up or self.now - self.progress < self.ticks_min, *(
            ("commit_by_majority", f'"commit_index": {self.last_due}, which a majority has',
             "does not count itself, waits for more than a majority, stops at old entries, or "
             'lowers "match_index" when a result comes late')
            if self.role == "leader" else
            ("commit", f'"commit_index": {self.last_due}: its leader has said that these entries '
             "are committed, and are in its log", "ignores a snapshot, or commits less than it has"
             if self.last_due == self.log.snapshot_index else 'looks at "leader_commit" only when '
             "a message has entries, or stops one entry before it")))
        if self.role == "leader":
            expect(self.others.rounds or self.now <= min(self.others.sent.values()) + 2, "majority",
                   "append_entries: a majority has voted for it",
                   "waits for too many votes, gives up at a rejection, or sends heartbeats late")
            silent = [peer for peer, tick in self.others.sent.items()
                      if self.now - tick >= self.ticks_min and not self.is_tired]
            return expect(not silent, "heartbeats", f"append_entries to nodes {silent} within "
                          f"{self.ticks_min - 1} ticks: this node leads",
                          "sends only new entries, or too few heartbeats")
        if self.role == "candidate" and self.now - self.heard >= self.ticks_min - 1:
            silent = [peer for peer, tick in self.others.sent.items() if tick == NEVER]
            expect(not silent, "candidacy", f"request_vote also to nodes {silent}")
        return expect(self.now - self.perhaps_heard <= self.ticks_max + 1, *self.why_late())

    def why_late(self) -> Tuple[str, str, str]:
        waited = f"request_vote: for {self.ticks_max} ticks it neither heard of a leader nor voted"
        if self.role == "candidate" and self.disturbed <= self.heard:
            return ("next_election", f'request_vote with "term": {self.term + 1}: for '
                    f"{self.ticks_max} ticks nobody has won term {self.term}",
                    "campaigns again in the old term, or stops its election timer as a candidate")
        if self.disturbed > self.perhaps_heard:
            return ("heartbeats_count", waited, "resets its election timer at each message, or "
                    "stops it as a candidate. Only its leader and a granted vote reset it")
        return "timeout", waited, "does not count the ticks, waits for a leader, or keeps its term"

    def check_commit(self, index: int) -> None:
        expect(index >= self.commit_index, "commit",
               f'"commit_index": {self.commit_index}, as before: what is committed stays so',
               "lets a late message lower it")
        if index > self.commit_index and self.role == "leader":
            has = who(self.others.match_index, index)
            expect(index <= self.committed, *self.why_not(index, {self.number, *has}))
            if not self.is_majority(has):
                self.log.durable = max(self.log.durable, min(index, len(self.log.entries)))
        expect(index <= self.committed, "commit", f'"commit_index": {self.committed}, and not '
               f"{index}: no leader has said that more is committed, and that this node has it",
               "commits its whole log, perhaps after a restart, believes an older leader, or "
               "leads without a majority")
        self.commit_index = index

    def why_not(self, index: int, has: Set[int]) -> Tuple[str, str, str]:
        wanted = f'"commit_index": {self.committed}, and not {index}: '
        if index <= len(self.log.entries) and self.is_majority(has):
            return ("old_entries", wanted + f"a majority has entry {index}, but of an older term",
                    "counts replicas, but does not check the entry's term")
        wanted += f"in this term, only {sorted(has)} of {self.size} nodes said that they have it"
        if self.is_majority(has | who(self.others.late_index, index)):
            return "late_copies", wanted, "does not compare the term of a result with its own"
        if self.is_majority(has | who(self.earlier.match_index, index)):
            return "second_time", wanted, 'keeps "match_index" from the last time that it led'
        return ("commit_by_majority", wanted, 'takes half for a majority, counts rejections, '
                'counts itself twice, or uses "next_index" - 1 instead of "match_index"')

    def check_read(self, read: int) -> None:
        rule, wanted, since = "late_read", f'no {read} in "reads": ', self.reads.get(read)
        expect(since, rule, wanted + "nobody has asked")
        if read in self.earned_reads:
            return
        expect(self.role == "leader", rule, wanted + "it does not lead", "keeps old reads")
        nodes = self.heard_by(since or 0)
        expect(self.is_majority(nodes), rule, wanted + f"only {sorted(nodes)} of {self.size} nodes "
               "have responded to a request that it sent after the read arrived",
               "counts a node twice, or requests that it sent before. Give each read a greater "
               '"read_round": a result repeats that of its request')
        expect(self.is_open(), rule,
               wanted + "it has committed no entry of its term yet",
               "does not wait for its no-op: until that commits, its commit index may be stale")
        self.confirmed_reads.add(read)
