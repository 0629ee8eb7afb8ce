"""The mistakes and verdicts that the examiners report: raft/ tests a learner's Raft node rule by
rule, and wire/ tests a server, client or relay step by step."""
from typing import Any, Dict, List, NamedTuple

Fields = Dict[str, Any]  # a JSON object


class Mistake(Exception):
    """A mistake of the learner's program.

    `rule` is a name in the table of docs/own_node.md, or empty for the rule under test. `hint`
    completes the sentence "Perhaps your node ..."."""

    def __init__(self, text: str, rule: str = "", hint: str = "") -> None:
        super().__init__(text)
        self.rule, self.hint = rule, hint


class NoAnswer(Mistake):
    """The program gave no valid response: it has exited, hangs, or breaks the protocol."""


class Verdict(NamedTuple):
    """The outcome of testing one rule or step."""
    claim: str  # the behavior of a correct program
    name: str  # the name of the rule or step
    report: str  # the explanation of the failure, or "" if the program has passed
    events: List[Fields]  # reproduce the failure: a node's inputs, or actions on sockets
    skipped: str = ""  # the reason, if the test can't run on this system


def plain(text: str) -> str:
    """Escapes unprintable characters, which could control a terminal or make XML invalid."""
    return "".join(letter if letter.isprintable() or letter == "\n" else
                   letter.encode("unicode_escape").decode() for letter in text)
