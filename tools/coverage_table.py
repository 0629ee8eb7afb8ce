"""Reads what `llvm-cov export` writes, and prints a line for each folder.

    coverage_table.py [--core-floor | --all-floors]

With an option, the exit status is 1 if coverage is below that floor.

A branch is one outcome of one condition: `a && b` has four. The failure of a CHECK,
which a right program can't reach, is none. Nor are `if constexpr` and `while (true)`, which
the compiler decides, or the missing default of a switch. All instances of a template count as one.
"""
import collections
import json
import linecache
import os
import re
import sys
from typing import Any

# In percent. The core's holds in each stage, the others in the last one.
CORE_BRANCHES_MIN = 100
LINES_MIN = 98
BRANCHES_MIN = 93
FOLDER_BRANCHES_MIN = 85

_ALL = "all"
_NO_BRANCH = re.compile(r"\b(if constexpr \(|while \(true\)|switch \()")
Sums = collections.Counter[str]


def sums_of(file: dict[str, Any]) -> Sums:
    taken: dict[tuple[int, ...], bool] = collections.defaultdict(bool)
    for branch in file["branches"]:
        if _NO_BRANCH.search(linecache.getline(file["filename"], branch[0])):
            continue
        for outcome in (4, 5):  # how often true, how often false
            taken[(*branch[:4], outcome)] |= branch[outcome] > 0
    lines = file["summary"]["lines"]
    return Sums(lines=lines["count"], lines_hit=lines["covered"],
                branches=len(taken), branches_hit=sum(taken.values()))


def by_folder(files: list[dict[str, Any]]) -> dict[str, Sums]:
    folders: dict[str, Sums] = collections.defaultdict(Sums)
    for file in files:
        folders[os.path.dirname(file["filename"])] += sums_of(file)
    return {**dict(sorted(folders.items())), _ALL: sum(folders.values(), Sums())}


def percent(sums: Sums, what: str) -> float:
    """Rounded down, so that 100 means all."""
    return 1000 * sums[what + "_hit"] // sums[what] / 10 if sums[what] else 100


def shortfalls(folders: dict[str, Sums], options: list[str]) -> list[str]:
    floors = {}
    if "--all-floors" in options:
        floors = {(folder, "branches"): FOLDER_BRANCHES_MIN for folder in folders}
        floors |= {(_ALL, "lines"): LINES_MIN, (_ALL, "branches"): BRANCHES_MIN}
    if options:
        if not any(folder.endswith("/raft") for folder in folders):
            return ["the report has no folder raft/, so the core's floor can't be checked"]
        floors |= {(folder, "branches"): CORE_BRANCHES_MIN for folder in folders
                   if folder.endswith("/raft")}
    return [f"{folder}: {percent(folders[folder], what)} % of {what} is below the floor of {floor} %"
            for (folder, what), floor in floors.items() if percent(folders[folder], what) < floor]


def main(options: list[str]) -> int:
    folders = by_folder(json.load(sys.stdin)["data"][0]["files"])
    print(f"{'':30}{'lines':>24}{'branches':>24}")
    for folder, sums in folders.items():
        print(f"{folder:30}" + "".join(
            f"{sums[what + '_hit']:>7} of {sums[what]:<5} {percent(sums, what):>5.1f} %"
            for what in ("lines", "branches")))
    too_low = shortfalls(folders, options)
    for line in too_low:
        print(line)
    return 1 if too_low else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
