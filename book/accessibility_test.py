#!/usr/bin/python3
"""Checks pages of the site with axe-core, in both themes: accessibility_test.py DIRECTORY, which
make.sh has built. $AXE is the path of axe.min.js."""
import os
import pathlib
import unittest

import headless

from book.live.playground.visitor import PHONE, Visitor

AXE = pathlib.Path(os.environ["AXE"]).read_text(encoding="utf-8")
FIND_SERIOUS = """const done = arguments[0];
axe.run({resultTypes: ["violations"]}).then(({violations}) => done(violations
  .filter(({impact}) => impact === "serious" || impact === "critical")
  .map(({id, nodes}) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`)));"""


class AccessibilityTest(Visitor):
    def check(self, state):
        self.browser.driver.set_script_timeout(600)
        self.browser.driver.execute_script(AXE)
        with self.subTest(state):
            self.assertEqual([], self.browser.driver.execute_async_script(FIND_SERIOUS))

    def check_pages(self):
        self.open("playground/?stage=8")
        self.type("nominate 1; put color red as alice 1; kill 3; cut 1 to 2; put color blue; oops")
        self.control("Pause")
        self.check("a run that is stepped through")
        self.control("Skip")
        self.click_on(self.find(".node[role=button]"))
        self.find(".choices")
        self.check("a node's menu")
        self.open("playground/?mission=three-leaders&beat=5")
        self.type("cut 1; cut 3; heal 2 4; nominate 4")
        self.find(".stamp")
        self.check("a mission that is won")
        self.open("diff/6.html#part3", "#parts [aria-current]")
        self.check("a part of a comparison")
        self.open("search.html?q=term", "#search-results a")
        self.check("the search")

    def test_the_light_theme_on_a_laptop(self):
        self.check_pages()

    def test_the_dark_theme_on_a_phone(self):
        self.browser = headless.Browser(is_dark=True)
        self.addCleanup(self.browser.close)
        self.browser.begin_anew(PHONE)
        self.assertTrue(self.browser.value("matchMedia('(prefers-color-scheme: dark)').matches"))
        self.check_pages()


if __name__ == "__main__":
    unittest.main()
