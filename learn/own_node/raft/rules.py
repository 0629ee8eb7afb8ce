"""Scripted test cases for the rules in docs/own_node.md.

A script only leads the node into the situation that its rule is about. The judge (judge.py) checks
the responses."""
from __future__ import annotations

import contextlib
import re
from typing import Any, List, Tuple

from learn.own_node.raft.conversation import Conversation
from learn.own_node.raft.known_log import expect
from learn.own_node.raft.node import ELECTION_TICKS, Entry, Log
from learn.own_node.raft.peer import append_entries, request_vote
from learn.own_node.verdict import NoAnswer

LONG_BYTES = 1_000_000

# The script of each rule, in the order of docs/own_node.md. A rule without a script is left to
# the other scripts and to fuzz.py. The node under test is node 1 of five.
#
# Commas separate the steps. A step is a method of ScriptedTest or Conversation, and its arguments:
#
#   2:1         the index 2 and the term 1 of an entry
#   +1, +0, -1  a term, relative to the node's current term
#   1x3         1 1 1
#   commit=3    a keyword argument
STEPS = {
    "late_candidate": "vote 2 3, vote 3 2, vote 2 2",
    "one_vote": "vote 2 1, vote 3 1, vote 2 1, vote 3 2",
    "vote_after_a_crash": "vote 2 2, start, vote 3 2, vote 3 1",
    "late_leader": "append 2 0:0 2, append 1 0:0 1",
    "gap": "append 1 1:1 1, append 1 1:1, append 1 0:0 1 1, append 3 2:2 3, append 3 2:2, "
           "append 3 1:1 2 3",
    "conflict": "append 1 0:0 1 1 1, append 2 1:1 2, append 2 2:2, append 3 3:1, append 3 0:0 1 3, "
                "append 3 2:3, append 4 0:0 1 2, append 4 2:2",
    "late_message": "append 1 0:0 1 1 1, append 1 0:0 1, append 1 1:1, append 1 3:1, append 1 4:1",
    "commit": "append 1 0:0 1 1 1, append 2 1:1 commit=3, tick 13, append 2 1:1 commit=3, tick 13, "
              "append 2 1:1 2 2 2 commit=3, append 2 1:1 2 commit=2, append 2 4:2 commit=3",
    "log_after_a_crash": "append 1 0:0 1 1 1, append 2 1:1 2, start, append 5 9:5, start, "
                         "append 4 2:2, interrupt_writes",
    "better_log": "append 2 0:0 1 2 2, vote 3 2 9:1, vote 3 2 2:2, vote 4 3 3:2, vote 5 4 1:3, "
                  "interrupt_entry",
    "later_term": "append 1 0:0 1 1, vote 3 5 1:1, append 4 2:1 4, vote 3 300 9:9, "
                  "vote 3 3000000000 1:1",
    "candidacy": "append 1 0:0 1 1, campaign, vote 3 2 2:1, start, vote 3 2 2:1, campaign, tick 14",
    "heartbeats_count": "append 1 0:0, tick 13, append 1 0:0, tick 13, vote 3 2, tick 13, "
                        "refuse_candidates",
    "random_timeouts": "check_timeouts",
    "majority": "campaign, get_votes 3 3, tick 5, get_votes 2, tick 5",
    "late_votes": "campaign, campaign, get_votes 3 4 ago=1, tick 5, get_votes 3 ago=-1, campaign",
    "heartbeats": "lead, tick 1, exchange 2 3 4 5, tick 14",
    "other_winner": "campaign, tick 14, append +0 9:1, tick 13, campaign, tick 14, append +0 9:1, "
                    "tick 9",
    "vote_after_a_defeat": "campaign, append +0 0:0, vote 3 +0",
    "commit_by_majority": "share 1x999 300, lead, tick 5, hold, command x, release 3 4, command y, "
                          "exchange 3, converge 3 4, tick 5, command z, tick 5, hold, "
                          "command last, release 3, release 4, tick 20, start",
    "second_time": "lead, command a, command b, command c, exchange 3, append +1 0:0 +1, lead, "
                   "command d, command e, tick 5, exchange 4, append +1 0:0 +1, lead, command x, "
                   "command y, tick 5, hold, command z, tick 5, exchange 3 4",
    "late_copies": "lead, command a, command b, command c, append +1 0:0 +1, lead, command x, "
                   "get_results -1 3",
    "old_entries": "share 1 1, lead, get_results +0 2, command x, converge 3 4, command y, "
                   "command z, get_results +0 5",
    "late_read": "append 1 0:0 1 1, lead, read, tick 5, hold, release 3 4, converge 3 4, "
                 "get_results +1 0, lead, converge 3 4, get_results -1 1 read_round=9, tick 5, "
                 "hold, read, release 2, exchange 2, tick 5, exchange 2, read, converge 3 4",
    "snapshot": "append 2 0:0 1x133 2x7 commit=140, compact 133, append 2 140:2, append 2 133:1, "
                "compact 140, campaign, vote 3 4 199:1, vote 3 4 139:2, append 4 140:2 4, start",
    "late_snapshot": "append 1 0:0 1 commit=1, vote 3 2 1:1, compact 1, start, vote 4 2 1:1, "
                     "install 2 1 1, vote 4 2 2:1, install 1 1 1 1",
    "other_history": "append 1 0:0 1 1 1, install 2 1 2, start, append 3 2:2 3 3, install 4 1 2 2, "
                     "start, install 4 1 2, append 4 3:2 4, append 4 1:1 2 2, start",
    "same_history": "append 1 0:0 1x5, install 1 1 1 1, append 1 5:1 commit=5, compact 4, start, "
                    "append 2 5:1 2x3 size=1000000, append 2 8:2 commit=8, interrupt_snapshot 8",
    "snapshot_for_a_follower": "append 1 0:0 1 1, lead, converge 3 4, compact 1, compact 2, "
                               "tick 5, hold, release 2 5, hold, tick 5, hold, release 2 5, hold, "
                               "read, release 2 5, converge 3 5, get_results +1 0 snapshot=1, "
                               "tick 6, start",
}


