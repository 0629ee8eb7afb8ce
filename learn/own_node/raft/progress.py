"""Tells the learner how the exam of a node is going, and at its end what to do next."""
from __future__ import annotations

import sys
import textwrap
from typing import List

from learn.own_node.program import quote
from learn.own_node.verdict import Verdict


class Progress:
    """Hears of the fuzzing, which takes most of an exam's time. This base class says nothing."""

    def fuzzing_begins(self, last_rule: int, cases: int) -> None:
        pass

    def case_has_run(self, number: int) -> None:
        """May be called from any thread."""

    def shrinking_begins(self) -> None:
        pass


class PrintedProgress(Progress):
    def fuzzing_begins(self, last_rule: int, cases: int) -> None:
        print(f"..  Fuzzing rules 1 to {last_rule} with {cases} random test cases.", flush=True)

    def case_has_run(self, number: int) -> None:
        if sys.stdout.isatty():  # The next line overwrites this one.
            print(f"    {number}\r", end="", flush=True)

    def shrinking_begins(self) -> None:
        print("..  A test case fails. Looking for a shorter one.", flush=True)


def conclusion(verdicts: List[Verdict], command: List[str], is_again: bool) -> str:
    """Returns the verdict on the whole exam, and the next step. `command` starts the node."""
    broken = [*dict.fromkeys(verdict.name for verdict in verdicts if verdict.report)]
    if broken:
        return paragraphs(f"Your node fails {', '.join(broken)}.",
                          "Next: fix it, and run the examiner again. With --again before your "
                          "node's command, it examines only what has failed.")
    skipped = [verdict.name for verdict in verdicts if verdict.skipped]
    if is_again and skipped:
        return paragraphs(f"These saved failures could not be examined: {', '.join(skipped)}.",
                          "Next: run the whole exam, without --again.")
    if is_again:
        return paragraphs("No saved failure occurs again.",
                          "Next: run the whole exam, without --again.")
    play = f"    {quote(['./play', '--node', '3', quote(command)])}"
    passed = sum(not verdict.skipped for verdict in verdicts)
    if passed < len(verdicts):
        return paragraphs(
            f"Your node passes all {passed} rules for fixed members, and the fuzzing.",
            'Next: joint consensus. Add "joint_consensus": true to your response to "start", and '
            'read "Changing the members" in docs/own_node.md. Or run your node in a real cluster, '
            "in a checkout of the course:") + f"\n{play}"
    return paragraphs(f"Your node passes all {passed} rules, and the fuzzing.",
                      "Next: try other random test cases with --seed 2. Then run your node in a "
                      "real cluster, in a checkout of the course:") + f"\n{play}"


def paragraphs(*texts: str) -> str:
    return "\n".join(textwrap.fill(text, width=100, break_on_hyphens=False) for text in texts)
