"""Finds the sections of a stage's pages to which a part of its diff refers the reader."""
from __future__ import annotations

import pathlib
import re
from typing import NamedTuple

import stages_parts
from stages_files import EXTRAS


class Section(NamedTuple):
    page: pathlib.Path
    line: int  # of its heading, counted from 1
    anchor: str  # on the web site


def lesson_of(stage: pathlib.Path, part: stages_parts.Part) -> Section | None:
    """Returns the section that teaches the part's idea; None if the part names none that exists."""
    if not part.lesson:
        return None
    anchor = "-".join(re.findall(r"[a-z0-9]+", part.lesson.lower()))
    return _find(stage, rf"##+ {re.escape(part.lesson)}$", anchor)


def notes_of(stage: pathlib.Path, part: stages_parts.Part) -> Section | None:
    """Returns the section "Part N", which describes the part's code; None if there is none."""
    return _find(stage, rf"### Part {part.number}\b", f"part-{part.number}")


def _find(stage: pathlib.Path, heading_pattern: str, anchor: str) -> Section | None:
    for page in stage / "README.md", stage / EXTRAS:
        text = page.read_text(encoding="utf-8") if page.is_file() else ""
        for number, line in enumerate(text.split("\n"), 1):
            if re.match(heading_pattern, line):
                return Section(page, number, anchor)
    return None
