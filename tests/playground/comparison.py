"""Runs a script on real servers, and compares them with the simulation after each command."""
import collections
import os
import pathlib
from collections.abc import Callable

from learn.playground.engine import Engine
from tests.playground.real_cluster import RealCluster
from tests.playground.server import comes_true
from tests.playground.simulation import Step, program_of, text_of

_SLOWNESSES = (1, 2, 4, 8)
_EXCHANGES = 2  # The first brings a follower's news to its leader, and the second to the others.
_MISSED_HEARTBEATS = 12  # Stage 3's leader gives a follower up after ten.


class Difference(AssertionError):
    """The real servers have not done what the simulation shows."""


class TooSlow(Difference):
    """A real timer has run out between two commands, so this run shows nothing."""


def engine_of(stage: int) -> Engine:
    return Engine(program_of(stage, "playground"), pathlib.Path(os.devnull))


def simulate(stage: int, script: str) -> list[Step]:
    with engine_of(stage) as engine:
        reports = engine.run(script)
    if mistake := reports[-1]["mistake"]:
        raise ValueError(f'{reports[-1]["command"]}: {mistake}')
    return [Step.of(report) for report in reports]


def compare(stage: int, script: str) -> None:
    """Raises a Difference, or returns if the servers agree after each command."""
    steps = simulate(stage, script)
    for slowness in _SLOWNESSES:
        try:
            with RealCluster(stage, slowness) as real:
                comparison = Comparison(real)
                for step in steps:
                    comparison.play(step)
            return
        except TooSlow as reason:
            if slowness == _SLOWNESSES[-1]:
                raise
            print(f"Stage {stage}, again with longer timeouts: {reason}", flush=True)


