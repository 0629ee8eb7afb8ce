"""Renders the site's HTML from Jinja templates: those in templates/, or any file of the course by
its path from the root. Sphinx renders the pages of text itself, with templates/layout.html.

Three pages also work without the site, where there may be no Jinja: the console, the levels and
the comparison of stages. They are plain HTML, with their tags in comments: <!--{% block x %}-->.
templates/site.html extends them.
"""
import os
import pathlib
import re
from typing import Any

import jinja2

from book import markup
from learn.bzl_tables import ROOT
from learn.path import site
from learn.path.steps import duration

NAME = "Raft, in nine stages"
SITE = os.environ.get("SITE", "")  # See make.sh.

_TAG_IN_COMMENT = re.compile(r"<!--(\{[%#].*?[%#]\})-->")


def _source_of(name: str) -> str:
    file = ROOT / name if "/" in name else ROOT / "book/templates" / name
    return _TAG_IN_COMMENT.sub(r"\1", file.read_text(encoding="utf-8"))


_JINJA = jinja2.Environment(
    loader=jinja2.FunctionLoader(_source_of), autoescape=True, undefined=jinja2.StrictUndefined,
    trim_blocks=True, lstrip_blocks=True)
_JINJA.globals.update(NAME=NAME, SITE=SITE, duration=duration, markup=markup, site=site)


def render(template: str, **values: Any) -> str:
    return _JINJA.get_template(template).render(**values)


def write(file: pathlib.Path, template: str, **values: Any) -> None:
    """Writes a page. The first page of a folder, which people share, gets a link preview."""
    page = render(template, has_preview=file.name == "index.html", **values)
    file.write_text(page + "\n", encoding="utf-8")
