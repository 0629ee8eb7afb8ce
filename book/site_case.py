"""The base class for browser tests of the site. Importing it takes the site's directory, which
make.sh has built, from the first command-line argument."""
import json
import pathlib
import sys
from typing import Any

# tests/console/headless.py drives a browser without a window.
import headless  # type: ignore[import]

SITE = pathlib.Path(sys.argv.pop(1)).resolve()
# JavaScript for the list of visible elements that match a CSS selector.
SEEN = "[...document.querySelectorAll('%s')].filter((one) => one.checkVisibility())"


class SiteTest(headless.PageTest):  # type: ignore[misc]
    directory = SITE

    def setUp(self) -> None:
        # A new port is a new origin, so its localStorage is empty.
        self.site = headless.serve(self.directory)
        self.browser.begin_anew(headless.LAPTOP)

    def find(self, selector: str) -> Any:
        """Waits for a visible element that matches the selector, and returns it."""
        return self.browser.wait_for(f"{SEEN % selector}[0]")

    def says(self, selector: str, text: str) -> None:
        """Waits until the first element that matches the selector contains the text."""
        self.browser.wait_for(
            f"document.querySelector('{selector}').textContent.includes({json.dumps(text)})")

    def done(self) -> Any:
        """Returns the ids of the steps that the map, or a summary page, shows as done. Progress
        is drawn as a Raft log, so such a step has the class "committed"."""
        return self.browser.value("[...document.querySelectorAll('.steps .committed')]"
                                  ".map((one) => one.dataset.step)")
