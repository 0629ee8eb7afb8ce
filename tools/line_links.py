#!/usr/bin/env python3
"""Keeps links to source lines up to date.

  line_links.py          prints broken or outdated links; status 1 if there are any
  line_links.py --write  corrects the line numbers

Each such link quotes a part of its target line as its Markdown title, which a
browser shows as a tooltip. This program finds the line by that text:

    [one vote a term](../stage6_election/raft/raft_election.cc#L107 "RequestVote 2:")

The text must occur in exactly one line of the file. If the line has moved, run
this with --write. If the text has changed, correct the page by hand, and check
that the page is still true.

A terminal shows no target. So a link's own text may end with the line's number, as
[raft_election.cc:107], which is corrected as well.

It reads the Markdown files at the top level, and in docs/, stage*/ and operations/.
"""
import argparse
import pathlib
import re
import sys

# The tools leave no __pycache__ in the tree.
sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from learn.bzl_tables import ROOT, STAGES, course_glob  # noqa: E402

LINK = re.compile(r'(?P<shown>:\d+)?\]\((?P<file>[\w./-]+)#L(?P<line>\d+) "(?P<text>[^"]+)"\)')


def pages() -> list[pathlib.Path]:
    folders = ["docs", *STAGES, "operations"]
    return course_glob(ROOT, "*.md", *(f"{folder}/*.md" for folder in folders))


class Page:
    """A Markdown file: its `text`, the text with `corrected` line numbers, and its errors."""

    def __init__(self, path: pathlib.Path) -> None:
        self.path = path
        self.text = path.read_text(encoding="utf-8")
        self.errors: list[str] = []
        self.corrected = LINK.sub(self._correct, self.text)

    def _correct(self, link: re.Match[str]) -> str:
        target = self.path.parent / link["file"]
        if not target.is_file():
            self._add_error(link, "there is no such file")
            return link[0]
        lines = target.read_text(encoding="utf-8").split("\n")
        found = [n for n, line in enumerate(lines, 1) if link["text"] in line]
        if len(found) != 1:
            self._add_error(link, f"{len(found)} lines have this text, not one: quote the new line "
                                  "in the link's title, and check that the page is still true")
            return link[0]
        shown = f":{found[0]}" if link["shown"] else ""
        return f'{shown}]({link["file"]}#L{found[0]} "{link["text"]}")'

    def _add_error(self, link: re.Match[str], why: str) -> None:
        line = self.text.count("\n", 0, link.start()) + 1
        self.errors.append(
            f'{self.path}:{line}: {link["file"]} "{link["text"]}": {why}')


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(
        description="Keeps links to source lines up to date.")
    parser.add_argument("--write", action="store_true",
                        help="correct the line numbers")
    options = parser.parse_args(arguments)

    failed = False
    for page in map(Page, pages()):
        for error in page.errors:
            print(error, file=sys.stderr)
        failed = failed or bool(page.errors)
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
