"""Writes the index for the site's search, search.js. The index has each section of each page, so
that a result leads to a section. It also knows which section explains a term of the glossary,
and treats a page's name on the path, such as "Chapter 6", like such a term."""
import json
import pathlib
import re
from typing import Any
from urllib.parse import urljoin

from docutils import nodes  # type: ignore[import]

from learn.path import site, table

_GLOSSARY = "docs/glossary"
# The index is a script, and not JSON, so that the search also works in a site opened from files.


class Index:
    def __init__(self) -> None:
        self._sections: list[dict[str, Any]] = []
        self._terms: dict[str, str] = {}  # the URL of each term's explanation
        # By a section's URL: where the paper has each term that this section explains.
        self._places_of_terms: dict[str, list[str]] = {}
        self._pages_on_path = {step.page for step in site.path()}

    def add(self, name: str, doctree: nodes.document) -> None:
        """Adds a page. `name` is its path without ".md"."""
        title = next(doctree.findall(nodes.title)).astext()
        for section in doctree.findall(nodes.section):
            self._sections.append({
                "href": f"{name}.html#{section['ids'][0]}", "page": title,
                "heading": section[0].astext(), "text": _own_text(section),
                "isOnPath": f"{name}.md" in self._pages_on_path})
        for page in table.PAGES.values():
            if page.file == f"{name}.md":
                top = next(doctree.findall(nodes.section))
                self._terms[page.label] = f"{name}.html#{top['ids'][0]}"
        if name == _GLOSSARY:
            self._add_terms(doctree)

    def write(self, site_root: pathlib.Path) -> None:
        for section in self._sections:
            if places := self._places_of_terms.get(section["href"]):
                section["placesOfTerms"] = places
        index = json.dumps({"sections": self._sections, "terms": self._terms}, ensure_ascii=False)
        (site_root / "_static/sections.js").write_text(f"const INDEX = {index};\n", "utf-8")

    def _add_terms(self, glossary: nodes.document) -> None:
        """A row's first cell is a term, which may have an abbreviation in parentheses. Its last
        cell links to the explanation, and the one before it cites the paper."""
        for row in glossary.findall(nodes.row):
            link = next(row[-1].findall(nodes.reference), None)
            if link and "refuri" in link:
                url = urljoin(_GLOSSARY, link["refuri"])
                self._places_of_terms.setdefault(url, []).append(row[-2].astext())
                for term in re.findall(r"[^()]+", row[0].astext()):
                    self._terms[term.strip()] = url


def _own_text(section: nodes.section) -> str:
    """Returns the section's text without its heading, its subsections and its raw HTML."""
    own = [child for child in section[1:] if not isinstance(child, nodes.section)]
    blocks = [node for child in own for node in child.findall()
              if isinstance(node, (nodes.paragraph, nodes.literal_block))]
    texts = ["".join(text.astext() for text in block.findall(nodes.Text)
                     if not isinstance(text.parent, nodes.raw)) for block in blocks]
    return " ".join(" ".join(texts).split())