class ScriptedTest(Conversation):
    """Runs a script of STEPS."""
    def run(self, steps: str) -> None:
        self.start()
        steps = re.sub(r"(\d)x(\d+)", lambda run: " ".join([run[1]] * int(run[2])), steps)
        for step in steps.split(", "):
            method, *words = step.split()
            arguments, options = [], {}
            for word in words:
                if "=" in word:
                    name, value = word.split("=")
                    options[name] = int(value)
                else:
                    arguments.append(self.parse_argument(word))
            getattr(self, method)(*arguments, **options)

    def parse_argument(self, word: str) -> Any:
        if word.startswith(("+", "-")):
            return self.judge.term + int(word)
        if ":" in word:
            return tuple(int(number) for number in word.split(":"))
        return int(word) if word.isdigit() else word

    # --- The node as a follower ---

    def vote(self, candidate: int, term: int, last: Tuple[int, int] = (0, 0)) -> None:
        """Asks the node for its vote. `last` is the index and term of the candidate's last
        entry."""
        self.tell(request_vote(candidate, term, last))

    def append(self, term: int, prev: Tuple[int, int], *terms: int, commit: int = 0,
               size: int = 0) -> None:
        """Sends the node entries of `terms` from node 2. `size` sets the commands' length."""
        self.tell(append_entries(2, term, prev, entries_of(terms, prev[0], "x" * size), commit))

    def share(self, *terms: int) -> None:
        """Gives every node entries of `terms`, without saying that they are committed."""
        self.append(terms[-1], (0, 0), *terms)
        for peer in self.peers.values():
            peer.log.entries = entries_of(terms)

    def install(self, term: int, *terms: int) -> None:
        """Sends the node a snapshot from node 2 that covers entries of `terms`."""
        self.send_snapshot(term, entries_of(terms))

    def send_snapshot(self, term: int, entries: List[Entry]) -> None:
        self.tell({**Log(entries).snapshot(len(entries)), "type": "install_snapshot",
                   "from": 2, "term": term, "leader_id": 2, "last_included_term": entries[-1][0]})

    def compact(self, index: int) -> None:
        """Lets the node replace its log up to `index` with a snapshot."""
        self.tick()
        self.tell(self.judge.log.snapshot(index))

    def interrupt_writes(self) -> None:
        """Kills the node right after it has acknowledged large entries, and then during a write."""
        for term in 6, 7, 8:
            self.append(term, (2, 2), term, size=LONG_BYTES)
            self.start()
        self.interrupt(request_vote(3, 9, (3, 8)))

    def interrupt_entry(self) -> None:
        """Tears the write of an entry. The node may fail to start, but must not recover a part."""
        with contextlib.suppress(NoAnswer):
            self.interrupt(append_entries(2, 4, (3, 2), [(4, "x" * LONG_BYTES)]))

    def interrupt_snapshot(self, index: int) -> None:
        self.interrupt(self.judge.log.snapshot(index))

    # --- The node as a candidate ---

    def campaign(self) -> int:
        """Sends ticks until the node starts an election. Returns the number of ticks."""
        term, began = self.judge.term, self.judge.now
        while self.judge.term == term:
            self.tick()
        return self.judge.now - began

    def refuse_candidates(self) -> None:
        """Sends the node candidates that it must refuse, just before its timeout may expire.

        A timer that is wrongly reset may still expire in time, so this takes several rounds."""
        for terms_ahead in 1, 1, 1, 0, 0, 0, -1, 1, 1, 1, 1, 1:
            self.append(self.judge.term + 1, (0, 0), 1)
            self.tick(ELECTION_TICKS[0] - 2)
            self.vote(3, self.judge.term + terms_ahead)
            self.campaign()

    def check_timeouts(self) -> None:
        """Checks that the election timeouts vary, and differ after a restart with a new seed."""
        first = [self.campaign() for _ in range(8)]
        self.start()
        second = [self.campaign() for _ in first]
        expect(len({*first, *second}) > 5, "random_timeouts",
               f"timeouts from all of {ELECTION_TICKS}, and not {first + second}",
               'draws its timeout once, or from a part of "election_ticks" only')
        expect(first != second, "random_timeouts", f"not the same timeouts again: {first}",
               'seeds its random numbers alike on each node. Seed them with "seed"')

    def get_votes(self, *voters: int, ago: int = 0) -> None:
        """Sends the node votes from `ago` terms earlier. A negative `ago` sends rejections."""
        for voter in voters:
            self.tell({"type": "request_vote_result", "from": voter,
                       "term": self.judge.term - ago, "vote_granted": ago >= 0})

    # --- The node as the leader ---

    def lead(self) -> None:
        """Lets the node win an election."""
        self.campaign()
        self.requests = []
        self.get_votes(3, 4)

    def get_results(self, term: int, index: int, read_round: int = 0, snapshot: int = 0) -> None:
        """Sends the node results in which nodes 3 and 4 acknowledge the entries up to `index`.

        With `snapshot`, these are results of InstallSnapshot."""
        for follower in 3, 4:
            fields = {} if snapshot else {"success": True, "read_round": read_round}
            self.tell({"type": f"{'install_snapshot' if snapshot else 'append_entries'}_result",
                       "from": follower, "term": term, "match_index": index, **fields})

    def hold(self) -> None:
        """Delays the requests that the node has sent, until release()."""
        self.held = self.take_requests()

    def release(self, *reachable: int) -> None:
        """Delivers the delayed requests to `reachable`, in reverse order."""
        self.deliver(self.held[::-1], *reachable)


def entries_of(terms: Any, prev: int = 0, command: str = "") -> List[Entry]:
    """Returns an entry for each of `terms`, starting at the index prev + 1."""
    return [(term, command or f"entry {index} of term {term}")
            for index, term in enumerate(terms, prev + 1)]
