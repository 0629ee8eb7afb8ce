"""The mistakes and verdicts that both examiners report."""
from typing import Any, Dict, List, NamedTuple

Fields = Dict[str, Any]


class Mistake(Exception):
    """What the learner's program did wrong, for its author. `rule` is a name in docs/own_node.md.
    `hint` goes on after "Perhaps your node"."""

    def __init__(self, text: str, rule: str = "", hint: str = "") -> None:
        super().__init__(text)
        self.rule, self.hint = rule, hint


class NoAnswer(Mistake):
    """It did not even answer as docs/own_node.md says."""


class Verdict(NamedTuple):
    claim: str   # what a right node does
    name: str    # of what was tried
    report: str  # why the node is wrong, or nothing
    events: List[Fields]  # that it was told
    skipped: str = ""  # why it can't be judged on this system


def plain(text: str) -> str:
    """What a program prints may be a command for a terminal, and no XML."""
    return "".join(letter if letter.isprintable() or letter == "\n" else
                   letter.encode("unicode_escape").decode() for letter in text)
