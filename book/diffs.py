"""Builds the site's diff pages: python3 -m book.diffs DIRECTORY

Each stage gets one page with its whole diff from the stage before it.
"""
import gzip
import pathlib
import sys

from learn.path import site
from learn.web import look
from learn.web.builder import ROOT, run

_STYLE = "<style>body > header { margin: -1rem -1rem 1rem; }</style>"
# Earlier releases had pages with these names. They redirect to the diffs of stages 1 to 8.
_REDIRECTS = ("chapter-1b", "two-frozen", "chapter-3d", "chapter-4c", "chapter-5b", "chapter-6d",
             "chapter-7e", "two-pre-votes")


def _make(page: pathlib.Path, arguments: list[str], back: str) -> None:
    """Writes `page`, which loads the gzipped output of `tools/stages.py diff` with these
    `arguments`. `back` is the target of its Back button."""
    run("python3", "tools/stages.py", "diff", *arguments, "--no-open", "--html", page)
    header = f'<body>{_STYLE}<header><a class="button" href="../{back}">Back</a></header>'
    page.write_bytes(page.read_bytes().replace(b"<body>", header.encode(), 1))
    look.dress(page)  # adds the course's name, icon and style sheet
    page.with_suffix(".bin").write_bytes(gzip.compress(page.read_bytes(), mtime=0))
    # The page itself becomes a small loader, in which PACKED stands for the gzipped file's name.
    page.write_bytes((ROOT / "book/packed.html").read_bytes()
                     .replace(b"PACKED", f"{page.stem}.bin".encode()))


def main(directory: str) -> None:
    out = pathlib.Path(directory, "diff").resolve()
    out.mkdir(exist_ok=True)
    for stage in site.COURSE.stages:
        digit = stage[len("stage")]  # "6" of "stage6_election"
        _make(out / f"{digit}.html", [stage, "--all"], f"{stage}/README.html")
    for number, name in enumerate(_REDIRECTS, 1):
        (out / f"{name}.html").write_text(
            f'<meta http-equiv="refresh" content="0; url={number}.html">\n', encoding="utf-8")


if __name__ == "__main__":
    main(*sys.argv[1:])
