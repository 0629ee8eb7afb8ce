"""Checks that the manual's index, docs/README.md, lists each page.

Bazel says what a page is: a Markdown file that no package_files() names in `no_pages`. So run this
as //tools:index_test. It runs every time, because Bazel can't notice that git now tracks a file.
"""
import os
import pathlib
import subprocess
import sys

# The tools leave no __pycache__ in the tree.
sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from learn import markdown  # noqa: E402

TREE = pathlib.Path(__file__).resolve().parents[1]
DECLARED = pathlib.Path.cwd()  # Bazel has put a link to each page here.
INDEX = "docs/README.md"
# The index need not list itself, nor the README that leads to it.
ENTRANCES = {INDEX, "README.md"}


def tracked_pages() -> set[str]:
    """Leaves out a learner's own notes. In a copy without git's history, all pages count."""
    pages = {page.relative_to(DECLARED).as_posix() for page in DECLARED.rglob("*.md")}
    git = subprocess.run(["git", "ls-files", "-z", "*.md"], cwd=TREE, capture_output=True,
                         text=True, errors="replace", check=False)
    tracked = set(git.stdout.split("\0"))
    return pages & tracked if INDEX in tracked else pages


def listed_pages() -> set[str]:
    blocks = markdown.parse((TREE / INDEX).read_text(encoding="utf-8"))
    return {os.path.normpath(f"docs/{link}") for block in blocks for link in markdown.links(block)}


def main() -> None:
    pages = tracked_pages()
    if not ENTRANCES < pages:
        sys.exit("This test was given no pages. Run: bazel test //tools:index_test")
    if missing := sorted(pages - listed_pages() - ENTRANCES):
        sys.exit("\n".join([f"{INDEX} lacks these pages, and so does the web site's menu. "
                            "List each under the heading of its reader:", *missing]))


if __name__ == "__main__":
    main()
