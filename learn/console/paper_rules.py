#!/usr/bin/env python3
"""Writes the rules of docs/paper.md as JSON, for the pages that show them.

Usage: paper_rules.py docs/paper.md [STAGE_DIRECTORY...] >rules.json

Each row of the tables in docs/paper.md links a rule of the Raft paper to a line of code. The
output maps the row's first cell, such as "Leaders 3", to an object with these fields:

  rule      the text of the rule
  exercise  the exercise in which a learner implements it, or ""
  code      by stage number: {"file", "find"}, a file and the text of one line in it, or for the
            stages on the command line, the result of code_around()
"""
import json
import pathlib
import re
import sys
from typing import Any

# The tools leave no __pycache__ in the tree.
sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2]))
from learn.bzl_tables import course_glob  # noqa: E402

# A link to a line of code. Its groups are the label, the file, and the text of the line.
LINK = re.compile(r'\[([^]]+)\]\(\.\./([\w./-]+)#L\d+ "([^"]+)"\)')

# The code of one rule: a comment, any constants, and the next statement up to its ";" or "{".
RULE = re.compile(r"(\s*//.*\n)*(\s*const [^;]*;)*[^;{]*[;{]")


def code_around(text: str, file: pathlib.Path, stage: pathlib.Path) -> Any:
    """Returns the function around the only line of `stage` that contains `text`, or else None.

    The result has the "file", the function's lines as "text", the number of its "first" line,
    and as "marked" the numbers of the first and the last line of the rule.
    """
    root = stage.parent
    files = course_glob(stage, f"**/{file.name}") or course_glob(stage, "**/*.cc")
    found = [(path, lines, number) for path in files
             for lines in [path.read_text(encoding="utf-8").split("\n")]
             for number, line in enumerate(lines) if text in line]
    if len(found) != 1:
        return None
    [(path, lines, number)] = found
    first = last = number  # Empty lines separate functions, and none is inside one.
    while lines[first - 1].strip():
        first -= 1
    while lines[last + 1].strip():
        last += 1
    rule = RULE.match("\n".join(lines[number:last + 1]))
    return {"file": path.relative_to(root).as_posix(), "first": first + 1,
            "marked": [number + 1, number + 1 + (rule[0].count("\n") if rule else 0)],
            "text": lines[first:last + 1]}


def stage_digit(directory: str) -> str:
    """Returns "6" for "stage6_election"."""
    return directory[len("stage")]


def main(paper: str, *stages: str) -> None:
    rules = {}
    for line in pathlib.Path(paper).read_text(encoding="utf-8").split("\n"):
        cells = [cell.strip() for cell in line.strip("|").split("|")]
        link = LINK.search(line)
        if not line.startswith("|") or not link or ".md" in link[2]:
            continue
        # A table of rules has seven columns: the second is the rule, and the last its exercise. The
        # other table lists departures from the paper, and its last column links to a chapter.
        is_rule = len(cells) == 7
        words = cells[1:2] if is_rule else cells[:-1]
        file = pathlib.Path(link[2])
        linked_stage = link[2].partition("/")[0]
        code = {stage_digit(linked_stage): {"file": link[2], "find": link[3]}}
        for stage in map(pathlib.Path, stages):
            if stage.name >= linked_stage:  # Later stages may also have the line.
                around = code_around(link[3], file, stage)
                if around:
                    code[stage_digit(stage.name)] = around
        rules[cells[0]] = {"rule": LINK.sub(r"\1", " ".join(words)),
                           "exercise": cells[-1] if is_rule else "", "code": code}
    json.dump(rules, sys.stdout, ensure_ascii=False, separators=(",", ":"))


if __name__ == "__main__":
    main(*sys.argv[1:])
