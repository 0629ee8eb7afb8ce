"""Turns the name of the examiner into a link to its file, on the two pages that explain it."""
from typing import Any

from docutils import nodes  # type: ignore[import]

_FILE = "raft-exam.pyz"  # make.sh puts it into the site's root.
_PAGES = ("docs/own_node", "docs/own_network")


class Download(nodes.Inline, nodes.TextElement):
    """A link to _FILE."""


def _link_mentions(app: Any, doctree: nodes.document, name: str) -> None:
    if name not in _PAGES:
        return
    for code in list(doctree.findall(nodes.literal)):
        before, found, after = code.astext().partition(_FILE)
        if found and before in ("", "python3 "):
            code[:] = [nodes.Text(before), Download(text=_FILE), nodes.Text(after)]


def setup(app: Any) -> None:
    app.add_node(Download, html=(lambda writer, _: writer.body.append(f'<a href="../{_FILE}">'),
                                 lambda writer, _: writer.body.append("</a>")))
    app.connect("doctree-resolved", _link_mentions)
