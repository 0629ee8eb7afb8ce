"""Writes the JSON tables for the page of the hunts, in which a learner writes tests that find
hidden bugs. A core is a variant of the code under test.

  DIRECTORY/hunts.json        the hunts: their files, headers, hints and cores
  DIRECTORY/hunt/words.json   the sentences of a verdict
"""
import json
import pathlib
import re
from typing import Any, NamedTuple

from book.markup import text_html
from learn import markdown
from learn.hunts import ladder, sentences
from learn.path import site


class Kit(NamedTuple):
    """The support code for the hunts of one stage. Its paths are shell patterns."""
    header: str  # the header that a learner's tests include
    sources: str  # the files that implement the header
    core: str = "raft"  # the stage's folders with the code under test


# The sources behind text_cluster.h, which the hunts of stages 7 and 8 share.
_TEXT_CLUSTER = "learn/hunts/{calls,text_cluster}.cc tests/paper/{compactions,hand_driven}.cc"
KITS = {
    "stage4_cluster_client": Kit(
        "session_cluster.h", "learn/hunts/{calls,session_cluster}.cc common/netstrings.cc",
        "{raft,replica,store}"),
    "stage6_election": Kit(
        "hunt.h", "learn/hunts/{cluster,follower,nodes,observer}.cc tests/paper/hand_driven.cc"),
    "stage7_compaction": Kit("text_cluster.h", _TEXT_CLUSTER),
    "stage8_membership": Kit("text_cluster.h", _TEXT_CLUSTER + " tests/paper/changing_cluster.cc"
                             " common/netstrings.cc"),
}
# The hunts that run in a browser, in the course's order.
_HUNTS = [ladder.get(step.name) for step in site.path() if step.kind == "hunt" and step.in_browser]
# Recognizes code in a comment: text in backticks, a call, a name with an underscore, or kConstant.
_CODE = re.compile(r"`[^`]+`|(\b\w+\([^()]*\)|\b[\w.]+_\w+(?:\.\w+)*(?:\([^()]*\))?|\bk[A-Z]\w+)")


def _task_html(hunt: ladder.Hunt) -> str:
    """Renders the opening comment of the learner's file, without its title."""
    comment = re.sub("(?m)^// ?", "", hunt.start.partition("\n#")[0]).partition("\n\n")[2]
    marked = _CODE.sub(lambda code: f"`{code[1]}`" if code[1] else code[0], comment)
    return markdown.html_of_paragraphs(marked)


def _exported(hunt: ladder.Hunt) -> dict[str, Any]:
    """Returns a hunt's element of hunts.json.

    `start` is the file that a learner begins with, and `kit` the folder with its prebuilt objects.
    `right` maps each correct core besides the course's own to a phrase on how it differs. With
    `settles`, the tests must also pass if leaders announce each commit at once. `subject` is a
    verdict's word for the code under test, "core" or "store". A bug's `place` is where its rule is
    stated, such as "§5.2". The `task` and all `hints` are HTML."""
    header = ladder.HERE / KITS[hunt.stage].header
    return {"id": hunt.exercise.id, "label": hunt.label, "title": hunt.title,
            "file": hunt.task.name, "start": hunt.start, "solution": hunt.solution,
            "task": _task_html(hunt), "hints": [*map(text_html, hunt.hints)],
            "right": hunt.right, "settles": hunt.settles,
            "folder": hunt.exercise.stage, "kit": f"hunt/{hunt.stage}",
            "header": {"name": header.name, "text": header.read_text(encoding="utf-8")},
            "subject": hunt.subject,
            "bugs": [{**vars(bug), "place": bug.place, "hints": [*map(text_html, bug.hints)]}
                     for bug in hunt.bugs]}


def mutants(stage: str) -> list[str]:
    """Returns the names of the stage's cores that differ from the course's, faulty or correct."""
    return sorted({core for one in _HUNTS if one.stage == stage
                   for core in [*one.right, *(bug.core for bug in one.bugs)]})


def write(out: pathlib.Path) -> None:
    (out / "hunts.json").write_text(
        json.dumps([_exported(one) for one in _HUNTS]), encoding="utf-8")
    (out / "hunt/words.json").write_text(json.dumps({
        "sentences": sentences.SENTENCES, "exhausted": sentences.EXHAUSTED}), encoding="utf-8")
