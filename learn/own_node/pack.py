#!/usr/bin/env python3
"""Packs the examiner into one file that needs only Python 3.8: pack.py FILE [ADDRESS]

The examiner's reports quote pages of docs/, so those are packed with it.

The links in its reports then lead to ADDRESS. That is either the course's web site, or its code on
GitHub, in which case it ends with /blob/REVISION."""
import pathlib
import re
import sys
import zipfile

# The tools leave no __pycache__ in the tree.
sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2]))
from learn.bzl_tables import ROOT, course_glob  # noqa: E402

SOURCES = ["__init__.py", "junit.py", "processes.py", "utf8.py", "own_node/__init__.py",
           "own_node/exam.py", "own_node/program.py", "own_node/starter.py", "own_node/verdict.py",
           "own_node/raft/*.py", "own_node/wire/*.py", "own_node/starters/vote.*"]  # in learn/
MAIN = """import runpy
runpy.run_module("learn.own_node.exam", run_name="__main__")
"""


def pack(file: str, site: str = "") -> None:
    paper = (ROOT / "docs/paper.md").read_text(encoding="utf-8")
    network = (ROOT / "docs/own_network.md").read_text(encoding="utf-8")
    if site:
        is_github = "/blob/" in site
        # Links to code, such as ](../stage6_election/x.cc#L12), become absolute.
        line_anchor = "#L" if is_github else ".html#L-"
        paper = re.sub(r"\]\(\.\./(\S+?)#L(\d+)", rf"]({site}/\1{line_anchor}\2", paper)
        # So do links to pages, such as ](detour_stream.md).
        suffix = "md" if is_github else "html"
        network = re.sub(r"\]\(([\w./]+)\.md\)", rf"]({site}/docs/\1.{suffix})", network)
        network = network.replace("/docs/../", "/")
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as packed:
        packed.writestr("__main__.py", MAIN)
        packed.writestr("docs/paper.md", paper)
        packed.writestr("docs/own_network.md", network)
        packed.write(ROOT / "docs/own_node.md", "docs/own_node.md")
        for pattern in SOURCES:
            for source in course_glob(ROOT / "learn", pattern):
                packed.write(source, source.relative_to(ROOT).as_posix())


if __name__ == "__main__":
    pack(*sys.argv[1:])
