"""The part of the examiner's model that follows a leader through a change of members (§6).

The node reports each configuration that it appends, so the model always knows which one counts.
Names such as "one_change" are rules in the table of docs/own_node.md."""
from __future__ import annotations

from typing import Sequence, Set

from learn.own_node.raft.configuration import Configuration, as_json, configuration_of, is_joint
from learn.own_node.raft.known_log import Diagnosis, expect
from learn.own_node.raft.known_node import NEVER, KnownNode
from learn.own_node.verdict import Fields

# A removed leader may notice its commit one tick late, and defer its last messages by another.
LEAVING_GRACE_TICKS = 2


class KnownMember(KnownNode):
    def __init__(self, node_id: int, founders: Sequence[int], spares: Sequence[int],
                 election_ticks: Sequence[int]) -> None:
        super().__init__(node_id, founders, spares, election_ticks)
        # From then on, a wrong majority is blamed on a rule of §6, and not on one of Figure 2.
        self.has_seen_change = node_id not in founders

    def on_change_members(self, event: Fields, answer: Fields) -> None:
        index = answer.get("index", 0)
        if self.role != "leader":
            return expect(not index, "change", 'no "index": this node does not lead',
                          "also changes the members as a follower or a candidate")
        old, old_index = self.log.configuration(), self.log.configuration_index()
        if not index:
            is_idle = (not is_joint(old) and old_index <= self.commit_index and
                       self.log.term_at(self.commit_index) == self.term)
            is_change = configuration_of(event["nodes"]) != old
            return expect(
                self.may_step_down or not is_idle or not is_change,
                "one_change" if self.has_seen_change else "change",
                '"index", where C_old,new is in the log: this node leads, and no change is running',
                "remembers a change that is over, or whose entry was deleted"
                if self.has_seen_change else 'ignores the event "change_members"')
        expect(not is_joint(old) and old_index <= self.commit_allowed, "one_change",
               f'no "index": the change with {as_json(old)} in entry {old_index} is not over',
               "starts a change before C_new is committed, or knows only of the changes that it "
               "has started itself. Look at the log")
        expect(self.may_append_at(index), "change",
               f'"index": {len(self.log.entries) + 1}, where C_old,new is in the log',
               "appends more than one entry, or reports the index before it appends")
        return self.append_configuration(index, configuration_of(old[0], event["nodes"]))

    def append_c_new(self, index: int) -> None:
        """Checks that the leader may append C_new as entry `index`, and records that it has."""
        joint, joint_index = self.log.configuration(), self.log.configuration_index()
        expect(is_joint(joint), "c_new",
               f'no "c_new_index": its latest configuration, {as_json(joint)}, is no C_old,new',
               "appends C_new twice, reports it twice, or remembers a change whose entry was "
               "deleted")
        expect(joint_index <= self.commit_allowed, "c_new",
               f'no "c_new_index" yet: C_old,new, entry {joint_index}, is not committed',
               "appends C_new at once, at any commit, when it is elected, or when only one of the "
               "two majorities has C_old,new")
        expect(self.may_append_at(index), "c_new",
               f'"c_new_index": {len(self.log.entries) + 1}, where C_new is in the log',
               "reports the index before it appends, or that of C_old,new")
        self.append_configuration(index, joint[1:])

    def append_configuration(self, index: int, configuration: Configuration) -> None:
        others, old_members = self.others, self.members()
        # The node may have decided under the old configuration, and report that later. Or it may
        # decide later, under the new one. So earlier decisions stay allowed, but are no longer due.
        others.confirmed_reads |= {read for read in self.reads if self.is_confirmed(read)}
        self.commit_due = self.commit_awaited = self.commit_index
        self.reveal_noops(index - 1)
        self.append(configuration)
        for peer in self.members() - old_members - {self.id}:
            others.sent[peer], others.answered[peer] = self.now, NEVER
        self.count_replicas()

    def note_configuration(self) -> None:
        """Updates, after an event, whether a leader outside its configuration may or must leave."""
        index = self.log.configuration_index()
        self.has_seen_change |= index > 0
        if self.role != "leader" or self.id in self.members():
            self.others.removed_tick = None
            return
        if index <= self.commit_allowed:
            self.may_step_down = self.others.may_leave = True
        # A new leader may first commit an entry of its own term.
        committed = max(self.commit_due, self.commit_index)
        is_known = 0 < index <= committed and self.log.term_at(committed) == self.term
        if not is_known or is_joint(self.log.configuration()):
            self.others.removed_tick = None
        elif self.others.removed_tick is None:
            self.others.removed_tick = self.now

    def check_not_removed(self, wanted: str) -> None:
        """Checks that a leader has not outstayed its removal. `wanted` starts the expectation."""
        if self.others.removed_tick is None:
            return
        waited = self.now - self.others.removed_tick
        if self.commit_index < self.log.configuration_index():
            hint = "does not commit C_new, although a majority of its members has it"
        else:
            hint = ("does not step down, only after a change that it has started itself, or only "
                    "if the commit index equals the index of C_new")
        expect(waited <= self.ticks_max + LEAVING_GRACE_TICKS, "steps_down",
               f"{wanted}it is not in {as_json(self.log.configuration())}, which was committed "
               f"{waited} ticks ago", hint)

    # --- Explanations ---

    def only(self, nodes: Set[int]) -> str:
        """Describes `nodes`, which are too few, as the subject of a sentence."""
        if self.has_seen_change:
            return (f"with the configuration {as_json(self.log.configuration())}, only nodes "
                    f"{sorted(nodes)}")
        return f"only {sorted(nodes)} of {len(self.members())} nodes"

    def why_no_quorum(self, rule: str, wanted: str) -> Diagnosis:
        """Explains a decision without a majority, once the members have changed."""
        if self.id not in self.members():
            return Diagnosis("leader_outside", wanted, "counts itself although it is no member, "
                             "or uses another configuration than the latest in its log")
        return Diagnosis(rule, wanted, "uses another configuration than the latest in its log, "
                         "needs only one of two majorities, or counts a node in a set that lacks "
                         "it")

    def unless_changed(self, diagnosis: Diagnosis, rule: str) -> Diagnosis:
        """Returns `diagnosis`, which explains why the node fails to act. Once the members have
        changed, that is more likely a mistake in §6, so the result then blames `rule`."""
        if not self.has_seen_change:
            return diagnosis
        wanted = f"{diagnosis.expected}. Its configuration is {as_json(self.log.configuration())}"
        if self.id not in self.members():
            return Diagnosis("leader_outside", wanted, "steps down before C_new is committed, or "
                             "needs a majority of a set to which it adds itself")
        return Diagnosis(rule, wanted, "uses another configuration than the latest in its log, "
                         "looks at only one of its sets, needs more than a majority of each, or "
                         "steps down too early")
