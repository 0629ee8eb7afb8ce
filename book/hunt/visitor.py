"""Drives the hunts' page in a real browser, for page_test.py and agreement_test.py."""
import json
import pathlib
from collections.abc import Callable
from typing import Any

import headless

_SECONDS = 300  # The browser first compiles clang's WebAssembly, which is slow on a busy machine.

# JavaScript that returns the verdict in the terminal's format: without hints, and the total last.
_VERDICT = """[...document.querySelectorAll(".part"), ...document.querySelectorAll("#verdict h2")].map(
  (part) => part.matches("h2") ? part.textContent : [...part.querySelectorAll("p:not(.hint), pre")]
    .map((block) => block.textContent).join("")).join("\\n\\n")"""


class Visitor:
    """A learner's browser. `site` is the built site's directory; a hunt's label is its name."""

    def __init__(self, site: pathlib.Path, add_cleanup: Callable[..., None]) -> None:
        self.hunts = {one["label"]: one for one in json.loads((site / "write/hunts.json").read_bytes())}
        self.browser = headless.Browser()
        add_cleanup(self.browser.close)
        self.address = headless.serve(site) + "write/"
        self.folder = pathlib.Path(self.browser.profile.name)  # Downloads arrive here.

    def visit(self, label: str) -> None:
        self.browser.driver.get(f"{self.address}hunt.html?hunt={label}")
        self.browser.wait_for("document.querySelector('#verdict h2') !== null")

    def open_file(self, text: str) -> None:
        """Loads the text into the editor with the page's "Open file"."""
        (self.folder / "mine.cc").write_bytes(text.encode())
        self.browser.driver.find_element("id", "file").send_keys(str(self.folder / "mine.cc"))
        self.browser.wait_for("!document.getElementById('file').value")

    def verdict(self) -> str:
        """Waits until the tests have run, and returns the verdict's text."""
        self.browser.wait_for("!document.getElementById('run').disabled", _SECONDS)
        return str(self.browser.value(_VERDICT))

    def sees(self, selector: str) -> bool:
        return bool(self.browser.value(f"document.querySelector('{selector}')?.checkVisibility()"))

    def kept(self, key: str) -> Any:
        """Returns the record that the page has stored for an exercise or a hunt."""
        return json.loads(self.browser.value(f"localStorage['write {key}']") or "{}")
