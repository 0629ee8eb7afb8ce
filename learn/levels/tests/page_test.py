#!/usr/bin/python3
"""Tests the levels in a real browser: page_test.py DIRECTORY, with a page that make.py has built.
It plays only the levels whose WebAssembly was built.

The button #again is "Start over", and #onward leads on from a win or back from a dead end.
"""
import gzip
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.parse
import urllib.request

import headless
from headless import PHONE, text_of

ROOT = pathlib.Path(__file__).resolve().parents[3]
PAGE = pathlib.Path(sys.argv.pop(1))


def is_built(level):
    """Whether both programs exist: the one that is played, and the correct one for the replay."""
    played = level.get("mutant", f"stage{level['stage']}")
    correct = f"stage{level.get('fixed_in', level['stage'])}"
    return all((PAGE / f"{core}.wasm").exists() for core in (played, correct))


def level_of(link):
    return link[1:].partition("/")[0]


LEVELS = {one["id"]: one for one in json.loads((PAGE / "levels.json").read_bytes())
          if is_built(one)}
SOLUTIONS = {name: one["solution"].split(", ") for name, one in LEVELS.items() if "solution" in one}
# A winning link for each level.
LINKS = {level_of(link): link for link in (PAGE / "released_links.txt").read_text().split()}
SIZES = (390, 844), (1366, 768)
MEASURES = (pathlib.Path(__file__).parent / "measures.js").read_text(encoding="utf-8")


