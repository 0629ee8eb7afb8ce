"""Runs the steps that docs/own_network.md lists, and reports a verdict for each.

A step's name in the page's table is the name of its method, in the class that KINDS has for the
program."""
from __future__ import annotations

import posixpath
import re
import sys
from typing import Dict, Iterator, List, NamedTuple, Optional, Type

from learn.own_node.verdict import Fields, Mistake, Verdict
from learn.own_node.wire.fuzz import ClientFuzz, Fuzz, RelayFuzz, ServerFuzz, shrink
from learn.own_node.wire.process import Program, Skip, TimingMistake

KINDS: Dict[str, Type[Fuzz]] = {"server": ServerFuzz, "client": ClientFuzz, "relay": RelayFuzz}
# How long the program may be idle while the examiner waits for it: in the first run of a step, and
# in its retry. Time in which it waits for a processor doesn't count.
SLEEP_LIMIT_S, RETRY_SLEEP_LIMIT_S = 1.0, 4.0


class Row(NamedTuple):
    """A row of the table of steps in docs/own_network.md."""
    number: str
    concept: str
    detour: str  # the link to the page that explains the concept
    claim: str  # what a correct program does
    consequence: str  # what goes wrong in a cluster otherwise
    name: str


class Failure(NamedTuple):
    report: str
    moves: List[Fields]  # the fuzzer's moves up to the failure
    is_certain: bool  # False if timing could have caused the failure


def read_rows(page: str, kind: str) -> List[Row]:
    section = page.partition(f"\n## Your {kind}\n")[2].partition("\n## ")[0]
    return [Row(*cells) for cells in re.findall(
        r"^\| (\d+) \| \[(.+)\]\((\S+)\) \| (.+) \| (.+) \| `(\w+)` \|$", section, re.MULTILINE)]


class Examiner:
    def __init__(self, kind: str, command: List[str]) -> None:
        self.kind, self.command = kind, command

    def examine(self, page: str, again: Optional[Dict[str, List[Fields]]] = None,
                seed: int = 0) -> Iterator[Verdict]:
        """Yields a verdict for each step in `page`, the text of docs/own_network.md.

        `again` restricts the run to saved failures: it maps each step's name to its saved moves."""
        for row in read_rows(page, self.kind):
            if again and row.name not in again:
                continue
            claim = f"{row.number}. {row.concept}: {row.claim.replace('`', '')}"
            try:
                failure = (self.fuzz((again or {}).get(row.name), seed) if row.name == "fuzz" else
                           self.confirm(row.name, []))
            except Skip as reason:
                yield Verdict(claim, row.name, "", [], skipped=str(reason))
                continue
            if not failure:
                yield Verdict(claim, row.name, "", [])
                continue
            detour = row.detour if "://" in row.detour else posixpath.normpath(f"docs/{row.detour}")
            yield Verdict(claim, row.name, f"{failure.report}\nIn a cluster: {row.consequence}\n"
                          f"Read more: {detour}", failure.moves)

    def run(self, name: str, moves: List[Fields], sleep_limit_s: float) -> Optional[Failure]:
        step = KINDS[self.kind](Program(self.command, sleep_limit_s))
        with step.cleanup:
            try:
                if name == "fuzz":
                    step.play(moves)
                else:
                    getattr(step, name)()
            except Mistake as mistake:
                return Failure(step.explain(mistake), moves[:step.played],
                               not isinstance(mistake, TimingMistake))
        return None

    def confirm(self, name: str, moves: List[Fields]) -> Optional[Failure]:
        """Runs a step, and retries it with a longer time limit if timing could explain a
        failure."""
        failure = self.run(name, moves, SLEEP_LIMIT_S)
        if not failure or failure.is_certain:
            return failure
        print(f"    (The step {name} has failed once. Trying it again, with more patience.)",
              file=sys.stderr)
        return self.run(name, moves, RETRY_SLEEP_LIMIT_S)

    def fuzz(self, saved: Optional[List[Fields]], seed: int) -> Optional[Failure]:
        """Plays the saved test case, or else random ones. Returns the first failure, shrunk."""
        kind = KINDS[self.kind]
        if saved and not all(isinstance(move, dict) and move.get("move") in kind.moves.split() and
                             isinstance(move.get("seed"), int) for move in saved):
            sys.exit(f"raft-exam: failures/{self.kind}/fuzz.jsonl has a line that is not a move")
        for moves in [saved] if saved else kind.generate(seed):
            if failure := self.confirm("fuzz", moves):
                few = shrink(failure.moves,
                             lambda some: bool(self.run("fuzz", some, SLEEP_LIMIT_S / 4)))
                return self.confirm("fuzz", few) or failure
        return None
