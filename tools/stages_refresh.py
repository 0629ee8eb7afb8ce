"""`stages.py refresh`, with which each cascade ends: brings the course in step with changed code.

It formats the changed sources, rewrites the generated text, and lists the stale quotations
with their remedies. It builds nothing.
"""
import concurrent.futures
import functools
import pathlib
import shutil
import subprocess
import sys

from learn.bzl_tables import copies_of_stages, is_course_file
from stages_git import Git

FORMATTER = "clang-format-14"  # the version of format_test.sh

# Arguments of Python. The writers run one after the other, because two of them edit the chapters.
WRITERS = ("tools/tests_page.py --write", "tools/line_links.py --write", "tools/clangd.py --write")

# Each check, and the remedy that is printed below its findings.
CHECKS = {
    "tools/stages.py check":
        "Each complaint says what to do. A stage's lesson.parts divides its diff into parts,\n"
        "and tools/stages_parts.py describes the syntax.",
    "tests/sim/mutants/mutants.py find":
        "A mutant is a deliberate bug. Make its - lines match the new code, and keep its bug\n"
        "in the + lines.",
    "-m learn.practice.quotations":
        "In an exercise's .diff file, make the - lines match the new code, and keep its idea\n"
        "in the + lines. In start.cc, use the new names and signatures. In any other file,\n"
        "quote the new code.",
    "tests/chapters.py --text":
        "Quote the new code. Also update the text that describes it, which no tool checks.",
    "tests/change_raft_patches.py": "Correct each hunk, so that it applies again.",
}


def changed_sources(git: Git, paths: list[str], since: str) -> list[str]:
    """Returns the course's C++ files in `paths` that are new, changed or deleted since the revision
    `since`, except for those that are marked --skip-worktree."""
    where = [*paths, *(f":!{copy}" for copy in copies_of_stages(git.root))]
    files = {*git.listed("diff", "--name-only", "--no-renames", since, "--", *where),
             *git.listed("ls-files", "--others", "--exclude-standard", "--", *where)}
    files -= git.skipped(*where)
    return sorted(file for file in files if file.endswith((".h", ".cc")) and is_course_file(file))


@functools.cache  # A cascade formats each stage, but says this only once.
def _has_formatter() -> bool:
    if shutil.which(FORMATTER):
        return True
    print(f"The sources are not formatted, because {FORMATTER} is not installed.")
    return False


def format_sources(root: pathlib.Path, paths: list[str]) -> bool:
    """Formats those of the C++ files that exist. Returns False if the formatter fails."""
    existing = [path for path in paths if (root / path).is_file()]
    if not existing or not _has_formatter():
        return True
    return subprocess.call([FORMATTER, "--style=file", "-i", *existing], cwd=root) == 0


def report_of(root: pathlib.Path, arguments: str) -> str:
    """Runs Python. Returns "" if it succeeds, or else the command and its output."""
    done = subprocess.run([sys.executable, "-B", *arguments.split()], cwd=root, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          encoding="utf-8", errors="replace")
    return f"\n$ python3 {arguments}\n{done.stdout}" if done.returncode else ""


def run(root: pathlib.Path, changed: list[str]) -> bool:
    """Runs every step, also after one has failed, and prints what they find. `changed` has the
    paths of the changed C++ files. Returns whether all steps have succeeded."""
    is_formatted = format_sources(root, changed)
    reports = [report_of(root, writer) for writer in WRITERS]
    with concurrent.futures.ThreadPoolExecutor() as pool:
        findings = pool.map(functools.partial(report_of, root), CHECKS)
    reports += [f"{found}\n{remedy}\n" for found, remedy in zip(findings, CHECKS.values()) if found]
    print("".join(reports), end="")
    return is_formatted and not any(reports)
