"""Scripted test cases for the rules of joint consensus in docs/own_node.md.

As in rules.py, a script only leads the node into a situation, and the judge checks the responses.
A script needs no rule that follows its own."""
from __future__ import annotations

from typing import Any, Dict, List, Set, Tuple

from learn.own_node.raft.configuration import configuration_of, is_joint, is_quorum
from learn.own_node.raft.node import ELECTION_TICKS, HEARTBEAT_TICKS, Content, Node, Program
from learn.own_node.raft.peer import append_entries
from learn.own_node.raft.rules import ScriptedTest
from learn.own_node.verdict import Fields

IDS = range(1, 8)  # The node under test is node 1.
ROUNDS_MAX = 10 * HEARTBEAT_TICKS  # enough to bring a new member's log up to date

# The scripts of each rule. Each starts a new node. Before its colon stand the first members. The
# steps are those of rules.py, and the methods of MembershipTest. Their arguments include entries:
#
#   x          a command
#   C123,145   C_old,new, from the nodes 1, 2 and 3 to the nodes 1, 4 and 5
#   C145       C_new
SCRIPTS = {
    "strangers": [
        "234: tick 40, receive x C234,125 C125 commit=2, receive x after=3 commit=4",
        "123: receive x C123,145 C145 commit=2 leader=5, receive x after=3 commit=4 leader=2",
        "123: receive C123,23 C23 commit=2, receive x after=2 commit=3, tick 13, resend 3, tick 13",
        "123: receive x, vote 4 +1 3:1, receive C123,456 after=1, vote 2 +1 2:3, vote 5 +1 2:3"],
    "joint_election": [
        "123: receive x C123,145 commit=2, elections",
        "123: receive C123,456 commit=1, elections",
        "234: receive C234,156 commit=1, elections",
        "123: receive C123,124 commit=1, elections",
        "123: receive C123,12345 commit=1, elections",
        "1234: receive C1234,1256 commit=1, elections",
        "123: receive C123,14567 C14567 commit=2, elections"],
    "latest_configuration": [
        "123: receive x C123,145 commit=1, elections",
        "234: receive C234,156, elections",
        "123: receive C123,145 C145 commit=1, resend 1, elections",
        "123: receive x, receive C123,145 after=2, elections"],
    "deleted_configuration": [
        "123: receive x C123,145, undo, elections",
        "123: receive C123,145 C145 commit=1, undo, elections",
        "123: receive C123,145 C145 x C145,167 commit=2, receive x after=2, elections",
        "123: receive C123,145 x, receive x after=1, elections",
        "123: receive C123,145, receive C123,167, elections"],
    "configuration_after_a_crash": [
        "123: receive x C123,145 x, start, elections",
        "234: receive C234,156 C156 commit=2, start, elections",
        "123: receive C123,145 C145 commit=1, undo, start, elections",
        "123: receive C123,145 C145 commit=1, start, undo, elections"],
    "change": [
        "123: change 1 4 5, campaign, change 1 4 5, win, converge 2 3, change 1 4 5, "
        "replicate 2 3 rounds=4, start",
        "123: win, converge 2 3, change 4 5 6, replicate 4 5 6 rounds=4",
        "123: receive C123,145 C145 commit=2, win, converge 4 5, change 1 6 7, replicate 4 5",
        "123: receive C123,145, win, tick 20"],
    "joint_commit": [
        "123: win, converge 2 3, command x, change 1 4 5, command y, read, replicate 2 3",
        "123: win, converge 2 3, change 1 4 5, command x, read, replicate 4 5",
        "123: win, converge 2 3, change 1 2 3 4 5, read, replicate 4 5",
        "12345: win, converge 2 3, change 1 2 3, read, replicate 4 5",
        "123: win, converge 2 3, change 1 4 5 6, read, replicate 2 3 4",
        "234: receive C234,156, win, read, replicate 2 5 6",
        "123: win, converge 2 3, change 1 2 4, replicate 2 rounds=5"],
    "c_new": [
        "123: win, converge 2 3, command x, tick 1, hold, change 1 2 4, release 2, tick 6",
        "123: win, converge 2 3, change 1 4 5, command x, settle 2 4, command y, read, "
        "replicate 2 3, settle 4",
        "123: win, converge 2 3, change 1 4 5, reach_c_new 2 4, command x, settle 4, "
        "replicate 4 rounds=7",
        "12345: win, converge 2 3, change 1 2, reach_c_new 2 3, replicate 3 4 5, settle 2"],
    "one_change": [
        "123: win, converge 2 3, change 1 4 5, change 1 6 7, reach_c_new 2 4, change 1 6 7, "
        "settle 4 5, change 1 6 7, settle 4 6, change 1 2 3, settle 2 6",
        "123: receive C123,145, win, change 1 6 7",
        "123: receive C123,145 commit=1, win, change 1 6 7",
        "123: receive C123,145 C145 commit=1, win, change 1 6 7",
        "123: win, converge 2 3, change 1 4 5, undo, win, settle 2 3, change 1 6 7, settle 2 6"],
    "inherited_change": [
        "123: receive C123,145, win, replicate 2 3, settle 2 4",
        "123: receive C123,145 x commit=2, tick 5, start, resend 2, win, settle 2 4",
        "123: receive C123,145 C145 commit=1, win, settle 4",
        "123: receive C123,145 C145 commit=1, undo, win, settle 2 4",
        "123: win, converge 2 3, change 1 4 5, replicate 2, start, win, settle 2 4"],
    "leader_outside": [
        "123: win, converge 2 3, change 4 5 6, read, replicate 2 3 4",
        "123: win, converge 2 3, change 2 3 4, stall",
        "123: win, converge 2 3, change 2 3 4, reach_c_new 2 3, stall",
        "123: win, converge 2 3, change 2 3 4, reach_c_new 2 3, command x, read, replicate 2",
        "123: win, converge 2 3, change 2 3, reach_c_new 2 3, replicate 2",
        "123: receive C123,234 C234 commit=1, elections",
        "234: elections"],
    "steps_down": [
        "123: win, converge 2 3, change 2 3 4, replicate 2 3 rounds=10, command x",
        "123: win, converge 2 3, change 4 5 6, reach_c_new 2 4 5, command x, "
        "replicate 4 5 rounds=9, command y",
        "123: receive C123,234, win, replicate 2 3 rounds=10, command x",
        "123: receive C123,234 C234 commit=1, win, replicate 2 3 rounds=9, command x"],
    "configuration_in_a_snapshot": [
        "123: receive x C123,145 C145 x commit=4, compact 3, compact 4, elections, start, "
        "elections",
        "123: receive x C123,145 commit=1, compact 1, start, undo, elections",
        "123: receive C123,145 C145 commit=1, compact 1, undo, elections, settle 2 4 5",
        "123: receive x C123,145 C145 commit=3, compact 1, elections, start",
        "234: receive_snapshot C234,156 C156 x, elections, start, elections",
        "123: receive x C123,167 x x, receive_snapshot x x x, elections",
        "145: receive_snapshot C145,123 C123, start",
        "123: receive C123,145 C145, resend_as_snapshot 1, elections",
        "123: receive_snapshot C123,145, win, settle 2 4, change 1 6 7, settle 4 6",
        "123: win, converge 2 3, change 1 4 5, reach_c_new 2 4, compact_committed, settle 4 5"],
}


