"""Fixtures for the tests of all web pages: a headless browser, and a static web server.

If Selenium or Chromium's driver is missing, importing this module ends the test as skipped.
"""
import functools
import http.server
import os
import pathlib
import re
import sys
import tempfile
import threading
import time
import unittest
from typing import Any

DRIVER = "/usr/bin/chromedriver"
WIDE, LAPTOP, PHONE = (1400, 900), (1366, 660), (390, 800)  # window sizes, in pixels
MARKUP = "<img src=x onerror=document.title='broken'>"  # for tests of HTML escaping

try:
    os.stat(DRIVER)
    from selenium import webdriver
    from selenium.common.exceptions import JavascriptException
    from selenium.webdriver.chrome.options import Options
    from selenium.webdriver.chrome.service import Service
    from selenium.webdriver.firefox.service import Service as Gecko
except (ImportError, FileNotFoundError):
    print("SKIPPED: chromium-driver or python3-selenium is missing")
    sys.exit()

ActionChains, Keys = webdriver.ActionChains, webdriver.Keys


def text_of(element: str) -> str:
    """Returns a JavaScript expression for the text of the element with this id."""
    return f"document.getElementById('{element}').textContent"


class Files(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass


def serve(directory: str | pathlib.Path) -> str:
    """Starts a web server for the directory's files, and returns its URL.

    The URL is a new origin, for which the browser has stored and cached nothing. To keep it so,
    each server runs until the process ends: the kernel may pick a closed server's port again.
    """
    server = http.server.ThreadingHTTPServer(
        ("127.0.0.1", 0), functools.partial(Files, directory=str(directory)))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}/"


def chromium(profile: pathlib.Path, is_dark: bool, reduces_motion: bool) -> Any:
    options = Options()
    for argument in ("--headless=new", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage",
                     "--disable-background-networking", f"--user-data-dir={profile}",
                     "--window-size=%d,%d" % WIDE):
        options.add_argument(argument)
    if is_dark:
        options.add_argument("--force-dark-mode")
    if reduces_motion:
        options.add_argument("--force-prefers-reduced-motion")
    options.add_experimental_option("prefs", {
        "download.default_directory": str(profile),
        "profile.default_content_setting_values.automatic_downloads": 1})
    options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
    return webdriver.Chrome(service=Service(DRIVER), options=options)


def firefox(profile: pathlib.Path, is_dark: bool, reduces_motion: bool) -> Any:
    """Starts Debian's firefox-esr. This needs conda-forge's geckodriver in $PATH."""
    # Without its toolbars, the window is as large as the page, and may be as narrow as a phone.
    (profile / "chrome").mkdir()
    (profile / "chrome/userChrome.css").write_text(
        "#navigator-toolbox { display: none !important; } * { min-width: 0 !important; }")
    options: Any = webdriver.FirefoxOptions()
    for argument in "-headless", "-profile", str(profile):
        options.add_argument(argument)
    options.preferences.update({
        "toolkit.legacyUserProfileCustomizations.stylesheets": True,
        "network.dns.disabled": True, "network.proxy.type": 0,  # It reaches no other host.
        "ui.systemUsesDarkTheme": int(is_dark), "ui.prefersReducedMotion": int(reduces_motion),
        "browser.download.folderList": 2, "browser.download.dir": str(profile)})
    driver = webdriver.Firefox(options=options, service=Gecko(log_path=str(profile / "log")))
    driver.set_window_size(*WIDE)
    return driver


def webkit(profile: pathlib.Path, is_dark: bool, reduces_motion: bool) -> Any:
    """Starts Debian's WebKit (webkit2gtk-driver). It needs a display, such as xvfb-run's."""
    options: Any = webdriver.WebKitGTKOptions()
    options.binary_location = next(map(str, pathlib.Path("/usr/lib").glob(
        "*/webkit2gtk-4.1/MiniBrowser")))
    options.add_argument("--automation")
    return webdriver.WebKitGTK(options=options)


