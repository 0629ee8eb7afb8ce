"""Helpers for the tests of wire/, the examiner of a learner's TCP servers, clients and relays. They
read the solutions, and run the examiner on a program."""
from learn.own_node import exam
from learn.own_node.wire.verdicts import Examiner, read_rows

SOLUTIONS = exam.ROOT / "learn/own_node/solutions"
PAGE = exam.read("docs/own_network.md")


def source_of(program: str) -> str:
    return (SOLUTIONS / f"{program}.py").read_text(encoding="utf-8")


def reports(kind: str, command: list[str], *steps: str) -> dict[str, str]:
    """Runs `steps`, by default all. Returns the report or the reason for skipping of each step that
    does not pass, by name. `kind` is "server", "client" or "relay"."""
    # examine() takes the steps to run, each with the moves of a saved failure: here, none.
    verdicts = list(Examiner(kind, command).examine(PAGE, {step: [] for step in steps}))
    assert len(verdicts) == (len(steps) or len(read_rows(PAGE, kind))) > 0
    return {verdict.name: verdict.report or verdict.skipped
            for verdict in verdicts if verdict.report or verdict.skipped}
