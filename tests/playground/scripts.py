"""Generates random scripts of playground commands whose result depends on no race.

Each command is tried in the simulation, and undone if real servers may differ after it: README.md
lists these cases. No real server runs here. A nominee is a node that `nominate` has started with
a short election timeout.
"""
import random

from learn.playground.engine import Engine
from tests.playground.comparison import engine_of
from tests.playground.real_cluster import NODES_MAX
from tests.playground.simulation import Step

_COMMANDS_MIN = 16
_COMMANDS_WITHOUT_MAJORITY_MAX = 5  # before a nominee that leads is restarted
_VALUES = {"get": 0, "delete": 0, "put": 1, "cas": 2}  # how many values follow the key

# How often each command is drawn, in each stage. Stage 3 has no way to cut a real link.
_WEIGHTS = {
    3: {"put": 8, "delete": 2, "cas": 2, "get": 3, "kill": 4, "restart": 5, "wipe": 1},
    6: {"put": 7, "delete": 1, "cas": 2, "get": 3, "kill": 2, "restart": 3, "wipe": 1, "cut": 4,
        "heal": 3, "nominate": 12},
    8: {"put": 5, "delete": 1, "cas": 1, "get": 2, "kill": 2, "restart": 3, "cut": 3, "heal": 3,
        "nominate": 10, "snapshot": 2, "add": 4, "remove": 4},
}


def random_script(stage: int, seed: int) -> str:
    with engine_of(stage) as engine:
        return _ScriptGenerator(stage, random.Random(seed), engine).script()


class _ScriptGenerator:
    def __init__(self, stage: int, rng: random.Random, engine: Engine) -> None:
        self._stage = stage
        self._rng = rng
        self._engine = engine
        self._steps = [Step.of(engine.run(f"cluster {rng.choice([3, 3, 4, 5])}")[0])]

    def script(self) -> str:
        if self._stage >= 6:
            self._try([f"nominate {self._rng.choice(self._steps[0].running())}"])
        if self._stage >= 8:
            # With this entry, each real node saves that all founders have responded.
            self._try(["put x a"])
        verbs, weights = zip(*_WEIGHTS[self._stage].items())
        while len(self._steps) < _COMMANDS_MIN:
            if self._try(self._draw(self._rng.choices(verbs, weights)[0])):
                # A restart gives a real node the long timeout back.
                for node in filter(self._will_time_out, sorted(self._nominees())):
                    self._steps.append(Step.of(self._engine.run(f"restart {node}")[0]))
        return "; ".join(step.command for step in self._steps)

    def _draw(self, verb: str) -> list[str]:
        """Returns random commands for this verb, or [] if the verb makes no sense now."""
        rng, now = self._rng, self._steps[-1]
        node, other = rng.sample(sorted(now.nodes), 2)
        if verb in _VALUES:
            values = "".join(f" {rng.choice('abc')}" for _ in range(_VALUES[verb]))
            is_addressed = rng.random() < 0.3 or not now.leaders()
            if is_addressed and node not in now.running():
                return []
            address = f" at {node}" if is_addressed else ""
            return [f"{verb} {rng.choice('xy')}{values}{address}"]
        if verb == "nominate":
            return self._election(node)
        if verb in ("add", "remove") and not now.leaders():
            return []
        if verb == "snapshot" and not any(node in now.reached(leader) | {leader}
                                          for leader in now.leaders() if now.has_majority(leader)):
            return []  # A real server would refuse.
        if verb == "add":
            new = range(len(now.nodes) + 1, NODES_MAX + 1)[:rng.choice([1, 2])]
            return [f"add {' '.join(map(str, new))}"] if new else []
        if verb == "heal":
            return [rng.choice(["heal", "heal", f"heal {node}"])] if now.cuts else []
        if verb in ("kill", "cut") and now.leaders() and rng.random() < 0.4:
            node = rng.choice(now.leaders())
        has_two = verb not in ("wipe", "snapshot") and other != node and rng.random() < 0.3
        return [f"{verb} {node} {other}" if has_two else f"{verb} {node}"]

    def _election(self, node: int) -> list[str]:
        """Returns the commands that nominate the node, or [] if it hears a leader."""
        now = self._steps[-1]
        if node in now.led() or now.linked(node) & set(now.leaders()):
            return []  # Its real timer would never run out.
        # In stage 8, a real voter refuses votes for the long timeout after it has heard a leader,
        # unless it restarts.
        refusing = now.linked(node) - now.led() if self._stage >= 8 else set()
        return [f"restart {' '.join(map(str, sorted({node} | refusing)))}", f"nominate {node}"]

    def _try(self, commands: list[str]) -> bool:
        """Appends the commands to the script, unless one is invalid or servers may differ."""
        count = len(self._steps)
        for command in commands:
            report = self._engine.run(command)[0]
            if not report["mistake"]:
                self._steps.append(Step.of(report))
            if report["mistake"] or self._may_differ(*self._steps[-2:]):
                while len(self._steps) > count:
                    self._engine.run("undo")
                    self._steps.pop()
                return False
        return True

    def _nominees(self) -> set[int]:
        """The running nodes whose last start was for an election."""
        return self._not_restarted_since("nominate") & set(self._steps[-1].running())

    def _will_time_out(self, nominee: int) -> bool:
        """Whether the nominee's short timeout would soon expire on a real server."""
        if nominee not in self._steps[-1].leaders():
            return True
        latest = self._steps[-_COMMANDS_WITHOUT_MAJORITY_MAX:]
        return not any(step.has_majority(nominee) for step in latest if nominee in step.nodes)

    def _not_restarted_since(self, verb: str) -> set[int]:
        """The nodes that a command with this verb has named since their last restart."""
        nodes: set[int] = set()
        for step in self._steps:
            named = {int(word) for word in step.command.split() if word.isdigit()}
            if step.verb == verb:
                nodes |= named
            elif step.verb in ("restart", "wipe"):
                nodes -= named
        return nodes

    def _may_differ(self, before: Step, after: Step) -> bool:
        """Whether real servers may differ from the simulation after this step."""
        if _is_a_race_of_terms(before, after) or _waits_for_a_timer(before, after):
            return True
        if self._stage < 8:
            return False
        keep_entries = self._not_restarted_since("snapshot") & set(after.leaders())
        return (_is_a_race_of_successors(before, after) or _calls_a_removed_node(before, after)
                or _nominates_an_outsider(after)
                or bool(keep_entries) and _installs_a_snapshot(before, after))


