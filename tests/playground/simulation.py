"""What the playground's engine says after a command, in the form in which it is compared."""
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
        return [one for one, node in self.nodes.items() if node["is_running"]]

    def leaders(self) -> list[int]:
        return [one for one, node in self.nodes.items() if node["role"] == "leader"]

    def term(self, node: int) -> int:
        return self.nodes[node]["term"]

    def last_index(self, node: int) -> int:
        return self.nodes[node]["snapshot_index"] + len(self.nodes[node]["log"])

    def members(self, node: int) -> set[int]:
        """As far as this node knows. Before stage 8, all nodes are members."""
        return {*self.nodes[node]["members"], *self.nodes[node]["new_members"]} or {*self.nodes}

    def linked(self, node: int) -> set[int]:
        """The other running nodes to which it has a link."""
        return {one for one in self.running() if one != node and (node, one) not in self.cuts}

    def reached(self, node: int) -> set[int]:
        """Those that get its requests."""
        return self.linked(node) & self.members(node)

    def has_majority(self, node: int) -> bool:
        """With itself. During a change, of both sets of members."""
        present = self.reached(node) | {node}
        sets = [self.nodes[node]["members"] or [*self.nodes], self.nodes[node]["new_members"]]
        return all(2 * len(present.intersection(ids)) > len(ids) for ids in sets if ids)

    def led(self) -> set[int]:
        """The leaders, and the nodes that hear one."""
        return {one for leader in self.leaders() for one in [leader, *self.reached(leader)]}

    def row(self, one: int) -> Row:
        node = self.nodes[one]
        return {"role": _ROLES.get(node["role"], node["role"]),
                "term": node["term"],
                "vote": node["vote"],
                "snapshot": node["snapshot_index"],
                "log": [(entry["index"], entry["term"], _words_of(entry)) for entry in node["log"]],
                "commit": node["commit_index"],
                "store": node["store"],
                "members": (node["members"], node["new_members"])}


def text_of(answer: Answer) -> str:
    """The reasons for an error are the playground's own words, so they are left out."""
    return answer["text"] if answer["outcome"] == "done" else answer["outcome"]


def _words_of(entry: Entry) -> str:
    return " ".join(filter(None, [entry["kind"], entry["key"], entry["value"]]))