class MembershipTest(ScriptedTest):
    """Runs the steps of a script of SCRIPTS."""

    def __init__(self, program: Program, founders: str, seed: int) -> None:
        nodes = [int(digit) for digit in founders]
        super().__init__(Node(program, 1, nodes, seed=seed),
                         spares=[node for node in IDS if node not in nodes])
        self.last_commit = 0  # the leader_commit of the last leader
        self.last_results: Dict[int, Fields] = {}  # of each peer

    def deliver(self, requests: List[Fields], *reachable: int) -> List[Fields]:
        results = super().deliver(requests, *reachable)
        self.last_results.update({result["from"]: result for result in results})
        return results

    def parse_argument(self, word: str) -> Any:
        if word.startswith("C"):
            return configuration_of(*(map(int, digits) for digits in word[1:].split(",")))
        return super().parse_argument(word)

    # --- The node as a follower ---

    def receive(self, *contents: Content, after: int = 0, commit: int = 0, leader: int = 2) -> None:
        """Sends the node entries of a new term, which follow the index `after`."""
        term = self.judge.term + 1
        prev = after, (self.judge.log.term_at(after) or term) if after else 0
        self.last_commit = max(self.last_commit, commit)
        self.tell(append_entries(leader, term, prev, [(term, content) for content in contents],
                                 self.last_commit))

    def resend(self, count: int) -> None:
        """Sends the node its first `count` entries again, as a late message."""
        self.tell(append_entries(2, self.judge.term, (0, 0), self.judge.log.entries[:count],
                                 self.last_commit))

    def undo(self) -> None:
        """Lets a new leader replace the node's latest configuration with a command."""
        self.receive("x", after=max(0, self.judge.log.configuration_index() - 1))

    def receive_snapshot(self, *contents: Content) -> None:
        """Sends the node a snapshot whose entries are of a new term."""
        term = self.judge.term + 1
        self.send_snapshot(term, [(term, content) for content in contents])

    def resend_as_snapshot(self, count: int) -> None:
        """Sends the node a snapshot of its first `count` entries."""
        self.send_snapshot(self.judge.term, self.judge.log.entries[:count])

    def compact_committed(self) -> None:
        """Lets the node replace all that it has committed with a snapshot."""
        self.tick()
        if self.judge.commit_index:
            self.tell(self.judge.log.snapshot(self.judge.commit_index))

    # --- The node as a candidate ---

    def next_election(self) -> Set[int]:
        """Waits for an election, and returns the nodes that are asked for votes. Returns none if
        the node does not campaign, which the judge allows only outside its configuration."""
        term = self.judge.term
        self.requests = []
        for _ in range(ELECTION_TICKS[1] + 2):
            if self.judge.term == term:
                self.tick()
        self.tick()  # The node may defer its requests.
        return {request["to"] for request in self.take_requests()
                if request["type"] == "request_vote" and request["term"] == self.judge.term}

    def win(self) -> None:
        """Gives the node every vote that it asks for."""
        self.get_votes(*sorted(self.next_election()))

    def elections(self) -> None:
        """Checks which configuration the node uses. For each of its sets, the node gets all votes
        but half of that set's. At last it gets just enough votes."""
        configuration = self.judge.log.configuration()

        def shared_last(node: int) -> Tuple[int, int]:
            """Orders nodes so that those in both sets are the last to withhold their votes."""
            return sum(node in nodes for nodes in configuration), node

        for nodes in configuration:
            others = sorted({*nodes} - {self.judge.id}, key=shared_last)
            self.get_votes(*sorted(self.next_election() - {*others[:(len(nodes) + 1) // 2]}))
            self.tick(3)
        voters = self.next_election()
        for node in sorted(voters, key=shared_last):
            if is_quorum(configuration, {self.judge.id, *voters} - {node}):
                voters.remove(node)
        self.get_votes(*sorted(voters))
        self.tick(3)

    # --- The node as the leader ---

    def replicate(self, *reachable: int, rounds: int = 2) -> None:
        """Lets only `reachable` respond, for the time of `rounds` heartbeats."""
        for _ in range(rounds):
            self.exchange(*reachable)
            self.tick(HEARTBEAT_TICKS)
        self.exchange(*reachable)

    def settle(self, *reachable: int) -> None:
        """Like converge(), but first lets new members respond: a leader that has not heard from a
        majority may step down."""
        self.replicate(*reachable)
        self.converge(*reachable)

    def stall(self) -> None:
        """Checks that the node still leads, while its requests are lost.

        Duplicates of old results keep it from excusing its silence with that of its followers."""
        self.tick(2)
        for result in self.last_results.values():
            self.tell(result)
        self.tick(ELECTION_TICKS[0] - 1)

    def reach_c_new(self, *reachable: int) -> None:
        """Lets `reachable` respond until the node appends C_new, which none of them gets yet."""
        for _ in range(ROUNDS_MAX):
            self.tick()
            if not is_joint(self.judge.log.configuration()):
                return
            self.deliver(self.take_requests(), *reachable)