class Browser:
    """A headless browser with one page: Chromium, unless $BROWSER is firefox or webkit."""

    def __init__(self, is_dark: bool = False, reduces_motion: bool = False) -> None:
        """The arguments are the visitor's preferences, which WebKit ignores."""
        self.profile = tempfile.TemporaryDirectory()
        start = {"firefox": firefox, "webkit": webkit}.get(os.environ.get("BROWSER", ""), chromium)
        self.driver = start(pathlib.Path(self.profile.name), is_dark, reduces_motion)
        self.is_chromium = start is chromium  # Only Chromium has execute_cdp_cmd().
        self._logged = 0

    def errors(self) -> list[str]:
        """Returns the browser's log since the last call. Firefox logs only exceptions."""
        if self.is_chromium:
            return [entry["message"] for entry in self.driver.get_log("browser")]
        log = pathlib.Path(self.profile.name, "log").read_text("utf-8", "replace")
        new, self._logged = log[self._logged:], len(log)
        return re.findall("^JavaScript error: http.*", new, re.MULTILINE)

    def begin_anew(self, size: tuple[int, int]) -> None:
        """Replaces all tabs by an empty tab of this size, and discards the log and saved pages."""
        old = self.driver.window_handles
        self.driver.switch_to.new_window("tab")
        page = self.driver.current_window_handle
        for handle in old:
            self.driver.switch_to.window(handle)
            self.driver.close()
        self.driver.switch_to.window(page)
        self.errors()
        for saved in self.saved_pages():
            saved.unlink()
        if not self.is_chromium:
            self.driver.set_window_size(*size)
            self.wait_for(f"innerWidth === {size[0]}")
            return
        self.driver.execute_cdp_cmd(
            "Emulation.setDeviceMetricsOverride",
            {"width": size[0], "height": size[1], "deviceScaleFactor": 1,
             "mobile": size == PHONE})

    def saved_pages(self) -> list[pathlib.Path]:
        """Returns the pages that the console has saved as downloads."""
        return list(pathlib.Path(self.profile.name).glob("raft-*.html"))

    def close(self) -> None:
        self.driver.quit()
        self.profile.cleanup()

    def value(self, script: str) -> Any:
        """Returns the value of a JavaScript expression in the page."""
        return self.driver.execute_script(f"return {script}")

    def wait_for(self, script: str, seconds: float = 60) -> Any:
        """Evaluates a JavaScript expression until it is truthy, and returns that value.

        An exception counts as false, because the element or the page may still be loading.
        """
        end = time.monotonic() + seconds
        while True:
            try:
                found = self.value(script)
                if found:
                    return found
            except JavascriptException as error:
                found = error.msg
            if time.monotonic() > end:
                raise AssertionError(
                    f"waited in vain for {script}, which gave {found!r}; the page says: "
                    + self.value("document.body?.innerText ?? ''")[:900])
            time.sleep(0.05)

    def run_module(self, code: str) -> None:
        """Runs code that imports the page's modules. In Firefox, a driver's script can't."""
        self.driver.execute_async_script("""const [code, done] = arguments;
            addEventListener("ran", () => done(), {once: true});
            document.head.append(Object.assign(document.createElement("script"),
              {type: "module", textContent: `${code}; dispatchEvent(new Event("ran"))`}))""", code)

    def off_screen(self, selector: str) -> list[str]:
        """Returns the text of each matching element that is covered, or not wholly in view."""
        found: list[str] = self.driver.execute_script("""
            const all = [...document.querySelectorAll(arguments[0])];
            return !all.length ? ["no element"] : all.filter((one) => {
              const {top, bottom, left, right} = one.getBoundingClientRect();
              return ![top + 2, bottom - 2].every(
                (y) => one.contains(document.elementFromPoint((left + right) / 2, y)));
            }).map((one) => one.textContent)""", selector)
        return found

    def press(self, *keys: str) -> None:
        for key in keys:
            ActionChains(self.driver).send_keys(key).perform()

    def click(self, selector: str, number: int = 0) -> None:
        """Clicks an element as soon as the page has it."""
        element = f"document.querySelectorAll('{selector}')[{number}]"
        self.wait_for(f"{element} !== undefined")
        self.value(f"{element}.click()")

    def ask(self, command: str) -> str:
        """Types a command into the console's client, and returns the response that it shows."""
        self.driver.execute_script(
            "document.getElementById('line').value = arguments[0];"
            "document.getElementById('client').requestSubmit();", command)
        # The page has cleared the previous response by now.
        return self.wait_for(f"!/^no response yet/.test({text_of('answer')}) && "
                             + text_of("answer"))


class PageTest(unittest.TestCase):
    """A base class for tests that share one browser."""

    browser: Browser

    # The tests share a browser, because starting one takes longer than most tests.
    @classmethod
    def setUpClass(cls) -> None:
        cls.browser = Browser()
        cls.addClassCleanup(cls.browser.close)

    def check_page(self) -> None:
        """Fails if the page is wider than the window, or has logged an error."""
        width = self.browser.value(
            "document.documentElement.scrollWidth - innerWidth")
        self.assertLessEqual(width, 0, "the page is wider than the screen")
        # A command that the client doesn't have is refused, which is no error.
        self.assertEqual([error for error in self.browser.errors()
                          if "400 (Bad Request)" not in error], [])

    def play_scene(self, number: int | None = None, steps_max: int | None = None) -> str:
        """Plays one of the console's scenes, and answers each of its questions correctly.

        `number` is the scene's position in the list; None is for a scene that has begun, as on a
        saved page. Returns the text of the last step, which `steps_max` makes an earlier one.
        """
        browser = self.browser
        scene = "document.getElementById('scene').dataset"
        if number is not None:
            # The previous scene has opened another one, so go back to the list.
            if browser.value(f"{scene}.phase") != "choose":
                browser.click("#scenes-button")
                browser.click("#scenes-button")
            browser.wait_for("document.querySelector('#scene li')")
            browser.click("#scene li button", number)
        step, steps = 0, 1
        while step < steps:
            browser.wait_for(f"{scene}.phase === 'ask' && {scene}.step == {step}")
            browser.click("#scene div button",
                          int(browser.value(f"{scene}.right")))
            phase = browser.wait_for(
                f"/told|failed|choose/.test({scene}.phase) && {scene}.phase", 90)
            text = browser.value(text_of("scene"))
            self.assertEqual(phase, "told", text)
            self.assertNotRegex(text, "the right answer is|undefined|\\?\\?")
            steps = steps_max or browser.value(
                "document.querySelectorAll('#scene .dots i').length")
            browser.click("#scene div button")
            step += 1
        return text
