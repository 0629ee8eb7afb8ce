"""What is known of a node's log. Raft leaves some of it open, as when to delete what differs from
the leader's log. So how long it is is a range."""
from __future__ import annotations

from typing import Dict, Tuple

from learn.own_node.raft.node import Log
from learn.own_node.verdict import Fields, Mistake


def expect(is_right: object, rule: str, otherwise: str, hint: str = "") -> None:
    """`rule` and `hint` as a Mistake has them."""
    if not is_right:
        raise Mistake(f"expected {otherwise}", rule, hint)


class KnownLog(Log):
    """Its entries are all that the node may have."""

    def __init__(self) -> None:
        super().__init__()
        self.least = 0    # It has these entries for sure: it may have deleted others,
        self.durable = 0  # and these also after a crash.
        # Of the last term that it led, it may have so many more no-ops.
        self.noops_term = self.noops = 0
        self.lost_term = 0  # of the last entry that a crash took: it may not lead that one again
        self.snapshot_index = 0
        self.sent_snapshot = self.kept_snapshot = 0  # its end: now, and since a tick
        self.told, self.keeps = 0, ""  # the end of the last message, and why all behind it stays
        self.deleted: Dict[Tuple[int, int], str] = {}  # by index and term; and the rule

    def term_at(self, index: int) -> int:
        return self.entries[index - 1][0] if 0 < index <= len(self.entries) else 0

    def has(self, index: int, term: int) -> bool:
        """For sure, and not only in its snapshot."""
        return self.matches(index, term) and self.snapshot_index <= index <= self.least

    def shortest(self) -> Tuple[int, int]:
        """Term and index of the last entry."""
        return self.term_at(self.least), self.least

    def longest(self) -> Tuple[int, int]:
        last = len(self.entries)
        return self.noops_term if self.noops else self.term_at(last), last + self.noops

    def learn_length(self, index: int) -> None:
        """There may be no-ops that nobody has seen yet."""
        while self.noops and len(self.entries) < index:
            self.entries.append((self.noops_term, ""))
            self.noops -= 1
        expect(index <= len(self.entries), "late_message",
               f"no entry after {len(self.entries)}, as request_vote says",
               "appends entries that it already has, perhaps in its snapshot")
        expect(self.least <= index, "candidacy",
               f'in request_vote "last_log_index": {len(self.entries)}',
               "counts only the entries after its snapshot, or has lost some")
        self.cut(index)

    def cut(self, index: int) -> None:
        del self.entries[index:]
        self.least = index
        self.durable = min(self.durable, index)
        self.noops = 0

    def append(self, term: int, command: str) -> int:
        self.entries.append((term, command))
        self.least = len(self.entries)
        return self.least

    # --- What leaders send ---

    def check_match(self, event: Fields, success: object, stands: bool) -> None:
        prev, term = event["prev_log_index"], event["prev_log_term"]
        last = len(self.entries)
        if not self.matches(prev, term):
            expect(success is False, self.deleted.get((prev, term), "gap"), '"success": false: ' + (
                f"its entry {prev} is of term {self.term_at(prev)}" if prev <= last else
                f"its log ends at {last}"),
                "keeps entries after one that it has replaced" if (prev, term) in self.deleted else
                "compares the length of the log, and not the term of the entry" if prev <= last else
                "skips the consistency check for heartbeats, or appends entries that it already "
                "has")
            if prev <= last:  # It may delete what differs from its leader's.
                self.least = min(self.least, prev - 1)
                self.durable = min(self.durable, prev - 1)
        elif self.has(prev, term):
            rule, hint = "conflict" if self.deleted else "gap", "counts from 0, compares only " \
                "the first new entry with its log, does not put them right after " \
                '"prev_log_index", or deletes more than what differs'
            if stands:
                rule, hint = "other_winner", "rejects the leader of its term as a candidate"
            elif prev == self.snapshot_index > 0:
                rule, hint = "snapshot", "forgets the term of the last entry in the snapshot, or " \
                    "goes back to an older one"
            elif prev > self.told:
                rule, hint = self.keeps, "always truncates after a message or a snapshot: only " \
                    "a conflicting term is a reason to. Or it installs an older snapshot"
            expect(success is True, rule, f'"success": true: it has entry {prev} of term {term}'
                   if prev else '"success": true: entry 1 follows no other', hint)

    def take(self, event: Fields, answer: Fields, prev: int, end: int) -> Fields:
        """The node has said yes to its leader, so it has all up to `end`. Returns the result."""
        rule, self.keeps = (("other_history", "same_history") if "data" in event else
                            ("conflict", "late_message"))
        old = self.entries[prev:]
        result = self.store(event, answer)
        new = self.entries[prev:]
        if new != old:
            self.noops = 0
        same = next((at for at, pair in enumerate(zip(old, new)) if pair[0] != pair[1]), len(new))
        for index, (term, _) in enumerate(old[same:], prev + same + 1):
            self.deleted[index, term] = rule
        self.least = max(min(self.least, len(self.entries)), end)
        self.durable = max(min(self.durable, len(self.entries)), end)
        self.told = end
        return result

    # --- After kill -9 ---

    def restart(self, memory: Fields) -> None:
        known = self.entries
        self.remember(memory)
        mine = self.entries
        rule = "log_after_a_crash"
        index = memory.get("snapshot", {"last_included_index": 0})["last_included_index"]
        wanted = f"all entries up to {self.durable}. It remembers {len(mine)}"
        lost = [*known[len(mine):], (0, "")][0]
        expect(len(mine) >= self.durable, *(
            ("same_history", wanted, "drops all after a snapshot") if 0 < index == len(mine) else
            (self.keeps, wanted, "truncates its log after each message")
            if len(mine) == self.told and lost[0] != self.noops_term else
            (rule, wanted, "responds before it writes, or never writes its own entries or no-op")))
        same = min(len(mine), len(known))
        other = next((at for at in range(same) if mine[at] != known[at]), same)
        lost, there = [*known, (0, "")][other], [*mine, (0, "")][other]
        if self.deleted.get((other + 1, there[0])) == "other_history":
            rule = "other_history"
        expect(other == same, rule, f"as entry {other + 1} {lost}. It remembers {there}",
               "does not write a snapshot, or ignores it when its log is longer"
               if rule == "other_history" else
               "cuts or changes commands on disk, perhaps at a space or a quote"
               if lost[0] == there[0] else
               "replaces it on disk too late or never, has an entry both in its snapshot and "
               "after it, or compares commands instead of terms")
        expect(len(mine) <= same + self.noops and
               all(entry == (self.noops_term, "") for entry in mine[same:]),
               self.deleted.get((same + 1, self.term_at(same + 1)), "late_message"),
               f"no entry after {same}: they were replaced, or never there",
               "appends entries that it already has, or keeps what followed a replaced entry")
        expect(index == 0 or memory["snapshot"]["last_included_term"] == mine[index - 1][0],
               "snapshot", f'"last_included_term": {self.term_at(index)}',
               "forgets the term of the last entry in the snapshot")
        expect(index >= self.kept_snapshot, "snapshot", f'"snapshot" with "last_included_index": '
               f"{self.kept_snapshot}, which it has sent", "keeps its snapshot in memory only")
        self.snapshot_index = self.sent_snapshot = self.kept_snapshot = index
        self.lost_term = known[-1][0] if len(mine) < len(known) else self.lost_term
        self.cut(len(mine))
