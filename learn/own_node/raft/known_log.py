"""The examiner's model of the log of the node under test.

Raft leaves some choices to a node, such as when to delete entries that conflict with its leader's
log. So the model has a lower and an upper bound on the log's length. Names such as "conflict" are
rules in the table of docs/own_node.md."""
from __future__ import annotations

from typing import Dict, List, NamedTuple, Sequence, Tuple

from learn.own_node.raft.configuration import Configuration, as_json, configuration_of
from learn.own_node.raft.node import Content, Log
from learn.own_node.verdict import Fields, Mistake


NO_ENTRY = (0, "")


class Diagnosis(NamedTuple):
    """The arguments of expect() that describe a mistake."""
    rule: str
    expected: str
    hint: str

    def mistake(self) -> Mistake:
        return Mistake(f"expected {self.expected}", self.rule, self.hint)


def expect(is_right: object, rule: str, expected: str, hint: str = "") -> None:
    """Raises a Mistake unless `is_right` is true."""
    if not is_right:
        raise Diagnosis(rule, expected, hint).mistake()


class KnownLog(Log):
    """`entries` is the longest log that the node may have, apart from unseen no-ops."""

    def __init__(self, founders: Sequence[int]) -> None:
        super().__init__(founders=founders)
        self.length_min = 0  # The node must have this many entries. It may have deleted the rest.
        self.durable_index = 0  # This many entries must survive a crash.
        # The node may have appended up to `noops` no-ops that it has not sent yet. They are of
        # `noops_term`, the last term that it led.
        self.noops_term = self.noops = 0
        # The term of the last entry that the node lost in a crash. It may not lead that term again.
        self.lost_term = 0
        self.snapshot_index = 0
        # `sent_snapshot` is the last index of the latest snapshot that the node has sent. It must
        # be durable by the node's next clock tick, when the examiner copies it to `kept_snapshot`.
        self.sent_snapshot = self.kept_snapshot = 0
        self.accepted_index = 0  # the last index of the latest message or snapshot that it accepted
        self.keep_rule = ""  # the rule that forbids it to drop the entries after that index
        # For the index and term of each entry that the node had to delete, the rule that says so.
        self.deleted: Dict[Tuple[int, int], str] = {}

    def term_at(self, index: int) -> int:
        return self.entries[index - 1][0] if 0 < index <= len(self.entries) else 0

    def has(self, index: int, term: int) -> bool:
        """Returns whether the node must know this entry: in its log, or as its snapshot's last."""
        return self.matches(index, term) and self.snapshot_index <= index <= self.length_min

    def shortest_last(self) -> Tuple[int, int]:
        """Returns the last term and index of the shortest log that the node may have."""
        return self.term_at(self.length_min), self.length_min

    def longest_last(self) -> Tuple[int, int]:
        """Returns the last term and index of the longest log that the node may have."""
        last = len(self.entries)
        return self.noops_term if self.noops else self.term_at(last), last + self.noops

    def configurations_since(self, index: int) -> List[Configuration]:
        """Returns the configuration as of entry `index`, and all later ones."""
        return [self.configuration(index),
                *(content for _, content in self.entries[index:] if not isinstance(content, str))]

    def check_configuration(self, snapshot: Fields) -> None:
        """Checks the configuration in a snapshot that the node has recovered or sent."""
        index = snapshot["last_included_index"]
        if "configuration" in snapshot or self.configuration_index(index):
            right = self.configuration(index)
            expect(configuration_of(*snapshot.get("configuration", ())) == right,
                   "configuration_in_a_snapshot",
                   f'in its snapshot "configuration": {as_json(right)}, as of entry {index}',
                   "keeps no configuration with a snapshot, or another one than that of the "
                   "snapshot's last entry, such as its latest")

    def learn_length(self, index: int) -> None:
        """Checks the last_log_index of the node's RequestVote, which reveals its log's length."""
        while self.noops and len(self.entries) < index:
            self.entries.append((self.noops_term, ""))
            self.noops -= 1
        expect(index <= len(self.entries), "late_message",
               f"no entry after {len(self.entries)}, as request_vote says",
               "appends entries that it already has, perhaps in its snapshot")
        expect(self.length_min <= index, "candidacy",
               f'in request_vote "last_log_index": {len(self.entries)}',
               "counts only the entries after its snapshot, or has lost some")
        self.cut(index)

    def cut(self, index: int) -> None:
        """Records that the log has exactly `index` entries."""
        del self.entries[index:]
        self.length_min = index
        self.durable_index = min(self.durable_index, index)
        self.noops = 0

    def append(self, term: int, content: Content) -> int:
        """Appends an entry, and returns its index."""
        self.entries.append((term, content))
        self.length_min = len(self.entries)
        return self.length_min

    # --- Messages from a leader ---

    def check_match(self, event: Fields, success: object, is_candidate: bool) -> None:
        """Checks `success`, the outcome of the node's consistency check of an AppendEntries."""
        prev, term = event["prev_log_index"], event["prev_log_term"]
        last = len(self.entries)
        if not self.matches(prev, term):
            if (prev, term) in self.deleted:
                hint = "keeps entries after one that it has replaced"
            elif prev <= last:
                hint = "compares the length of the log, and not the term of the entry"
            else:
                hint = ("skips the consistency check for heartbeats, or appends entries that it "
                        "already has")
            reason = (f"its entry {prev} is of term {self.term_at(prev)}" if prev <= last else
                      f"its log ends at {last}")
            expect(success is False, self.deleted.get((prev, term), "gap"),
                   f'"success": false: {reason}', hint)
            if prev <= last:  # The node may delete the conflicting entry right away.
                self.length_min = min(self.length_min, prev - 1)
                self.durable_index = min(self.durable_index, prev - 1)
        elif self.has(prev, term):
            rule, hint = "conflict" if self.deleted else "gap", "counts from 0, compares only " \
                "the first new entry with its log, does not put them right after " \
                '"prev_log_index", or deletes more than what differs'
            if is_candidate:
                rule, hint = "other_winner", "rejects the leader of its term as a candidate"
            elif prev == self.snapshot_index > 0:
                rule, hint = "snapshot", "forgets the term of the last entry in the snapshot, or " \
                    "goes back to an older one"
            elif prev > self.accepted_index:
                rule = self.keep_rule
                hint = ("always truncates after a message or a snapshot: only a conflicting term "
                        "is a reason to. Or it installs an older snapshot")
            expect(success is True, rule, f'"success": true: it has entry {prev} of term {term}'
                   if prev else '"success": true: entry 1 follows no other', hint)

    def accept(self, event: Fields, answer: Fields, prev: int, end: int) -> Fields:
        """Applies an AppendEntries or InstallSnapshot that the node has accepted.

        The message covers the entries in (prev, end], and `answer` is the node's response. Returns
        that response as an event for the sender. From now on, the entries up to `end` must be
        durable."""
        if "data" in event:  # an InstallSnapshot
            rule, self.keep_rule = "other_history", "same_history"
        else:
            rule, self.keep_rule = "conflict", "late_message"
        old = self.entries[prev:]
        result = self.store(event, answer)
        new = self.entries[prev:]
        if new != old:
            self.noops = 0
        # The old entries from the first difference on are gone.
        same = next((at for at, pair in enumerate(zip(old, new)) if pair[0] != pair[1]), len(new))
        for index, (term, _) in enumerate(old[same:], prev + same + 1):
            self.deleted[index, term] = rule
        self.length_min = max(min(self.length_min, len(self.entries)), end)
        self.durable_index = max(min(self.durable_index, len(self.entries)), end)
        self.accepted_index = end
        return result

    # --- After a crash ---

    def restart(self, memory: Fields) -> None:
        """Checks the log and snapshot that the node has recovered, and adopts them.

        `memory` is the node's response to the event "start"."""
        known = self.entries
        self.remember(memory)
        recovered = self.entries
        rule = "log_after_a_crash"
        index = memory.get("snapshot", {"last_included_index": 0})["last_included_index"]
        wanted = f"all entries up to {self.durable_index}. It remembers {len(recovered)}"
        first_lost_term = known[len(recovered)][0] if len(recovered) < len(known) else 0
        if 0 < index == len(recovered):
            diagnosis = Diagnosis("same_history", wanted, "drops all after a snapshot")
        elif len(recovered) == self.accepted_index and first_lost_term != self.noops_term:
            diagnosis = Diagnosis(self.keep_rule, wanted, "truncates its log after each message")
        else:
            diagnosis = Diagnosis(
                rule, wanted, "responds before it writes, or never writes its own entries or no-op")
        expect(len(recovered) >= self.durable_index, *diagnosis)
        common = min(len(recovered), len(known))
        matching = next((at for at in range(common) if recovered[at] != known[at]), common)
        right = known[matching] if matching < len(known) else NO_ENTRY
        actual = recovered[matching] if matching < len(recovered) else NO_ENTRY
        if self.deleted.get((matching + 1, actual[0])) == "other_history":
            rule = "other_history"
            hint = "does not write a snapshot, or ignores it when its log is longer"
        elif right[0] == actual[0] and not isinstance(right[1], str):
            rule = "configuration_after_a_crash"
            hint = 'does not store the "configuration" of an entry, or changes it'
        elif right[0] == actual[0]:  # The terms agree, so the commands differ.
            hint = "cuts or changes commands on disk, perhaps at a space or a quote"
        else:
            hint = ("replaces it on disk too late or never, has an entry both in its snapshot and "
                    "after it, or compares commands instead of terms")
        expect(matching == common, rule, f"as entry {matching + 1} {right}. It remembers {actual}",
               hint)
        expect(len(recovered) <= common + self.noops and
               all(entry == (self.noops_term, "") for entry in recovered[common:]),
               self.deleted.get((common + 1, self.term_at(common + 1)), "late_message"),
               f"no entry after {common}: they were replaced, or never there",
               "appends entries that it already has, or keeps what followed a replaced entry")
        expect(index == 0 or memory["snapshot"]["last_included_term"] == recovered[index - 1][0],
               "snapshot", f'"last_included_term": {self.term_at(index)}',
               "forgets the term of the last entry in the snapshot")
        expect(index >= self.kept_snapshot, "snapshot", f'"snapshot" with "last_included_index": '
               f"{self.kept_snapshot}, which it has sent", "keeps its snapshot in memory only")
        if index:
            self.check_configuration(memory["snapshot"])
        self.snapshot_index = self.sent_snapshot = self.kept_snapshot = index
        self.lost_term = known[-1][0] if len(recovered) < len(known) else self.lost_term
        self.cut(len(recovered))
