"""The part of the examiner's model that belongs to one candidacy or one term as the leader."""
from __future__ import annotations

from typing import Dict, List, Optional, Set, Tuple

from learn.own_node.verdict import Fields


class Followers:
    """The knowledge that a candidate or leader can have of its peers, from the results of RPCs.

    Ticks measure time. Steps count events, and so order the events within a tick."""

    def __init__(self, peers: List[int], now: int, sent: int) -> None:
        """`now` and `sent` are the initial ticks of each peer's last result and last request."""
        self.votes: Set[int] = set()
        self.late_votes: Set[int] = set()  # the peers whose votes were for other terms
        self.match_index = dict.fromkeys(peers, 0)
        self.late_index = dict.fromkeys(peers, 0)  # the match_index in results of other terms
        self.sent = dict.fromkeys(peers, sent)  # the tick of the last request to each peer
        self.answered = dict.fromkeys(peers, now)  # the tick of each peer's last result
        # For each peer, the latest step such that it has responded to a request sent at or after
        # it.
        self.confirmed = dict.fromkeys(peers, 0)
        # For each peer and read_round, the step at which the node first sent that round to it.
        self.rounds: Dict[Tuple[int, int], int] = {}
        # By index, the step at which the leader's new entry appeared.
        self.created: Dict[int, int] = {}
        self.index_without_leader = 0  # the last index that a majority has without the leader
        # The reads that a majority of an earlier configuration has confirmed.
        self.confirmed_reads: Set[int] = set()
        self.may_leave = False  # The leader is no member, and need not finish a change.
        self.removed_tick: Optional[int] = None  # Since then, it must know that it has to leave.

    def record_result(self, result: Fields, now: int) -> None:
        """Records a result of AppendEntries or InstallSnapshot."""
        peer, index = result["from"], result["match_index"]
        self.answered[peer] = now
        since = self.rounds.get((peer, result["read_round"]), 0) if "read_round" in result else 0
        if result.get("success", True):
            since = max(since, self.created.get(index, 0))
            self.match_index[peer] = max(self.match_index[peer], index)
        self.confirmed[peer] = max(self.confirmed[peer], since)


def peers_with(values: Dict[int, int], at_least: int) -> Set[int]:
    """Returns the peers whose value is `at_least` or more."""
    return {peer for peer, value in values.items() if value >= at_least}
