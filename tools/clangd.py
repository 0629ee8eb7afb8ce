#!/usr/bin/env python3
"""Generates .clangd, which tells an editor the compiler's flags for each source.

  clangd.py          fails if the file is out of date
  clangd.py --write  writes it

Several stages compile the shared tests. The editor reads each one as the last of them does.
"""
import json
import pathlib
import sys

# The tools leave no __pycache__ in the tree.
sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from learn.bzl_tables import ROOT, STAGES, defines_of, what_has  # noqa: E402
from suites import suites_of  # noqa: E402

# Files other than suites that don't compile with the last stage, by the last stage that has them.
HELPERS = {
    "stage2_naive_repl": ["learn/playground/naive_cluster.cc"],
    "stage4_cluster_client": ["tests/parts/transport_nodes.h"],
    "stage5_rpc": ["tests/paper/nodes_fixed.h"],
    "stage6_election": ["learn/(ask|hunts|own_node)/.*"],
    "stage7_compaction": ["tests/paper/members_fixed.h"],
}

HEADER = """\
# Generated: do not edit. To update it, run python3 tools/clangd.py --write
# clangd takes a path as relative to the source's folder, so each one is given for each depth.
# A stage's raft.pb.h is in bazel-bin after the stage's first build.
# .bazelrc says why clang reads Poco/Format.h first.
CompileFlags:
  Compiler: g++
  Add: {flags}
"""
FRAGMENT = """\
---
If:
  PathMatch: {included}
{excluded}CompileFlags:
  Add: {flags}
"""


def searched(flag: str, folder: str) -> list[str]:
    """Returns the flags that find `folder`, a path from the root, from a source at any depth."""
    return [flag + "../" * depth + folder for depth in (1, 2, 3)]


def flags_of(stage: str) -> list[str]:
    flags = searched("-iquote", stage)
    if what_has(stage)["rpcs"]:
        flags += searched("-isystem", f"bazel-bin/{stage}")
    return flags + ["-D" + define for define in defines_of(stage)]


def text() -> str:
    *earlier, last = STAGES
    last_stage_of = {suite.path: stage for stage in STAGES
                     for suite in suites_of(ROOT, stage)}
    result = HEADER.format(flags=json.dumps(
        ["-std=c++23", "--include=Poco/Format.h", *searched("-iquote", "")]))
    taken: list[str] = []
    for stage in earlier:
        shared = [path for path, one in last_stage_of.items() if one == stage]
        shared += HELPERS.get(stage, [])
        taken += shared
        result += FRAGMENT.format(included=json.dumps([f"{stage}/.*", *shared]),
                                  excluded="", flags=json.dumps(flags_of(stage)))
    rest = [f"{last}/.*", "(common/observer|tests|learn)/.*"]
    return result + FRAGMENT.format(included=json.dumps(rest), flags=json.dumps(flags_of(last)),
                                    excluded=f"  PathExclude: {json.dumps(taken)}\n")


if __name__ == "__main__":
    if sys.argv[1:] == ["--write"]:
        (ROOT / ".clangd").write_text(text(), encoding="utf-8")
    elif (ROOT / ".clangd").read_text(encoding="utf-8") != text():
        sys.exit(".clangd is out of date: run python3 tools/clangd.py --write")
