"""Writes what the page needs of the hunts: python3 -m book.hunt.tables DIRECTORY WORK

  DIRECTORY/hunts.json        the hunts: their files, hints and cores
  DIRECTORY/hunt/words.json   the sentences of a verdict, and hunt.h
  WORK/CORE.cc                the one file in which a core differs from the course's
"""
import json
import pathlib
import runpy
import sys
from typing import Any

from learn.hunts import ladder, sentences
from learn.path.site import next_of

ROOT = pathlib.Path(__file__).resolve().parents[2]
_MUTANTS = runpy.run_path(str(ROOT / "tests/sim/mutants.py"))
# The others need a library besides hunt.h's, or another stage.
_FOR_PAGE = ["1", "2", "3", "4", "5", "6"]


def _shown(hunt: ladder.Hunt) -> dict[str, Any]:
    return {"id": hunt.exercise.id, "label": hunt.label, "title": hunt.title,
            "file": hunt.task.name, "start": hunt.start, "solution": hunt.solution,
            "hints": hunt.hints, "right": hunt.right, "settles": hunt.settles,
            "next": next_of(hunt.exercise.id),
            "subject": hunt.subject, "bugs": [{**vars(bug), "place": bug.place} for bug in hunt.bugs]}


def _write_cores(names: set[str], work: pathlib.Path) -> None:
    for mutant in _MUTANTS["mutants_of"](ROOT / "tests/sim/mutants.bzl", ladder.STAGE):
        if mutant["name"] in names:
            path = f"{ladder.STAGE}/raft/{mutant['file']}"
            text = _MUTANTS["mutate"](mutant, (ROOT / path).read_text(encoding="utf-8"))
            # A failed CHECK names its file, and the core's name would give the bug away.
            (work / f"{mutant['name']}.cc").write_text(f'#line 1 "{path}"\n{text}', encoding="utf-8")


def main(directory: str, work: str) -> None:
    out, hunts = pathlib.Path(directory), [ladder.get(one) for one in _FOR_PAGE]
    (out / "hunts.json").write_text(json.dumps([_shown(one) for one in hunts]), encoding="utf-8")
    (out / "hunt/words.json").write_text(json.dumps({
        "sentences": sentences.SENTENCES, "exhausted": sentences.EXHAUSTED,
        "header": (ladder.HERE / "hunt.h").read_text(encoding="utf-8")}), encoding="utf-8")
    _write_cores({core for one in hunts for core in [*one.right, *(bug.core for bug in one.bugs)]},
                 pathlib.Path(work))


if __name__ == "__main__":
    main(*sys.argv[1:])