class Comparison:
    def __init__(self, real: RealCluster) -> None:
        self._real = real
        self._commands: list[str] = []
        self._leader = 0  # of the latest term, when the tables last agreed
        self._answers: list[str] = []  # of the simulation, for each client of the real servers
        self._uninformed: set[int] = set()  # restarted, and have heard no leader since
        self._late_votes: set[tuple[int, int]] = set()  # voter and term; a restart ends a trace

    def play(self, step: Step) -> None:
        self._commands.append(step.command)
        # An election takes as long as the short timeout, which the earlier nominees have, too.
        paused = set(self._real.nominees) if step.verb == "nominate" else set()
        for node in paused:
            self._real.servers[node].set_paused(True)
        self._real.do(step.command, self._leader)
        self._leader = max(step.leaders(), key=step.term, default=0)
        self._expect(step)
        if paused:
            self._settle(step, set(step.nodes) - paused)
        for node in paused:
            self._real.servers[node].set_paused(False)
        self._settle(step, set(step.nodes))
        self._wait(self.difference_in_answers)

    def difference_in_table(self, step: Step, nodes: set[int]) -> str:
        """The first one, or nothing."""
        for node in sorted(nodes):
            real, simulated = self._real.row(node), step.row(node)
            # README.md explains these two exceptions.
            lacks_vote = real.get("vote") == 0 and simulated["vote"] != 0
            if lacks_vote and self._was_too_late(node, real["term"]):
                del real["vote"]
            if node in self._uninformed and real.get("commit", 0) < simulated["commit"]:
                real = {column: value for column, value in real.items()
                        if column not in ("commit", "store")}
                if simulated["role"] == "outside" and real["role"] == "follower":
                    del real["role"]
            for column, value in real.items():
                if value != simulated[column]:
                    return f"node {node}'s {column} is {value}, but {simulated[column]} simulated"
        return ""

    def difference_in_answers(self) -> str:
        for client, simulated in zip(self._real.clients, self._answers, strict=True):
            if (answer := client.answer()) != simulated:
                return f'the answer to "{client.command}" is {answer}, but {simulated} simulated'
        return ""

    def _was_too_late(self, voter: int, term: int) -> bool:
        """Whether the voter has heard the term's leader before the request for its vote."""
        received = self._real.servers[voter].traced("receive", term=term)
        requests = [one["type"] for one in received
                    if one["type"] in ("request_vote", "append_entries")]
        if requests[:1] == ["append_entries"]:
            self._late_votes.add((voter, term))
        return (voter, term) in self._late_votes

    def _expect(self, step: Step) -> None:
        for answer in step.answers:
            if answer["is_late"]:
                asked = [(client.command, text)
                         for client, text in zip(self._real.clients, self._answers)]
                self._answers[asked.index((answer["command"], "waiting"))] = text_of(answer)
            else:
                self._answers.append(text_of(answer))
        if self._real.stage >= 8 and step.verb == "restart":
            self._uninformed |= set(map(int, step.command.split()[1:]))
        self._uninformed -= step.led()

    # Waiting.

    def _settle(self, step: Step, nodes: set[int]) -> None:
        """Equal tables are not enough: if the simulation shows no change, they are equal before
        the servers have done anything. So each request must also get its result."""
        self._wait(lambda: self.difference_in_table(step, nodes))
        leaders = sorted(nodes.intersection(step.leaders()))
        before = {leader: self._heartbeats(step, leader) for leader in leaders}
        for leader in leaders:
            self._wait(lambda: self._missing_heartbeat(step, leader, before[leader]))
        if step.verb == "nominate":
            self._wait(lambda: self._missing_vote(step))
        self._wait(lambda: self.difference_in_table(step, nodes))

    def _wait(self, complaint: Callable[[], str]) -> None:
        last, script = "", "; ".join(self._commands)

        def is_over() -> bool:
            nonlocal last
            latest = complaint()
            if timer := self._unasked_timeout():
                raise TooSlow(f"{timer} ({last or 'no difference so far'}), after: {script}")
            last = latest
            return not last

        if not comes_true(is_over):
            raise Difference(f"{last}, after: {script}")

    def _heartbeats(self, step: Step, leader: int) -> collections.Counter[int]:
        """For each follower, how many have ended as they do when the cluster is at rest."""
        server, ended = self._real.servers[leader], collections.Counter[int]()
        for result in server.traced("receive", type="append_entries_result"):
            follower = result["from"]
            has_the_log = step.nodes[follower]["log"] == step.nodes[leader]["log"] != []
            if not has_the_log or result["match_index"] == step.last_index(leader):
                ended[follower] += 1
        ended.update(drop["to"] for drop in server.traced("drop", type="append_entries")
                     if drop.get("to") in step.nodes.keys() - step.reached(leader))
        return ended

    def _missing_heartbeat(self, step: Step, leader: int, before: collections.Counter[int]) -> str:
        followers = step.reached(leader)
        needed = dict.fromkeys(followers, _EXCHANGES)
        if self._real.stage < 6 and not step.has_majority(leader) and step.verb != "kill":
            # In the simulation a second has passed, so the leader refuses the next write.
            needed |= dict.fromkeys(step.nodes.keys() - followers - {leader}, _MISSED_HEARTBEATS)
        ended = self._heartbeats(step, leader) - before
        for follower, count in needed.items():
            if ended[follower] < count:
                return f"node {leader}'s heartbeats to node {follower} do not end"
        if self._real.stage >= 8:
            peers = {peer["id"] for peer in self._real.servers[leader].status().get("peers", [])}
            if removed := peers & step.linked(leader) - followers:
                return f"node {leader} still calls the removed nodes {removed}"
        return ""

    def _missing_vote(self, step: Step) -> str:
        nominee = int(step.command.split()[1])
        if nominee in step.leaders():
            return ""
        # In stage 8, voters refuse the first pre-vote of a process that they don't know.
        attempts = 2 if step.nodes[nominee]["role"] == "pre-candidate" else 1
        results = self._real.servers[nominee].traced("receive", type="request_vote_result")
        for voter in step.reached(nominee):
            if sum(result["from"] == voter for result in results) < attempts:
                return f"node {voter} does not respond to candidate {nominee}"
        return ""

    # Timers.

    def _unasked_timeout(self) -> str:
        for client, simulated in zip(self._real.clients, self._answers):
            if client.is_refused_for_silence() and simulated != "failed":
                return f'a node has heard no majority in time for "{client.command}"'
        for node in self._real.nominees:
            server = self._real.servers[node]
            if len(server.traced("vote", **{"for": node})) > 1:
                return f"node {node} has timed out twice"
            for won in server.traced("role", role="leader"):
                later = [one for one in server.traced("role") if one["clock"] > won["clock"]]
                if any(one["role"] != "follower" or one["term"] == won["term"] for one in later):
                    return f"the timer of node {node} has run out after its election"
        return ""
