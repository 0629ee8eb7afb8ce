"""Builds the site's pages that compare two stages: python3 -m book.diffs DIRECTORY

6.html compares stage 6 with the stage before it, and 2-6.html stage 2 with stage 6. A site with
only text has only the first kind.
"""
import gzip
import itertools
import pathlib
import re
import sys

from learn.path import site
from learn.web import look
from learn.bzl_tables import ROOT
from learn.web.builder import run

# Earlier releases had pages with these names. They redirect to the diffs of stages 1 to 8.
_REDIRECTS = ("chapter-1b", "two-frozen", "chapter-3d", "chapter-4c", "chapter-5b", "chapter-6d",
             "chapter-7e", "two-pre-votes")


def _make(out: pathlib.Path, stages: list[int], siblings: str) -> None:
    """Writes the page that loads the gzipped output of `tools/stages.py diff` for these `stages`.
    tools/stages_html.py explains `siblings`."""
    page = out / f"{'-'.join(map(str, stages))}.html"
    run("python3", "tools/stages.py", "diff", *stages, "--all", "--no-open", "--html", page)
    chapter = f"../{site.COURSE.stages[stages[-1]]}/README.html"
    header = f'<body><header><a class="button" href="{chapter}">Chapter {stages[-1]}</a></header>'
    text = page.read_text(encoding="utf-8").replace("<body>", header, 1)
    text = text.replace('data-siblings="none"', f'data-siblings="{siblings}"', 1)
    # The explanations are pages of the site here, and not Markdown files.
    text = re.sub(rf'href="{re.escape(ROOT.as_uri())}(\S+)\.md#', r'href="..\1.html#', text)
    page.write_text(text, encoding="utf-8")
    look.dress(page)  # adds the course's name and icon
    page.with_suffix(".bin").write_bytes(gzip.compress(page.read_bytes(), 6, mtime=0))
    # The page itself becomes a small loader, in which PACKED stands for the gzipped file's name.
    page.write_bytes((ROOT / "book/packed.html").read_bytes()
                     .replace(b"PACKED", f"{page.stem}.bin".encode()))


def main(directory: str) -> None:
    out = pathlib.Path(directory, "diff").resolve()
    out.mkdir(exist_ok=True)
    numbers, is_whole_site = range(len(site.COURSE.stages)), out.with_name("live").exists()
    pages = [[number] for number in numbers]
    if is_whole_site:
        pages += [[old, new] for old, new in itertools.combinations(numbers, 2) if new - old > 1]
    for stages in pages:
        _make(out, stages, "all" if is_whole_site else "steps")
    for number, name in enumerate(_REDIRECTS, 1):
        (out / f"{name}.html").write_text(
            f'<meta http-equiv="refresh" content="0; url={number}.html">\n', encoding="utf-8")


if __name__ == "__main__":
    main(*sys.argv[1:])
