"""Runs a script on real servers, and compares them with the simulation after each command.

A script is a list of playground commands (docs/playground.md). A table has one row of state for
each node. A nominee is a real node that `nominate` has started with a short election timeout.
README.md explains the method.
"""
import collections
import os
import pathlib
from collections.abc import Callable

from learn.playground.engine import Engine
from tests.playground.real_cluster import RealCluster
from tests.playground.simulation import Step, program_of, text_of
from tests.support.servers import wait_until

DEADLINE_SECONDS = 30  # for the real servers to agree with a step of the simulation
_TIMEOUT_FACTORS = (1, 2, 4, 8)  # for the first attempt, and for each retry
# Rounds of heartbeats to wait for: one takes a follower's state to the leader, and the next takes
# the result to the other followers.
_HEARTBEAT_ROUNDS = 2
_MISSED_HEARTBEATS = 12  # Stage 3's leader considers a follower dead after ten.


class Difference(AssertionError):
    """The real servers have not done what the simulation shows."""


class TooSlow(Difference):
    """A real timer has expired between two commands, so this run is inconclusive."""


def engine_of(stage: int) -> Engine:
    return Engine(program_of(stage, "playground"), pathlib.Path(os.devnull))


def simulate(stage: int, script: str) -> list[Step]:
    """Runs the script in the simulation, and returns the state after each command."""
    with engine_of(stage) as engine:
        reports = engine.run(script)
    if mistake := reports[-1]["mistake"]:
        raise ValueError(f'{reports[-1]["command"]}: {mistake}')
    return [Step.of(report) for report in reports]


def compare(stage: int, script: str) -> None:
    """Raises a Difference, or returns if the servers agree after each command."""
    steps = simulate(stage, script)
    for timeout_factor in _TIMEOUT_FACTORS:
        try:
            with RealCluster(stage, timeout_factor) as real:
                comparison = Comparison(real)
                for step in steps:
                    comparison.play(step)
            return
        except TooSlow as reason:
            if timeout_factor == _TIMEOUT_FACTORS[-1]:
                raise
            print(f"Stage {stage}, again with longer timeouts: {reason}", flush=True)


class Comparison:
    """Plays the simulation's steps on a real cluster, and raises a Difference if they disagree."""

    def __init__(self, real: RealCluster) -> None:
        self._real = real
        self._commands: list[str] = []
        self._leader = 0  # the leader of the latest term, after the previous command
        self._answers: list[str] = []  # the simulation's answer to each of the real clients
        # Nodes that have restarted, and have not heard from a leader since.
        self._uninformed: set[int] = set()
        # Each (voter, term) that _was_too_late() has found. A restart clears a node's trace.
        self._late_votes: set[tuple[int, int]] = set()

    def play(self, step: Step) -> None:
        self._commands.append(step.command)
        # Pause the earlier nominees during an election, or their short timeouts would expire too.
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
        """Describes the first difference in these nodes' rows, or returns ""."""
        for node in sorted(nodes):
            real, simulated = self._real.row(node), step.row(node)
            # README.md explains why a real node may lack a vote, or have a lower commit index.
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
        requests = [event["type"] for event in received
                    if event["type"] in ("request_vote", "append_entries")]
        if requests[:1] == ["append_entries"]:
            self._late_votes.add((voter, term))
        return (voter, term) in self._late_votes

    def _expect(self, step: Step) -> None:
        """Records the step's answers, and which nodes have not heard from a leader."""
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
        """Waits until the real cluster is at rest, and its table equals the simulation's.

        Equal tables are not enough: if the simulation shows no change, they are equal before the
        servers have done anything. So each request must also get its result.
        """
        self._wait(lambda: self.difference_in_table(step, nodes))
        leaders = sorted(nodes.intersection(step.leaders()))
        before = {leader: self._heartbeats(step, leader) for leader in leaders}
        for leader in leaders:
            self._wait(lambda: self._missing_heartbeat(step, leader, before[leader]))
        if step.verb == "nominate":
            self._wait(lambda: self._missing_vote(step))
        self._wait(lambda: self.difference_in_table(step, nodes))

    def _wait(self, complaint: Callable[[], str]) -> None:
        """Waits until complaint() returns "". Raises a Difference with its last text otherwise."""
        last, script = "", "; ".join(self._commands)

        def is_over() -> bool:
            nonlocal last
            latest = complaint()
            if timer := self._unexpected_timeout():
                raise TooSlow(f"{timer} ({last or 'no difference so far'}), after: {script}")
            last = latest
            return not last

        if not wait_until(is_over, DEADLINE_SECONDS):
            raise Difference(f"{last}, after: {script}")

    def _heartbeats(self, step: Step, leader: int) -> collections.Counter[int]:
        """Counts, for each follower, the heartbeats that have ended as in a cluster at rest.

        Such a heartbeat is dropped if the follower is unreachable, and answered otherwise.
        """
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
        """Describes a heartbeat that the leader has yet to complete, or returns ""."""
        followers = step.reached(leader)
        needed = dict.fromkeys(followers, _HEARTBEAT_ROUNDS)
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
        """Describes a response that the nominee still waits for, or returns ""."""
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

    def _unexpected_timeout(self) -> str:
        """Describes a real timer that has expired unlike in the simulation, or returns ""."""
        for client, simulated in zip(self._real.clients, self._answers):
            if client.is_refused_without_quorum() and simulated != "failed":
                return f'a node has heard no majority in time for "{client.command}"'
        for node in self._real.nominees:
            server = self._real.servers[node]
            if len(server.traced("vote", **{"for": node})) > 1:
                return f"node {node} has timed out twice"
            for won in server.traced("role", role="leader"):
                later = [event for event in server.traced("role") if event["clock"] > won["clock"]]
                if any(event["role"] != "follower" or event["term"] == won["term"]
                       for event in later):
                    return f"the timer of node {node} has run out after its election"
        return ""
