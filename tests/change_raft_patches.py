#!/usr/bin/env python3
"""Prints each hunk in docs/change_raft/ that no longer applies; status 1 if there are any.

It changes no file, and builds nothing. change_raft_test.py checks what the patches do.
"""
import os
import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator

# The tools leave no __pycache__ in the tree.
sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from learn.bzl_tables import ROOT, course_glob  # noqa: E402


def git_apply_check(patch: pathlib.Path, *options: str) -> subprocess.CompletedProcess[str]:
    # If git found a repository above ROOT, it would skip all of the patch's paths.
    environment = {**os.environ, "GIT_CEILING_DIRECTORIES": str(ROOT.parent), "LC_ALL": "C"}
    return subprocess.run(["git", "apply", "--check", *options, str(patch)], cwd=ROOT,
                          env=environment, capture_output=True, encoding="utf-8", check=False)


def complaints_about(patch: pathlib.Path) -> Iterator[str]:
    checked = git_apply_check(patch)
    if checked.returncode == 0:
        return
    name = patch.relative_to(ROOT)
    text = patch.read_text("utf-8")
    # With --reject, git goes on after the first hunk of a file that fails.
    hunks = re.findall(r"^error: patch failed: (.+):(\d+)$",
                       git_apply_check(patch, "--reject").stderr, re.MULTILINE)
    for file, start in hunks:
        offset = text.index(f"@@ -{start}", text.index(f"--- a/{file}\n"))
        line = text.count("\n", 0, offset) + 1
        yield f"{name}:{line}: this hunk no longer applies to {file}"
    if not hunks:
        yield f"{name}:1: {checked.stderr.strip()}"


def main() -> int:
    patches = course_glob(ROOT, "docs/change_raft/*.patch")
    if not patches:
        sys.exit("docs/change_raft/ has no patches")
    complaints = [text for patch in patches for text in complaints_about(patch)]
    for complaint in complaints:
        print(complaint)
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
