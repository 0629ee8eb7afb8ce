"""The simulated cluster's state after a command, in the form in which it is compared.

The playground's engine (learn/playground/README.md) returns a report for each command.
"""
import dataclasses
import pathlib
from typing import Any

from learn.playground.engine import Answer, Entry, Node, Report

Row = dict[str, Any]  # one node's values, by their columns

STAGES = {3: "stage3_log_repl", 6: "stage6_election", 8: "stage8_membership"}

# A real server's status calls a pre-candidate a candidate.
_ROLES = {"pre-candidate": "candidate", "crashed": "ended", "stopped": "ended"}


def program_of(stage: int, name: str) -> pathlib.Path:
    return pathlib.Path(STAGES[stage], name).absolute()


@dataclasses.dataclass(frozen=True)
class Step:
    """One command, the state of all nodes and links after it, and the answers to clients."""

    command: str
    nodes: dict[int, Node]
    cuts: set[tuple[int, int]]
    answers: list[Answer]

    @staticmethod
    def of(report: Report) -> "Step":
        cluster = report["cluster"]
        return Step(report["command"], {node["id"]: node for node in cluster["nodes"]},
                    {(cut["from"], cut["to"]) for cut in cluster["cuts"]}, report["answers"])

    @property
    def verb(self) -> str:
        return self.command.split()[0]

    def running(self) -> list[int]:
        return [node_id for node_id, node in self.nodes.items() if node["is_running"]]

    def leaders(self) -> list[int]:
        return [node_id for node_id, node in self.nodes.items() if node["role"] == "leader"]

    def term(self, node: int) -> int:
        return self.nodes[node]["term"]

    def last_index(self, node: int) -> int:
        return self.nodes[node]["snapshot_index"] + len(self.nodes[node]["log"])

    def members(self, node: int) -> set[int]:
        """The members in this node's configuration. Before stage 8, all nodes are members."""
        return {*self.nodes[node]["members"], *self.nodes[node]["new_members"]} or {*self.nodes}

    def linked(self, node: int) -> set[int]:
        """The other running nodes whose link from this node is not cut."""
        return {peer for peer in self.running() if peer != node and (node, peer) not in self.cuts}

    def reached(self, node: int) -> set[int]:
        """The linked nodes that are members, and so get this node's requests."""
        return self.linked(node) & self.members(node)

    def has_majority(self, node: int) -> bool:
        """Whether the node and those it reaches are a majority; in a change, of both sets."""
        present = self.reached(node) | {node}
        sets = [self.nodes[node]["members"] or [*self.nodes], self.nodes[node]["new_members"]]
        return all(2 * len(present.intersection(ids)) > len(ids) for ids in sets if ids)

    def led(self) -> set[int]:
        """The leaders, and the nodes that a leader reaches."""
        return {node for leader in self.leaders() for node in [leader, *self.reached(leader)]}

    def row(self, node_id: int) -> Row:
        node = self.nodes[node_id]
        return {"role": _ROLES.get(node["role"], node["role"]),
                "term": node["term"],
                "vote": node["vote"],
                "snapshot": node["snapshot_index"],
                "log": [(entry["index"], entry["term"], _words_of(entry)) for entry in node["log"]],
                "commit": node["commit_index"],
                "store": node["store"],
                "members": (node["members"], node["new_members"])}


def text_of(answer: Answer) -> str:
    """Returns an answer's result or outcome. An error's wording is the playground's own."""
    return answer["text"] if answer["outcome"] == "done" else answer["outcome"]


def _words_of(entry: Entry) -> str:
    return " ".join(filter(None, [entry["kind"], entry["key"], entry["value"]]))