def _is_a_race_of_terms(before: Step, after: Step) -> bool:
    """Whether a node will learn of a later term, while another may follow or vote for it first."""
    if after.verb == "nominate":
        node = int(after.command.split()[1])
        is_pre_vote = bool(before.nodes[node]["members"])
        term = before.term(node) + (0 if is_pre_vote else 1)
        return any(before.term(voter) > term for voter in before.reached(node))
    deposed = set(before.leaders()) & set(after.running()) - set(after.leaders())
    return any(before.term(node) <= before.term(leader) for leader in deposed
               for node in after.linked(leader) - before.linked(leader) if node in before.nodes)


def _waits_for_a_timer(before: Step, after: Step) -> bool:
    """Whether a read, or a change that is not in the log, waits until a real timer ends it."""
    is_waiting = any(answer["outcome"] == "waiting" for answer in after.answers)
    return is_waiting and all(before.last_index(leader) == after.last_index(leader)
                              for leader in before.leaders())


def _is_a_race_of_successors(before: Step, after: Step) -> bool:
    """Whether more than one member could succeed a removed leader.

    The leader hands over to the first member that has its whole log. So there is no race only if
    it needs all running members to commit.
    """
    if after.verb == "nominate":
        nominee = int(after.command.split()[1])
        return after.term(nominee) > before.term(nominee) + 1
    for successor in set(after.leaders()) - set(before.leaders()):
        members = after.members(successor)
        if len(members.intersection(after.running())) > len(members) // 2 + 1:
            return True
    return False


def _calls_a_removed_node(before: Step, after: Step) -> bool:
    """Whether a leader still calls a removed node. A real one does so only until its timeout."""
    for leader in after.leaders():
        if leader not in after.members(leader):
            return True
        removed = after.linked(leader) - after.members(leader)
        if leader in before.leaders() and any(after.last_index(node) != before.last_index(node)
                                              for node in removed - before.linked(leader)):
            return True
    return False


def _nominates_an_outsider(step: Step) -> bool:
    """Whether a removed node is nominated. What a real one does depends on its saved state."""
    if step.verb != "nominate":
        return False
    nominee = step.nodes[int(step.command.split()[1])]
    return nominee["id"] not in nominee["members"] + nominee["new_members"]


def _installs_a_snapshot(before: Step, after: Step) -> bool:
    old = {node_id: node["snapshot_index"] for node_id, node in before.nodes.items()}
    return after.verb != "snapshot" and any(
        node["snapshot_index"] != old.get(node_id, 0) for node_id, node in after.nodes.items())
