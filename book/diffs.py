"""Builds the site's pages that compare two stages: python3 -m book.diffs DIRECTORY

6.html compares stage 6 with the stage before it, and 2-6.html stage 2 with stage 6. A site with
only text has only the first kind.
"""
import gzip
import itertools
import pathlib
import sys

from markupsafe import Markup

from book import pages
from learn.bzl_tables import ROOT

sys.path.append(str(ROOT / "tools"))
import stages  # noqa: E402
import stages_html  # noqa: E402

_STAGES = stages.find_stages()


def _url_of(chapter: pathlib.Path) -> str:
    return f"../{chapter.relative_to(ROOT).with_suffix('.html')}"


def _make(file: pathlib.Path, old: pathlib.Path, new: pathlib.Path, siblings: str) -> None:
    """Writes the comparison with gzip, and as `file` a small page that loads it."""
    fields = stages_html.fields(_STAGES, old, new, *stages.whole_diff(_STAGES, old, new),
                                siblings, _url_of)
    page = pages.render("comparison.html", has_preview=False, chapter=new.name,
                        number=_STAGES.index(new),
                        **{name: Markup(html) for name, html in fields.items()})
    packed = file.with_suffix(".bin")
    packed.write_bytes(gzip.compress(page.encode(errors="replace"), 6, mtime=0))
    pages.write(file, "packed.html", packed=packed.name)


def main(directory: str) -> None:
    out = pathlib.Path(directory, "diff").resolve()
    out.mkdir(exist_ok=True)
    is_whole_site = out.with_name("live").exists()
    siblings = "all" if is_whole_site else "steps"
    for number, stage in enumerate(_STAGES):
        _make(out / f"{number}.html", stages.stage_before(_STAGES, stage), stage, siblings)
    for old, new in itertools.combinations(range(len(_STAGES)), 2):
        if is_whole_site and new - old > 1:
            _make(out / f"{old}-{new}.html", _STAGES[old], _STAGES[new], siblings)


if __name__ == "__main__":
    main(*sys.argv[1:])
