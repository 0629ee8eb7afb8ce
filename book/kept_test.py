#!/usr/bin/python3
"""Tests in a real browser that no page loses a visitor's work: kept_test.py DIRECTORY, which
make.sh has built. The compiler is faked: any code passes, unless it contains "FAILS".

Each server has a port of its own, and so a storage of its own: it stands for another browser."""
import json
import pathlib
import tempfile
import unittest

import headless
from selenium.webdriver.support.select import Select

from book.site_case import SEEN, SITE, SiteTest
from book.write.faked import faked_copy
from learn.path import site

EXERCISES = {one["id"]: one for one in json.loads((SITE / "write/exercises.json").read_bytes())}
STORED = site.COURSE.root / "learn/path/stored"
# The last part of a link to a game that wins the level "two-votes".
WIN, = (line for line in (site.COURSE.root / "learn/levels/tests/released_links.txt")
        .read_text().split() if line.startswith("#two-votes/"))


class KeptTest(SiteTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.directory = faked_copy(SITE, "6", cls.addClassCleanup)

    def another_browser(self):
        """Changes to an empty browser, and returns the `site` of the previous one."""
        previous, self.site = self.site, headless.serve(self.directory)
        return previous

    def open(self, address, ready):
        self.browser.driver.get("about:blank")
        self.browser.driver.get(self.site + address)
        return self.find(ready)

    def edit(self, exercise):
        self.open(f"write/?exercise={exercise}", "#claims li")

    def click(self, selector):
        self.browser.driver.execute_script("arguments[0].click()", self.find(selector))

    def code(self):
        return self.browser.value(f"{SEEN % '.cm-line'}.map((one) => one.textContent).join('\\n')")

    def type(self, text):
        """Types at the end of the editor."""
        self.browser.value("document.querySelector('.cm-content').focus()")
        self.press_with_control(headless.Keys.END)
        self.browser.press(text)

    def press_with_control(self, key):
        control = headless.Keys.CONTROL
        headless.ActionChains(self.browser.driver).key_down(control).send_keys(key).key_up(
            control).perform()

    def run_tests(self, verdict):
        self.click("#run:enabled")
        self.says("#verdict", verdict)

    def solve(self, exercise):
        """Returns the code that has passed."""
        self.edit(exercise)
        self.type(" // solved")
        self.run_tests("Done")
        return self.code()

    def versions(self):
        return self.browser.value("[...former.options].slice(1).map((one) => one.value)")

    def carry_link(self):
        self.click("#carry")
        return self.find(".copied").get_property("value").removeprefix(self.site)

    def bring(self, link, arrival="#claims li"):
        self.open(link, "#bring").click()
        self.find(arrival)

    def friends_link(self, exercise):
        """Returns a link to code of another browser, and that code."""
        own = self.another_browser()
        self.edit(exercise)
        self.type(" // by a friend")
        self.click("#link")
        self.says("#state", "The address of this page")
        found = self.browser.driver.current_url.removeprefix(self.site), self.code()
        self.site = own
        return found

    def done_on_map(self):
        self.open(site.MAP, "#continue a")
        return self.done()

    def test_an_experiment_that_fails_leaves_the_exercise_done_and_its_solution_at_hand(self):
        solution = self.solve("6.4")
        self.type(" FAILS")
        self.run_tests("✗")

        self.assertEqual(["6.4"], self.done_on_map())
        self.edit("6.4")
        self.assertEqual(solution + " FAILS", self.code())
        self.assertEqual([solution], self.versions())
        self.assertEqual([], self.browser.off_screen("#restore"))
        self.click("#restore")
        self.assertEqual((solution, [solution + " FAILS"]), (self.code(), self.versions()))

    def test_a_second_tab_follows_the_first_and_cannot_undo_its_work(self):
        driver = self.browser.driver
        self.edit("6.4")
        first = driver.current_window_handle
        driver.switch_to.new_window("tab")
        solution = self.solve("6.4")
        self.type(" and more")

        driver.switch_to.window(first)
        self.says("#editor", "and more")
        self.type("!")
        for _ in range(3):
            self.press_with_control("z")

        self.edit("6.4")
        self.assertEqual((solution + " and more", [solution]), (self.code(), self.versions()))

    def test_an_old_link_leaves_newer_code_in_the_editor_unless_the_visitor_asks_for_it(self):
        self.edit("6.5")
        self.type(" // draft")
        link, draft = self.carry_link(), self.code()
        self.another_browser()
        self.bring(link)
        self.type(" and more")

        for _ in range(2):
            self.bring(link)
            self.assertEqual((draft + " and more", [draft]), (self.code(), self.versions()))

        self.open(link, "#conflicts input").click()
        self.says("#conflicts", "Exercise 6.5")
        self.click("#bring")
        self.find("#claims li")
        self.assertEqual(draft, self.code())
        self.assertIn(draft + " and more", self.versions())

    def test_newer_code_comes_back_from_the_other_browser(self):
        self.edit("6.5")
        self.type(" // draft")
        link, draft = self.carry_link(), self.code()
        first = self.another_browser()
        self.bring(link)
        self.type(" and more")
        link = self.carry_link()

        self.site = first
        self.assertTrue(self.open(link, "#conflicts input").is_selected())
        self.bring(link)
        self.assertEqual((draft + " and more", [draft]), (self.code(), self.versions()))

    def test_a_link_carries_the_way_and_the_next_step(self):
        first, second = site.more_raft()[:2]
        self.open(site.CLOSING, "[data-way=more] .next").click()
        self.says("#title", first.title)
        self.click("#next a")  # Skips the mission.
        self.says("#title", second.title)

        source = self.site
        for page in site.CLOSING, site.MAP:
            self.site = source
            self.open(page, "#carry")
            link = self.carry_link()
            self.another_browser()
            self.bring(link, "#title")
            self.says("#title", second.title)
            self.says("body", "More Raft: 2 of")
            self.open(site.MAP, "#continue a")
            self.says("#continue", f"Next: {second.title}")

    def test_a_link_carries_the_solution_and_the_draft_that_start_over_has_put_aside(self):
        solution = self.solve("6.4")
        self.type(" and more")
        self.click("#anew")
        link = self.carry_link()

        self.another_browser()
        self.bring(link)
        self.says("#verdict", "You have done this exercise")
        self.assertEqual([solution, solution + " and more"], self.versions())
        Select(self.find("#former")).select_by_visible_text("The code that has passed")
        self.assertEqual(solution, self.code())

    def expect_link_opens_whole(self, release):
        """Imports the link that a release's carryLink() has made from its stored items, and
        returns those. learn/path/former_work_test.py has their history."""
        link = (STORED / f"link_{release}.txt").read_text().strip()
        items = json.loads((STORED / f"browser_{release}.json").read_bytes())

        self.bring(link)

        self.assertEqual(json.loads(items["write 6.4"])["text"], self.code())
        self.edit("4.1")
        self.says("#verdict", "You have done this exercise")
        self.assertEqual(json.loads(items["write 4.1"])["text"], self.code())
        self.open("levels/#lost-message", "#board .node")
        self.says("#verdict", "Solved in 3 moves")
        self.assertCountEqual(["cluster", "level-1", "chapter-4a", "4.1"], self.done_on_map())
        return items

    def test_a_link_of_release_fadf0825_opens_whole(self):
        self.expect_link_opens_whole("fadf0825")

    def test_a_link_of_release_1_0_0_opens_whole(self):
        items = self.expect_link_opens_whole("1.0.0")

        # This release's links also have earlier versions, times, games, scenes and the way.
        here = self.browser.value("({...localStorage})")
        for key in "write 4.1", "write 6.4", "raft-levels", "win lost-message":
            self.assertEqual(json.loads(items[key]), json.loads(here[key]))
        self.assertEqual(("more", "played"), (here["way"], here["scene The leader dies"]))

    def test_a_friends_code_says_so_and_neither_a_key_nor_a_run_makes_it_the_visitors(self):
        link, theirs = self.friends_link("6.4")
        self.edit("6.4")
        self.type(" // mine")
        mine = self.code()

        self.open(link, "#sent")
        self.assertEqual([], self.browser.off_screen("#sent p"))
        self.type("x")
        self.assertEqual(theirs, self.code())
        self.run_tests("Done")
        self.click("#own")

        self.says("#editor", "// mine")
        self.assertEqual((mine, []), (self.code(), self.versions()))
        self.assertEqual([], self.done_on_map())

    def test_a_friends_code_that_is_adopted_leaves_a_solved_exercise_solved(self):
        link, theirs = self.friends_link("6.4")
        solution = self.solve("6.4")

        self.open(link, "#adopt").click()
        self.type(" FAILS")
        self.run_tests("✗")

        self.browser.driver.refresh()
        self.says("#verdict", "You have done this exercise")
        self.assertEqual([], self.browser.value(SEEN % "#sent"))
        self.assertEqual((theirs + " FAILS", [solution]), (self.code(), self.versions()))

    def test_an_opened_file_leaves_the_code_of_another_exercise_in_its_editor(self):
        opened = EXERCISES["6.4"]
        other = next(one for one in EXERCISES.values() if one is not opened and
                     (one["folder"], one["file"]) == (opened["folder"], opened["file"]))
        file = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), opened["file"])
        file.write_text(f"namespace raft {{\n{opened['solution']}\n\n{other['solution']}\n}}\n",
                        encoding="utf-8")
        self.edit(other["id"])
        self.type(" // newer")
        newer = self.code()

        self.edit("6.4")
        self.browser.driver.find_element("id", "file").send_keys(str(file))
        self.says("#state", f"Your code of {other['id']} stays")

        self.assertEqual(opened["solution"], self.code())
        self.edit(other["id"])
        self.assertEqual((newer, [other["solution"]]), (self.code(), self.versions()))

    def test_a_friends_game_that_is_undone_to_its_start_leaves_the_players_own_game(self):
        self.open("levels/#two-votes", ".hand .timeout")
        self.browser.click(".hand .timeout")
        self.browser.click('[data-move="timeout 2"]')
        own = self.browser.value("location.hash")

        self.open(f"levels/{WIN}", "#board .node")
        while self.browser.value("undo.ariaDisabled") == "false":
            self.browser.click("#undo")

        self.open("levels/#two-votes", "#board .node")
        self.assertRegex(own, "/t2-")
        self.assertEqual(own, self.browser.value("location.hash"))

    def test_a_mission_stays_won_after_start_over_next_and_an_old_link(self):
        self.open("playground/?mission=three-leaders", "#next a").click()  # Skips the mission.
        self.open(site.MAP, "#carry")
        link = self.carry_link()
        self.open("playground/?mission=three-leaders", ".prompt input").send_keys(
            "cut 1; cut 3; heal 2 4; nominate 4", headless.Keys.ENTER)
        self.says("#next", "You have won this mission")

        self.click("#hints button:last-child")  # Start over.
        self.click("#next a")
        self.bring(link, "header")

        self.assertEqual(["mission-three-leaders"], self.done_on_map())


if __name__ == "__main__":
    unittest.main()
