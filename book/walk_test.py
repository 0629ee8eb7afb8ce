#!/usr/bin/python3
"""A visitor follows "Next" through the whole web site: walk_test.py DIRECTORY, as make.sh has made it."""
import json
import pathlib
import unittest

import headless

from book.site_case import SEEN, SITE, SiteTest
from learn.path import site

WINS = {line[1:].partition("/")[0]: line for line in (
    pathlib.Path(__file__).resolve().parents[1] / "learn/levels/tests/released_links.txt").read_text().split()}
CONTROLS = SEEN % "a[href], button, input, select, textarea, [role=slider], #picture .node"


class WalkTest(SiteTest):
    def next_of(self, step):
        """Takes the step, as far as its "Next" needs it, and returns that."""
        if step.kind == "cluster":
            self.find("#scene .go").click()
        elif step.kind == "level":
            self.says("#title", step.title)
            self.browser.value(f"location.hash = '{WINS[step.name]}'")
            self.says("#onward", "Continue")
            self.find("#onward").click()
            self.says("#onward", "Next")
            return self.find("#onward")
        elif not site.has_card(step) and not step.stretch:
            self.says("#title", step.title)
        else:  # It is the only one.
            self.browser.wait_for(f"{SEEN % 'a.next'}.length === 1")
            return self.find(f'a.next[data-from="{step.id}"]')
        return self.find("a.next")

    def test_next_leads_through_every_step_once(self):
        self.browser.driver.get(self.site)
        for step in site.path():
            if step is site.path()[len(site.evening())]:
                self.browser.wait_for(f"location.href === {json.dumps(self.site + site.CLOSING)}")
                self.says("#headline", "still unbroken")  # The wins came from links.
                self.find("a.next").click()
            if step.kind != "cluster":
                self.browser.wait_for(f"location.href === {json.dumps(self.site + site.address(step))}")
            self.browser.driver.execute_script("arguments[0].click()", self.next_of(step))
        self.says("#continue", "You have reached the end")

    def test_the_front_page_has_one_button_and_few_other_controls(self):
        for size in headless.LAPTOP, headless.PHONE:
            self.browser.begin_anew(size)
            self.browser.driver.get(self.site)
            self.find("#scene .go")
            self.find("#picture .node")
            self.assertEqual(1, self.browser.value(f"{SEEN % '#scene button, #scene a'}.length"))
            self.assertLessEqual(self.browser.value(f"{CONTROLS}.length"), 15)
            self.browser.wait_for("/commits|equal/.test(detail.textContent)")
            words = self.browser.value(f"{SEEN % 'p:not(.unseen), td, text'}.map((one) => one.textContent).join(' ')")
            self.assertIn("Learn Raft", words)
            self.assertNotRegex(words, r"(?i)\b(term|t1|entry|commit|no-op|quorum|heartbeat)")
            self.find("header button").click()  # Controls.
            self.find("#acts button")
            self.assertLessEqual(self.browser.value(f"{SEEN % 'header :is(a, button, select)'}.length"), 4)

    def test_a_visitor_who_returns_continues_at_the_next_step(self):
        self.browser.driver.get(self.site)
        self.next_of(site.path()[0]).click()
        self.says("#title", "One lost message")
        # As the levels and the editor have kept it, the editor since an earlier release.
        self.browser.value("localStorage['raft-levels'] = JSON.stringify({'lost-message': {best: 3}})")
        self.browser.value("localStorage['write 6.9'] = JSON.stringify({isDone: true})")
        self.browser.driver.get(self.site)
        self.find("#scene .next").click()
        self.says("#continue", "Next: Level 2")
        self.assertEqual(["cluster", "level-1", "6.9"], self.done())

    def test_the_end_of_a_length_is_announced(self):
        self.browser.driver.get(self.site + site.address(site.path()[2]))
        self.next_of(site.path()[2])
        self.assertIn("The first ten minutes end here", self.find("#said").text)
        self.browser.value("localStorage['write 6.9'] = JSON.stringify({isDone: true})")
        self.browser.driver.get(self.site + "write/?exercise=6.9")
        self.assertIn("The evening ends here", self.find("#next b").text)

    def test_the_editor_has_each_step_that_it_lists(self):
        offered = [one["id"] for file in ("exercises", "hunts") for one in json.loads((SITE / f"write/{file}.json").read_bytes())]
        listed = [one["id"] for one in json.loads((SITE / "write/steps.json").read_bytes())]
        self.assertCountEqual(offered, listed)


if __name__ == "__main__":
    unittest.main()
