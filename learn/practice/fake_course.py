"""A fixture for the tests of ./practice: a tiny course with one stage and three exercises."""
import pathlib

from learn.practice.course import BLANK, Course

HEADER = """\
#pragma once
namespace raft {
class Node {
 public:
  // Adds one to `a`.
  int first(int a);

  // raft.cc: what follows.
  int second();
  int third(int a) const;
};
}  // namespace raft
"""
SOURCE = """\
#include "node.h"

namespace raft {
namespace {

int helper() { return 1; }

}  // namespace

int Node::first(int a) {
  // The rule.
  return a + helper();
}

// Always two.
int Node::second() {
  return 2;
}

int Node::third(int a) const {
  return a;
}

}  // namespace raft
"""
# Like exercises.bzl.
TABLE = """\
WHOLE_FILES = {"0.all": "node.cc"}
"""
# Each exercise has its task, its starting code, and the list of its tests.
EXERCISES = {
    "0.1/task.md": "---\nfile: node.cc\npaper: Fig. 2\n---\n# One\nAdd one.\n- Use `a`.\n"
                   "## Hint\nWhat comes first?\n",
    "0.1/start.cc": f"int Node::first(int a) {{\n{BLANK}}}\n",
    "0.1/tests.md": "## a_test.b\nB.\n",
    "0.2/task.md": "---\nfile: node.cc\n---\n# Two\n",
    "0.2/start.cc": "int Node::second() {\n  return 0;\n}\n",
    "0.2/tests.md": "## a_test.c\nC.\n",
    "0.3/task.md": "---\nfile: node.cc\n---\n# Three\n",
    "0.3/start.cc": f"int Node::third(int a) const {{\n{BLANK}}}\n",
    "0.3/tests.md": "## a_test.d\nD.\n",
}


def make(root: pathlib.Path) -> Course:
    """Writes the course's files below `root`, and loads the course."""
    stage = root / "stage0_small"
    (stage / "raft").mkdir(parents=True)
    (stage / "BUILD").write_text("")
    (stage / "raft" / "node.h").write_text(HEADER)
    (stage / "raft" / "node.cc").write_text(SOURCE)
    (root / "tools").mkdir()
    (root / "tools/stages.bzl").write_text(f'STAGES = ["{stage.name}"]')
    for name, text in EXERCISES.items():
        file = root / "exercises" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
    table = root / "exercises.bzl"
    table.write_text(TABLE)
    return Course(root, table)
