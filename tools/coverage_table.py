"""Reads the JSON of `llvm-cov export` from stdin, and prints each folder's coverage.

    coverage_table.py [--core-floor | --all-floors]

A floor is a minimum coverage. With an option, the exit status is 1 if coverage is below the floor
of the core (a stage's raft/ folder), or below any of the floors.

A branch is one outcome of one condition: `a && b` has four. These don't count: the failure of a
CHECK, which a correct program can't reach; `if constexpr` and `while (true)`, which the compiler
decides; and the missing default of a switch. All instances of a template count as one.
"""
import collections
import json
import linecache
import os
import re
import sys
from typing import Any

# The floors, in percent. The first applies to each stage, and the others to the last stage: two to
# its total, and one to each of its folders.
CORE_BRANCHES_MIN = 100
LINES_MIN = 98
BRANCHES_MIN = 93
FOLDER_BRANCHES_MIN = 85

_ALL = "all"
_NO_BRANCH = re.compile(r"\b(if constexpr \(|while \(true\)|switch \()")
Sums = collections.Counter[str]  # keys: lines, lines_hit, branches, branches_hit


def sums_of(file: dict[str, Any]) -> Sums:
    """Counts the lines and branches of one file of the export, and how many of them ran."""
    taken: dict[tuple[int, ...], bool] = collections.defaultdict(bool)
    for branch in file["branches"]:
        line, column, end_line, end_column, true_count, false_count = branch[:6]
        if _NO_BRANCH.search(linecache.getline(file["filename"], line)):
            continue
        for outcome, count in (True, true_count), (False, false_count):
            taken[line, column, end_line, end_column, outcome] |= count > 0
    lines = file["summary"]["lines"]
    return Sums(lines=lines["count"], lines_hit=lines["covered"],
                branches=len(taken), branches_hit=sum(taken.values()))


def by_folder(files: list[dict[str, Any]]) -> dict[str, Sums]:
    folders: dict[str, Sums] = collections.defaultdict(Sums)
    for file in files:
        folders[os.path.dirname(file["filename"])] += sums_of(file)
    return {**dict(sorted(folders.items())), _ALL: sum(folders.values(), Sums())}


def percent(sums: Sums, metric: str) -> float:
    """Returns the coverage of "lines" or "branches", rounded down so that 100 means all."""
    return 1000 * sums[metric + "_hit"] // sums[metric] / 10 if sums[metric] else 100


def shortfalls(folders: dict[str, Sums], options: list[str]) -> list[str]:
    """Returns a message for each floor that the options select and the coverage misses."""
    floors = {}
    if "--all-floors" in options:
        floors = {(folder, "branches"): FOLDER_BRANCHES_MIN for folder in folders}
        floors |= {(_ALL, "lines"): LINES_MIN, (_ALL, "branches"): BRANCHES_MIN}
    if options:
        if not any(folder.endswith("/raft") for folder in folders):
            return ["the report has no folder raft/, so the core's floor can't be checked"]
        floors |= {(folder, "branches"): CORE_BRANCHES_MIN for folder in folders
                   if folder.endswith("/raft")}
    messages = []
    for (folder, metric), floor in floors.items():
        covered = percent(folders[folder], metric)
        if covered < floor:
            messages.append(f"{folder}: {covered} % of {metric} is below the floor of {floor} %")
    return messages


def main(options: list[str]) -> int:
    folders = by_folder(json.load(sys.stdin)["data"][0]["files"])
    width = max(len(folder) for folder in folders)
    print(f"{'':{width}}{'lines':>24}{'branches':>24}")
    for folder, sums in folders.items():
        print(f"{folder:{width}}" + "".join(
            f"{sums[metric + '_hit']:>7} of {sums[metric]:<5} {percent(sums, metric):>5.1f} %"
            for metric in ("lines", "branches")))
    too_low = shortfalls(folders, options)
    for line in too_low:
        print(line)
    return 1 if too_low else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
