#!/usr/bin/env python3
"""Keeps links to source lines up to date.

  line_links.py          prints what is wrong; status 1 if anything is
  line_links.py --write  corrects the numbers of the lines

A link names a part of its line behind the address, as Markdown's title. A
reader sees it when the pointer rests on the link, and this program finds the
line by it:

    [one vote a term](../stage6_election/raft/raft_election.cc#L107 "RequestVote 2:")

The text must stand in one line of the file only. Where a line has moved, run
this with --write. Where the text has changed, correct the page by hand, and
look whether what it says is still true.

All pages of the tree are read: README.md, docs/*.md, and the chapters with
their extras.
"""
import argparse
import pathlib
import re
import sys
from collections.abc import Iterator

ROOT = pathlib.Path(__file__).resolve().parent.parent

LINK = re.compile(r'\]\((?P<file>[\w./-]+)#L(?P<line>\d+) "(?P<text>[^"]+)"\)')


def pages() -> Iterator[pathlib.Path]:
    for pattern in ("*.md", "docs/*.md", "stage*/*.md", "operations/**/*.md"):
        yield from sorted(ROOT.glob(pattern))


class Page:
    """One page, with the numbers of its links as they should be."""

    def __init__(self, path: pathlib.Path) -> None:
        self.path = path
        self.text = path.read_text(encoding="utf-8")
        self.complaints: list[str] = []
        self.corrected = LINK.sub(self._correct, self.text)

    def _correct(self, link: re.Match[str]) -> str:
        target = self.path.parent / link["file"]
        if not target.is_file():
            self._complain(link, "there is no such file")
            return link[0]
        lines = target.read_text(encoding="utf-8").split("\n")
        found = [n for n, line in enumerate(lines, 1) if link["text"] in line]
        if len(found) != 1:
            self._complain(link, f"{len(found)} lines have this text, not one")
            return link[0]
        return f']({link["file"]}#L{found[0]} "{link["text"]}")'

    def _complain(self, link: re.Match[str], why: str) -> None:
        line = self.text.count("\n", 0, link.start()) + 1
        self.complaints.append(
            f'{self.path}:{line}: {link["file"]} "{link["text"]}": {why}')


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(
        description="Keeps links to source lines up to date.")
    parser.add_argument("--write", action="store_true",
                        help="correct the line numbers")
    options = parser.parse_args(arguments)

    failed = False
    for page in map(Page, pages()):
        for complaint in page.complaints:
            print(complaint, file=sys.stderr)
        failed = failed or bool(page.complaints)
        if page.corrected == page.text:
            continue
        if options.write:
            page.path.write_text(page.corrected, encoding="utf-8")
            continue
        failed = True
        print(f"{page.path}: lines have moved; run "
              "python3 tools/line_links.py --write", file=sys.stderr)
    return int(failed)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