class LevelsPageTest(headless.PageTest):
    def setUp(self):
        self.address = headless.serve(str(PAGE))  # A new port has no progress.
        self.browser.begin_anew(PHONE)

    def tearDown(self):
        self.assertEqual([], self.browser.errors())

    def visit(self, link):
        self.browser.driver.get("about:blank")
        self.browser.driver.get(self.address + link)
        self.wait_for_board()

    def wait_for_board(self):
        self.browser.wait_for("document.querySelector('#board .node') !== null")

    def says(self, words, element="status"):
        """Waits until the element's text matches the regular expression, and returns the text."""
        return self.browser.wait_for(f"/{words}/.test({text_of(element)}) && {text_of(element)}")

    def find(self, selector):
        return self.browser.driver.find_element("css selector", selector)

    def taps_of(self, move):
        """Yields the selectors to click for a move: its button, after its card if necessary."""
        button = f'[data-move="{move}"]'
        if not self.browser.value(f"document.querySelector('{button}') !== null"):
            yield f".hand .{move.split()[0]}"
        yield button

    def play(self, *moves):
        for move in moves:
            for selector in self.taps_of(move):
                self.browser.click(selector)

    def left(self, verb):
        """Returns how many moves with this verb the player has left."""
        return int(self.find(f".hand .{verb}").get_attribute("aria-label").split()[-2])

    def wait_for_search(self):
        """Waits until the search has finished for the present position, which the URL holds."""
        self.browser.wait_for("board.dataset.searched === location.hash")

    def press_on(self, selector):
        """Tabs or arrows to a button, and presses Enter. Returns its accessible name."""
        for _ in range(80):
            if self.browser.value(f"document.activeElement.matches('{selector}')"):
                break
            self.browser.press(headless.Keys.DOWN if self.browser.value(
                "board.contains(document.activeElement)") else headless.Keys.TAB)
        self.assertEqual(self.find(selector), self.browser.driver.switch_to.active_element)
        name = self.find(selector).accessible_name
        self.browser.press(headless.Keys.ENTER)
        return name

    def marks(self):
        """Returns how many levels have a star in the menu."""
        return self.browser.value(text_of("levels")).count("★")

    def test_each_level_is_won_by_keyboard_and_each_move_is_announced(self):
        self.visit("")
        for name, solution in SOLUTIONS.items():
            self.browser.driver.execute_script("location.hash = arguments[0]", name)
            self.says(f"^{LEVELS[name]['title'][:-1]}", "title")
            for move in solution:
                names = [self.press_on(selector) for selector in self.taps_of(move)]
                self.assertRegex(names[-1], r"^(Node \d: \w|(Deliver|Lose|Copy) “.*from node \d to|Let it run)")
                self.assertEqual("status", self.find("#status").aria_role)
                self.assertRegex(self.browser.value(text_of("said")), r"^(Node \d|Client \w|You|The cluster)")
            self.says("★ Solved")
            self.browser.press(headless.Keys.ENTER)
            self.browser.wait_for("document.activeElement.id === 'score'")
            self.assertEqual(LEVELS[name]["lesson"], self.find("#lesson").text)
            self.assertTrue(self.browser.value("main.scrollWidth <= main.clientWidth"), name)
        self.assertEqual(len(SOLUTIONS), self.marks())

    def measure(self):
        """Returns the result of measures.js: the layout's faults, and the controls' places."""
        return self.browser.driver.execute_script(MEASURES)

    def test_all_is_visible_after_each_click_and_no_control_moves(self):
        for size in SIZES:
            self.browser.begin_anew(size)
            self.address = headless.serve(str(PAGE))
            self.visit("")
            for name, solution in SOLUTIONS.items():
                with self.subTest(name, size=size):
                    self.browser.driver.execute_script("location.hash = arguments[0]", name)
                    self.says(f"^{LEVELS[name]['title'][:-1]}", "title")
                    if self.find("#fold").is_displayed():
                        self.find("#fold").click()  # "Play" folds the level's introduction away.
                    self.click_through(solution)
                    self.says("★ Solved")

    def click_through(self, moves):
        before = self.measure()
        self.assertEqual([], before["faults"])
        for move in moves:
            for selector in self.taps_of(move):
                self.find(selector).click()
                after = self.measure()
                self.assertEqual([], after["faults"], move)
            for control in {one[0] for one in before["places"]} & {one[0] for one in after["places"]}:
                self.assertTrue(any(one in before["places"] for one in after["places"] if one[0] == control), (move, control))
            before = after

    def test_messages_travel_unless_motion_is_reduced(self):
        flying = """(document.querySelector('.hand .write').click(), document.getAnimations().length &&
            [...document.querySelectorAll('.ghost')].map((one) => one.textContent))"""
        self.visit("")
        self.assertEqual(["write", "store x=1", "store x=1"], self.browser.value(flying))
        if self.browser.is_chromium:
            self.browser.driver.execute_cdp_cmd(
                "Emulation.setEmulatedMedia", {"features": [{"name": "prefers-reduced-motion", "value": "reduce"}]})
            self.browser.click("#again")
            self.assertEqual(0, self.browser.value(flying))

    def test_a_new_size_keeps_the_focus(self):
        self.visit("#two-votes")
        self.play("timeout 1")
        self.browser.value("document.querySelector('.deliver').focus()")
        self.browser.value("document.body.style.width = '360px'")
        self.browser.wait_for("[...document.querySelectorAll('.message')].every((one) => one.getBoundingClientRect().right < 360)")
        self.assertEqual("deliver 1 2", self.browser.value("document.activeElement.dataset.move"))

    def test_a_double_click_is_one_move(self):
        # WebDriver detects a double click by timing, which fails on a busy machine.
        self.visit("#raft")
        for clicks, writes_left in (1, 1), (2, 1), (1, 0):
            self.browser.value("document.querySelector('.hand .write').dispatchEvent("
                               f"new MouseEvent('click', {{bubbles: true, detail: {clicks}}}))")
            self.assertEqual(writes_left, self.left("write"))

    def test_a_dead_end_is_announced_a_few_moves_later_and_has_a_way_back(self):
        self.visit("#two-votes")
        self.play("timeout 1", "deliver 1 2", "deliver 1 3", "deliver 2 1", "deliver 3 1")
        self.wait_for_search()
        self.assertEqual("", self.browser.value(text_of("verdict")))
        self.play("deliver 1 2")
        self.says("Dead end since move 3. Every node that could time out would start a later term")
        self.browser.click("#onward")
        self.says("back by 4 moves")
        self.wait_for_search()
        self.assertEqual("", self.browser.value(text_of("verdict")))

    def test_a_dead_end_is_announced_at_once_on_request_or_if_a_card_or_the_last_move_is_spent(self):
        self.visit("#two-votes")
        self.play("timeout 1", "deliver 1 2", "timeout 2")
        self.says("Dead end since move 3. No two nodes lead or campaign in the same term")
        self.visit("#election")
        self.play("timeout 2", "drop 2 1", "drop 2 3")
        self.says("Dead end since move 3. Node 2 can.t get the votes")
        self.visit("#lost-message")
        self.play("write 1", "deliver 1 2", "deliver 1 3")
        self.wait_for_search()
        self.browser.click("#hint")
        self.says("Dead end since move 3. Both followers have x")

    def test_a_dead_end_is_announced_at_once_if_the_goal_has_lost_what_it_needs(self):
        for name, moves, words in (
                ("twice", ["write 1", "deliver 1 A"], "since move 2. Client A has heard"),
                ("repair", ["deliver 2 1"], "since move 1. No log has x"),
                ("echo", ["deliver 5 2", "deliver 5 3"], "since move 2. Node 1 can.t get")):
            if name in LEVELS:
                self.visit(f"#{name}")
                self.play(*moves)
                self.says(f"Dead end {words}")

    def test_a_refused_tap_says_why(self):
        self.visit("#figure-8")
        self.play("timeout 3")
        self.says("Node 3 leads, and a leader never times out")
        self.assertEqual(2, self.left("timeout"))

    def test_a_search_that_has_failed_says_so_and_starts_again(self):
        copy = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "levels")
        shutil.copytree(PAGE, copy, copy_function=os.symlink)
        for broken in "search.js", "worker.js":  # A search throws; the worker can't start.
            self.address = headless.serve(copy)
            (copy / broken).unlink()
            (copy / broken).write_text("export const adviserOf = () => { throw new RangeError(); };"
                                       if broken == "search.js" else "throw new RangeError();")
            self.visit("")
            self.says("The search for hints and dead ends has failed")
            (copy / broken).unlink()
            shutil.copy(PAGE / broken, copy)
            os.utime(copy / broken, (time.time() + 9,) * 2)  # The browser must see that it is new.
            self.play("write 1", "run")
            self.says("Dead end since move 2")
        self.browser.errors()

    def test_a_link_of_another_edition_says_so_and_opens_the_present_one(self):
        self.visit("#repair/h3.d31.d13.d31-m1ku")
        self.says("This link is from another edition")
        self.says("Rescue it", "task")
        self.assertEqual(0, self.marks())

    def test_the_hints_name_the_bug_and_then_lead_to_a_win(self):
        self.visit("#amnesia")
        self.assertNotIn(LEVELS["amnesia"]["flaw"], self.browser.value("document.body.innerText"))
        self.browser.click("#hint")
        self.says(LEVELS["amnesia"]["flaw"])
        self.browser.click("#hint")
        for _ in SOLUTIONS["amnesia"]:
            self.browser.click("#hint")
            self.browser.wait_for("document.querySelector('.hinted') !== null")
            self.browser.click(".hinted")
        self.says("Solved")

    def test_the_levels_that_practice_has_chosen_lead_to_each_other_and_then_back(self):
        self.visit("?only=7,9" + LINKS["amnesia"])
        self.browser.click("#onward")
        self.says("Next", "onward")
        self.assertEqual("Next: The leader who missed it", self.find("#status").text)  # as far as it is visible
        self.browser.click("#onward")
        self.says("The leader who missed it", "title")
        self.visit("?only=7,9" + LINKS["empty-leader"])
        self.browser.click("#onward")
        self.says("press Ctrl-C")
        self.assertIn("press Ctrl-C", self.find("#status").text)

    def test_a_win_links_the_report_of_the_same_bug_in_a_real_project(self):
        self.visit(LINKS["figure-8"])
        self.browser.click("#onward")
        self.says("The same bug was reported in LogCabin", "leads")
        self.assertEqual("https://github.com/logcabin/logcabin/issues/44",
                         self.browser.value("document.querySelector('#leads a').href"))
        leads = json.loads((PAGE / "leads.json").read_bytes())
        self.assertEqual({"two-votes", "late-vote", "deposed", "slow-disk", "figure-8", "echo"},
                         {level for level in leads if "report" in leads[level]})

    def test_a_win_leads_on_and_shows_the_rule_and_its_line_only_on_request(self):
        self.visit(LINKS["empty-leader"])
        self.browser.click("#onward")
        self.says("read no value", "harm")
        self.says("It says no: its log ends", "right-said")
        self.assertEqual(2, self.browser.value("document.querySelectorAll('.diagram svg').length"))
        self.says("practice 6.5.*practice hunt 1", "leads")
        rule = json.loads((PAGE / "leads.json").read_bytes())["empty-leader"]["rule"]
        for answer in "is_up_to_date", rule:
            self.assertNotIn(answer, self.browser.value("document.body.innerText"))
        self.find("#saving summary").click()  # unfolds the rule that prevents the bug
        for answer in "is_up_to_date", rule:
            self.assertIn(answer, self.browser.value("document.body.innerText"))
        self.says("TEST.level_empty_leader", "test")
        self.browser.click("#later")
        self.says("Move 6 of 6", "step")

    def test_progress_and_games_outlive_the_page_and_starting_over_can_be_undone(self):
        self.visit("")
        self.play(*SOLUTIONS["lost-message"])
        self.visit("#amnesia")
        self.play("timeout 1", "restart 2")
        self.visit("#amnesia")
        self.assertEqual(1, self.marks())
        self.assertEqual([1, 0], [self.left("timeout"), self.left("restart")])
        self.browser.click("#again")
        self.assertEqual([2, 1], [self.left("timeout"), self.left("restart")])
        self.browser.click("#undo")
        self.assertEqual([1, 0], [self.left("timeout"), self.left("restart")])

    def test_somebody_elses_link_solves_nothing_until_the_player_starts_over(self):
        self.visit(LINKS["two-votes"])
        self.says("This win came from a link")
        self.browser.click("#undo")
        self.play(SOLUTIONS["two-votes"][-1])
        self.browser.driver.refresh()
        self.says("This win came from a link")
        self.assertEqual(0, self.marks())
        self.browser.click("#again")
        self.play(*SOLUTIONS["two-votes"])
        self.assertEqual(1, self.marks())

    def test_a_damaged_link_says_so(self):
        for link in LINKS["amnesia"][:-7], "#amnesia/t9-0000", "#nothing", f"#{headless.MARKUP}":
            self.visit(link)
            self.says("This link is damaged")

    def test_the_first_level_needs_at_most_100_kb(self):
        self.visit("")
        self.browser.wait_for("board.dataset.searched")
        names = {"index.html", "worker.js", "search.js", *self.browser.value(
            "performance.getEntriesByType('resource').map(({name}) => name.split('/').pop())")}
        self.assertIn("stage2.wasm", names)
        self.assertLess(sum(len(gzip.compress((PAGE / name).read_bytes())) for name in names), 100_000)

    def play_levels(self, *words, **environment):
        """Starts ./play levels with an empty cache, and returns its address."""
        home = self.enterContext(tempfile.TemporaryDirectory())
        server = self.enterContext(subprocess.Popen(
            [ROOT / "play", "levels", *words, "--port", "0", "--no-open"], stdout=subprocess.PIPE, text=True,
            env=os.environ | environment | {"HOME": home}, start_new_session=True))
        self.addCleanup(os.killpg, server.pid, 15)  # SIGTERM
        return server.stdout.readline().split()[4]  # "The levels are at ADDRESS ..."

    def visit_while_compiling(self, link):
        """Opens the first level on the page of ./play levels, and waits until it is compiled.

        That can take minutes on a busy machine, which is longer than the browser's wait_for()
        allows. So this asks for the level's core too: the server responds when it is built.
        """
        self.browser.driver.get(self.address + link)
        # This server ends with the test, so a later one may get its port, and with it the progress.
        self.addCleanup(self.browser.value, "localStorage.clear()")
        urllib.request.urlopen(urllib.parse.urljoin(self.address, "stage2.wasm")).close()
        self.wait_for_board()

    def test_the_command_of_practice_opens_only_its_levels(self):
        self.assertRegex(self.play_levels("7", "9"), r"/\?only=7,9#amnesia$")

    def test_practice_hears_of_the_players_own_wins(self):
        won = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "won")
        self.address = self.play_levels("1", LEVELS_WON=str(won)).partition("#")[0]
        reports = "performance.getEntriesByType('resource').filter(({name}) => name.includes('/won/')).length"
        self.visit_while_compiling(LINKS["lost-message"])
        self.browser.wait_for(f"{reports} === 2")  # at the start, and for somebody else's win
        self.assertEqual("", won.read_text())
        self.browser.click("#again")
        self.play(*SOLUTIONS["lost-message"])
        self.browser.wait_for(f"{reports} === 3")
        self.assertEqual("1\n", won.read_text())

    def test_one_command_builds_and_serves_the_levels(self):
        self.address = self.play_levels()
        self.visit_while_compiling("")
        self.play(*SOLUTIONS["lost-message"])
        self.says("Solved")
        with urllib.request.urlopen(self.address + "leads.json") as leads:
            self.assertNotIn(b'"../', leads.read())


if __name__ == "__main__":
    unittest.main()
