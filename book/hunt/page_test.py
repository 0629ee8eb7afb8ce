#!/usr/bin/python3
"""Tests the page of the first hunt in a real browser, on a phone's screen. site_test.sh starts this
with the site's directory."""
import pathlib
import sys
import unittest

import headless
from markupsafe import Markup
from selenium.webdriver.support.wait import WebDriverWait

from book.hunt.visitor import Visitor
from learn.path import site

SITE = pathlib.Path(sys.argv.pop(1))
SOLUTION = "#folds details:last-of-type"
HINTS = "[...document.querySelectorAll('.hint')].map((one) => one.textContent)"


class PageTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.visitor = Visitor(SITE, cls.addClassCleanup)
        cls.browser, cls.hunt = cls.visitor.browser, cls.visitor.hunts["1"]
        cls.browser.begin_anew(headless.PHONE)

    def setUp(self):
        self.visitor.visit("1")
        self.browser.value("localStorage.clear()")
        self.visitor.visit("1")

    def run_tests(self):
        self.browser.click("#run")
        return self.visitor.verdict()

    def type_over(self, old, new):
        """Selects the last occurrence of `old` in the editor, and types `new` over it."""
        self.browser.run_module(f"""import {{EditorView}} from "@codemirror/view";
            const view = EditorView.findFromDOM(document.body);
            const anchor = view.state.doc.toString().lastIndexOf({old!r});
            view.dispatch({{selection: {{anchor, head: anchor + {len(old)}}}, scrollIntoView: true}})""")
        self.browser.press(new)

    def test_a_first_visitor_follows_the_steps_to_a_bug_and_finishes(self):
        browser, visitor = self.browser, self.visitor
        browser.click("#add")  # Adds a copy of the sample test, and selects its name.
        browser.press("too_old")
        self.type_over("5", "3")  # The candidate's term is now too old for a vote.
        self.assertRegex(self.run_tests(), r"^Not valid: too_old fails on a correct core, at line \d+")
        self.assertEqual([], browser.off_screen("#editor, #verdict h2, .objection p"))
        self.assertGreaterEqual(headless.PHONE[0], browser.value("document.documentElement.scrollWidth"))

        self.type_over("is_granted", "!is_granted")
        self.assertTrue(visitor.sees("#ahead"))  # The note that the code is newer than the verdict.
        self.assertIn("Bug 2 is found by too_old, at line", self.run_tests())
        self.assertFalse(visitor.kept("hunt-1")["isDone"])

        visitor.open_file(self.hunt["solution"])
        self.assertRegex(self.run_tests(), r"Found: 4 of 4\. Done\.$")
        self.assertTrue(visitor.kept("hunt-1")["isDone"])
        browser.click("#anew")  # An experiment that fails does not undo the hunt.
        self.assertNotIn("Done", self.run_tests())
        visitor.visit("1")
        self.assertEqual("Found: 4 of 4. Done.", visitor.verdict())
        browser.click("#restore")
        self.assertEqual(self.hunt["solution"], visitor.kept("hunt-1")["text"])
        self.assertEqual(f"Next: {site.next_of('hunt-1')['title']}",
                         browser.value("document.querySelector('#verdict .next').text"))

    def test_after_a_stop_an_error_is_marked_in_the_editor(self):
        self.visitor.open_file("int x = y;")
        self.browser.click("#run")
        self.browser.click("#stop")
        self.assertIn("4 bugs to find", self.visitor.verdict())

        self.assertRegex(self.run_tests(), "^It does not compile:\n  1_vote.cc:1:9: error: .*'y'")
        self.assertTrue(self.visitor.sees(".cm-lintRange-error"))

    def test_hints_come_one_at_a_time_and_the_solution_on_request(self):
        self.assertEqual([], self.browser.value(HINTS))
        self.assertFalse(self.visitor.sees(SOLUTION + " pre"))
        # Asks for the first general hint, and twice for a hint on bug 3.
        for selector in "#hints button", ".part:nth-of-type(3) button", ".part:nth-of-type(3) button":
            self.browser.click(selector)
        self.browser.click(SOLUTION + " summary")

        hints = self.hunt["hints"][:1] + self.hunt["bugs"][2]["hints"]
        self.assertEqual([Markup(hint).striptags() for hint in hints], self.browser.value(HINTS))
        self.assertTrue(self.visitor.sees(SOLUTION + " pre"))

    def test_the_saved_file_is_the_terminals(self):
        self.browser.click("#save")

        file = self.visitor.folder / "1_vote.cc"
        WebDriverWait(self.browser.driver, 60).until(lambda _: file.exists() and file.stat().st_size)
        self.assertEqual(self.hunt["start"], file.read_text("utf-8"))

    def test_a_hunt_keeps_the_learners_text_and_place_among_the_exercises(self):
        self.browser.value("localStorage['write '] = '3.1'")
        self.visitor.open_file("// mine")
        self.browser.click("#anew")  # "Start over" moves the text to the `former` versions.

        self.assertEqual("// mine", self.visitor.kept("hunt-1")["former"][0]["text"])
        self.assertEqual("3.1", self.browser.value("localStorage['write ']"))


if __name__ == "__main__":
    unittest.main()
