#!/usr/bin/env python3
"""Writes the rules of docs/paper.md as JSON, for the page that shows them.

Usage: paper_rules.py docs/paper.md [STAGE_DIRECTORY...] >rules.json

A rule has its place in the paper as its name: what it demands, the exercise in
which one writes it, and its code by stage. That is a file, and the text of one
line. For the given stages, there is the code around this line, too.
"""
import json
import pathlib
import re
import sys
from typing import Any

LINK = re.compile(r'\[([^]]+)\]\(\.\./([\w./-]+)#L\d+ "([^"]+)"\)')

# A comment, then what is computed for it, and the statement that does it.
RULE = re.compile(r"(\s*//.*\n)*(\s*const [^;]*;)*[^;{]*[;{]")


def code_around(text: str, file: pathlib.Path, stage: pathlib.Path) -> Any:
    """The function with the only line of `stage` that has `text`, or None."""
    root = stage.parent
    if file.parts[0] == "operations":
        stage = root / "operations" / stage.name
    files = sorted(stage.glob(f"**/{file.name}")) or sorted(stage.glob("**/*.cc"))
    found = [(path, lines, number) for path in files
             for lines in [path.read_text(encoding="utf-8").split("\n")]
             for number, line in enumerate(lines) if text in line]
    if len(found) != 1:
        return None
    [(path, lines, number)] = found
    first = last = number  # Functions have no empty lines.
    while lines[first - 1].strip():
        first -= 1
    while lines[last + 1].strip():
        last += 1
    rule = RULE.match("\n".join(lines[number:last + 1]))
    return {"file": path.relative_to(root).as_posix(), "first": first + 1,
            "marked": [number + 1, number + 1 + (rule[0].count("\n") if rule else 0)],
            "text": lines[first:last + 1]}


def main(paper: str, *stages: str) -> None:
    rules = {}
    for line in pathlib.Path(paper).read_text(encoding="utf-8").split("\n"):
        cells = [cell.strip() for cell in line.strip("|").split("|")]
        link = LINK.search(line)
        if not line.startswith("|") or not link or ".md" in link[2]:
            continue
        is_rule = len(cells) == 6  # Others say where the course departs.
        words = cells[1:2] if is_rule else cells
        file = pathlib.Path(link[2])
        linked_stage = link[2].removeprefix("operations/").partition("/")[0]
        code = {linked_stage[5]: {"file": link[2], "find": link[3]}}
        for stage in map(pathlib.Path, stages):
            if stage.name >= linked_stage:
                around = code_around(link[3], file, stage)
                code.update({stage.name[5]: around} if around else {})
        rules[cells[0]] = {"rule": LINK.sub(r"\1", " ".join(words)),
                           "exercise": cells[5] if is_rule else "", "code": code}
    json.dump(rules, sys.stdout, ensure_ascii=False, separators=(",", ":"))


if __name__ == "__main__":
    main(*sys.argv[1:])
