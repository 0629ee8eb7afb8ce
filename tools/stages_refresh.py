"""`stages.py refresh`, with which each cascade ends: brings the course in step with changed code.

It formats the changed sources, rewrites the generated text, and lists the stale quotations. It
builds nothing.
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
CHECKS = ("tools/stages.py check", "tests/sim/mutants/mutants.py find",
          "-m learn.practice.quotations", "tests/chapters.py --text",
          "tests/change_raft_patches.py")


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
        reports += pool.map(functools.partial(report_of, root), CHECKS)
    print("".join(reports), end="")
    return is_formatted and not any(reports)
