"""Drives the node under test, and simulates the other nodes of its cluster.

A conversation is a sequence of events that the node gets, with its responses. The judge (judge.py)
checks every response. rules.py and fuzz_case.py build their test cases on this class."""
from __future__ import annotations

import contextlib
import json
from typing import Dict, List, Optional, Sequence, Tuple

from learn.own_node.raft.configuration import is_joint
from learn.own_node.raft.judge import Judge
from learn.own_node.raft.known_log import Diagnosis
from learn.own_node.raft.node import Log, Node, entries_of
from learn.own_node.raft.peer import Peer, request_vote
from learn.own_node.raft.response import parse_answer
from learn.own_node.verdict import Fields, Mistake, NoAnswer

# A limit on file size, in blocks of 512 bytes. It interrupts a long write, and so tears it.
TORN_BLOCKS = 200
EXCHANGE_ROUNDS_MAX = 200


class Conversation:
    """Sends events to one node. Each method raises Mistake if the node breaks a rule."""
    def __init__(self, node: Node, spares: Sequence[int] = ()) -> None:
        """`spares` are the ids of the nodes that are not among the first members, but may join."""
        self.node = node
        # The event "start", which has the node's options.
        start = node.first_event
        self.judge = Judge(start["id"], start["nodes"], spares, start["election_ticks"])
        self.peers = {peer: Peer(peer, start["nodes"]) for peer in self.judge.peers}
        self.knows_joint_consensus = False  # The node has said so when it started.
        self.requests: List[Fields] = []  # the RPCs that the node has sent, not yet delivered
        self.last_read = 0
        # The id of each read that the node must serve, and the term in which it arrived.
        self.reads: Dict[int, int] = {}

    def start(self, file_blocks_max: int = 0) -> None:
        """Starts the node, or kills and restarts it."""
        memory = self.node.start(file_blocks_max)
        self.knows_joint_consensus = memory.get("joint_consensus", False)
        # The last event of the transcript is "start", and `memory` is the state that was recovered.
        self.judge.check(self.node.transcript[-1][0], memory)

    def tell(self, event: Fields) -> Fields:
        """Sends an event, and checks the response. Returns the result of an RPC, else {}."""
        if event["type"] == "install_snapshot" and self.knows_joint_consensus:
            log = Log(entries_of(event), founders=self.node.first_event["nodes"])
            event = {**event, "configuration": log.configuration()}
        answer = self.node.tell(event)
        me = self.judge.id
        self.requests += [{**request, "from": me, "candidate_id": me, "leader_id": me}
                          for request in answer["send"]]
        result = self.judge.check(event, answer)
        for request in answer["send"]:
            if request["type"] == "append_entries" and request["entries"]:
                self.peers[request["to"]].missed.add((request["term"], request["prev_log_index"]))
        return result

    def tick(self, times: int = 1) -> None:
        for _ in range(times):
            self.tell({"type": "tick"})

    def command(self, command: str) -> None:
        self.tell({"type": "command", "command": command})

    def change(self, *nodes: int) -> None:
        self.tell({"type": "change_members", "nodes": [*nodes]})

    def read(self) -> None:
        self.last_read += 1
        if self.judge.must_serve_clients():
            self.reads[self.last_read] = self.judge.term
        self.tell({"type": "read", "id": self.last_read})

    def interrupt(self, event: Fields) -> None:
        """Tears the write that `event` causes, and checks that the node recovers.

        After the restart, the node may or may not remember the event."""
        judge, durable = self.judge, self.judge.log.durable_index
        with contextlib.suppress(NoAnswer):
            self.start(TORN_BLOCKS)
            self.node.tell(event)
        if event["type"] == "request_vote":
            judge.enter_term(max(judge.term, event["term"]))
        else:
            judge.check(event, parse_answer(json.dumps({"term": judge.term, "success": True})))
        # The event's entries need not survive the crash.
        judge.log.durable_index = min(durable, judge.log.durable_index)
        try:
            self.start()
            self.tell(request_vote(judge.peers[0], judge.term + 1, (0, 0)))
            # A record that the node has written after the torn line must also survive.
            self.start()
        except Mistake as mistake:
            mistake.hint = "rewrites its file in place, or reads a torn line as a whole one. " \
                "Append to the file; or write a new one, and rename it over the old one"
            raise

    def take_requests(self) -> List[Fields]:
        requests, self.requests = self.requests, []
        return requests

    def deliver(self, requests: List[Fields], *reachable: int) -> List[Fields]:
        """Delivers the requests that are addressed to `reachable`, and sends the node the results.
        Returns those results."""
        results = [self.peers[request["to"]].handle_request(request)
                   for request in requests if request["to"] in reachable]
        for result in results:
            self.tell(result)
        return results

    def exchange(self, *reachable: int) -> None:
        """Delivers requests and results until the node sends no more to `reachable`."""
        for _ in range(EXCHANGE_ROUNDS_MAX):
            results = self.deliver(self.take_requests(), *reachable)
            if not results:
                return
        raise Mistake("it sends more requests after each result, forever", *self.why_behind(
            min(len(self.peers[result["from"]].log.entries) for result in results)))

    def converge(self, *reachable: int) -> None:
        """Checks liveness: a leader must replicate and commit its log, finish a change of members,
        and serve its reads.

        REQUIRES: `reachable` and the node together are a majority."""
        judge = self.judge
        # A leader that no majority has responded to for an election timeout may step down.
        if judge.role != "leader" or judge.may_step_down:
            return
        term, missing = judge.term, None
        for peer in reachable:
            self.peers[peer].has_rejected = False  # An earlier rejection may have been lost.
        # Allows two heartbeats for each entry, for a leader that repairs logs one entry at a time.
        for _ in range(20 + 2 * self.node.first_event["heartbeat_ticks"] * len(judge.log.entries)):
            self.tick()
            self.exchange(*reachable)
            missing = self.unfinished_work([self.peers[peer] for peer in reachable
                                            if peer in judge.members()])
            if judge.term != term or judge.others.may_leave or not missing:
                return
        assert missing
        raise Mistake(f"expected {missing.expected}. Nodes {reachable} have long responded to "
                      "everything", missing.rule, missing.hint)

    def why_behind(self, index: int) -> Tuple[str, str]:
        """Returns the rule and the hint for a follower whose log stays at length `index`."""
        if index <= self.judge.log.snapshot_index > 0:
            return "snapshot_for_a_follower", "sends no install_snapshot, or stops after it"
        return "repair", 'sends the same again after a rejection, or its own "match_index" does ' \
            "not start at 0. That of the result says where the logs may match"

    def unfinished_work(self, followers: List[Peer]) -> Optional[Diagnosis]:
        """Returns the first duty that the leader has not yet fulfilled, or None."""
        judge, entries = self.judge, self.judge.log.entries
        for peer in followers:
            if peer.log.entries != entries:
                rule, hint = self.why_behind(len(peer.log.entries))
                has_missed = any(term == judge.term for term, _ in peer.missed)
                if rule == "repair" and has_missed and not peer.has_rejected:
                    rule = "lost_messages"
                    hint = ("sends each entry only once. A message may be lost, so a heartbeat "
                            "must repeat the unconfirmed entries, or name the last one sent")
                wanted = (f"at node {peer.id} the {len(entries)} entries of this leader. It has "
                          f"{len(peer.log.entries)}, or others")
                return judge.unless_changed(Diagnosis(rule, wanted, hint), "change")
        if judge.commit_index < len(entries) or not judge.has_committed_in_term():
            if judge.log.term_at(len(entries)) == judge.term:
                return judge.unless_changed(
                    Diagnosis("commit_by_majority", f'"commit_index": {len(entries)}',
                              "does not count itself"), "joint_commit")
            return Diagnosis(
                "no_op", f"an entry after {len(entries)}, and that it is committed",
                "waits for a command. A no-op, whose command is empty, opens its term")
        if is_joint(judge.log.configuration()):
            return Diagnosis(
                "c_new", f'"c_new_index": C_old,new, entry {judge.log.configuration_index()}, is '
                "committed", "appends C_new only in a change that it has started itself, only if "
                "the commit index equals the index of C_old,new, or steps down too early")
        for peer in followers:
            if peer.commit_index < len(entries):
                return Diagnosis(
                    "commit_by_majority",
                    f'in append_entries to node {peer.id} "leader_commit": {len(entries)}',
                    "sends it only together with entries")
        for read, term in self.reads.items():
            if term == judge.term and read not in judge.served_reads:
                return Diagnosis("late_read", f'{read} in "reads"',
                                 "forgets reads that it can't serve yet")
        return None
