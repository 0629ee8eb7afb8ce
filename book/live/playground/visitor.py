"""The base class for the playground's tests in a browser: what a visitor does, and what they see.

SEEN % selector is JavaScript for the visible elements that match."""
from collections.abc import Callable
from typing import Any

import headless  # type: ignore[import]

from book.site_case import SEEN, SiteTest

SECONDS = 300  # The browser first compiles clang's WebAssembly, which is slow on a busy machine.
PHONE = 390, 844


class Visitor(SiteTest):
    def open(self, address: str, ready: str = ".prompt input") -> Any:
        self.browser.driver.get("about:blank")
        self.browser.driver.get(self.site + address)
        return self.browser.wait_for(f"{SEEN % ready}[0]", SECONDS)

    def texts(self, selector: str) -> Any:
        return self.browser.value(f"{SEEN % selector}.map((one) => one.textContent)")

    def await_report(self, act: Callable[[], object]) -> Any:
        count = "document.querySelectorAll('.taken .report').length"
        before = self.browser.value(count)
        act()
        self.browser.wait_for(f"{count} > {before}")
        return self.texts(".taken .report")[-1]

    def type(self, line: str) -> Any:
        """Types a line into the focused element, and returns the text of the last report."""
        return self.await_report(lambda: self.browser.press(line, headless.Keys.ENTER))

    def button(self, selector: str, text: str) -> Any:
        """Waits for a visible element that matches and has this text, and returns it."""
        return self.browser.wait_for(
            f"{SEEN % selector}.find((one) => one.textContent === '{text}')", seconds=20)

    def click_on(self, element: Any) -> None:
        """Clicks in its middle. Firefox's driver refuses an SVG group's own click()."""
        self.browser.driver.execute_script(
            "arguments[0].scrollIntoView({block: 'center'})", element)
        headless.ActionChains(self.browser.driver).move_to_element(element).click().perform()

    def control(self, text: str) -> None:
        """Clicks one of the buttons below the picture."""
        self.button(".player button", text).click()
