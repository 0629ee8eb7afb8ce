#!/usr/bin/python3
"""Follows the "Next" links through the whole web site, in a real browser: walk_test.py DIRECTORY,
which make.sh has built."""
import gzip
import json
import pathlib
import unittest

import headless

from book.site_case import SEEN, SITE, SiteTest
from learn.path import site

# For each level's id, a URL fragment that replays a win.
WINS = {line[1:].partition("/")[0]: line for line in (
    pathlib.Path(__file__).resolve().parents[1] / "learn/levels/tests/released_links.txt").read_text().split()}
LEVELS = {one["id"]: one for one in json.loads((SITE / "levels/levels.json").read_bytes())}
# A node's label is a second ".node", but no second control.
CONTROLS = SEEN % ("a[href], button, input, select, textarea, [role=slider], "
                   "#picture .node:has(.disc)")
STEPS = {step.id: step for step in site.path()}
# The summary page that follows each of the two shorter lengths, by the id of its last step.
ENDINGS = {site.up_to(length)[-1].id: page for length, (page, _, _) in site.ENDINGS.items()}


class WalkTest(SiteTest):
    def next_of(self, step):
        """Does as much of the step as its "Next" link requires, and returns that link."""
        if step.kind == "cluster":
            self.find("#scene .go").click()
        elif step.kind == "level":
            self.says("#title", step.title)
            self.browser.value(f"location.hash = '{WINS[step.name]}'")
            self.says("#onward", "Continue")
            self.find("#onward").click()
            self.says("#onward", "Next")
            return self.find("#onward")
        elif step.kind in ("exercise", "hunt", "mission"):
            self.says("#title", step.title)
        elif step.kind == "quiz":
            self.says("#step", step.title)
            # Any five answers finish the quiz. "#told .go" leads on to the next question.
            for left in range(5, 0, -1):
                self.says("#onward", f"Answer {left}")
                self.find("#buttons button").click()
                self.find("#told .go").click()
            self.says("#onward", "This step is done")
        # An excerpt of a page, or a card on the map, which stands for a step without a page.
        elif step.stretch or site.has_card(step):  # The page must show no other step's link.
            # Until step.js has run, the page also shows the text around the step.
            self.browser.wait_for("document.body.classList.contains('step')")
            self.browser.wait_for(f"{SEEN % 'a.next'}.length === 1")
            return self.find(f'a.next[data-from="{step.id}"]')
        return self.find("a.next")

    def arrives_at(self, address):
        """Waits for a URL that begins with `address`; the quiz appends its question."""
        self.browser.wait_for(f"location.href.startsWith({json.dumps(self.site + address)})")

    def follow(self, link):
        self.browser.driver.execute_script("arguments[0].click()", link)

    def test_next_leads_through_every_step_that_needs_no_terminal_and_names_the_others(self):
        self.browser.driver.get(self.site)
        # This visitor finishes no step of the evening, so the chapters offer each one again.
        for step in (one for one in site.route() if one.in_browser):
            if step.kind != "cluster":
                self.arrives_at(site.address(step))
            link = self.next_of(step)
            text = self.browser.value("document.body.innerText")
            self.assertNotIn("This step needs a terminal", text)
            self.assertEqual(bool(site.passed_over(step.stop)), "\u201d passes over" in text,
                             step.id)
            self.follow(link)
            if step.stop in ENDINGS:
                self.arrives_at(ENDINGS[step.stop])
                # A win replayed from a link is no achievement.
                self.says("#headline", "still unbroken")
                self.follow(self.find("#own > .next, [data-way=whole] .next"))
        self.says("#continue", "You have reached the end")

    def test_more_raft_leads_through_the_levels_missions_and_hunts_that_are_left(self):
        # CLOSING, the page at the end of the evening, offers two ways on: the whole course, or only
        # the steps of "More Raft". The first of those is stored as done, whatever its kind.
        first, *left = site.more_raft()
        self.browser.driver.get(self.site + site.CLOSING)
        self.browser.value(f"localStorage['raft-levels'] = JSON.stringify({{'{first.name}': {{best: 9}}}})")
        self.browser.value(f"localStorage['path {first.id}'] = 'passed'")
        self.browser.value(f"localStorage['write {first.id}'] = JSON.stringify({{isDone: true}})")
        self.browser.driver.refresh()
        self.follow(self.find("[data-way=more] .next"))
        for step in left:
            self.arrives_at(site.address(step))
            link = self.next_of(step)
            self.assertIn(f"More Raft: {left.index(step) + 2} of {len(left) + 1}",
                          self.browser.value("document.body.textContent"))
            self.follow(link)
        self.arrives_at(site.CLOSING)

    def test_the_front_page_has_one_button_and_few_other_controls(self):
        for size in headless.LAPTOP, headless.PHONE:
            self.browser.begin_anew(size)
            self.browser.driver.get(self.site)
            self.find("#scene .go")
            self.find("#picture .node")
            self.assertEqual(1, self.browser.value(f"{SEEN % '#scene button, #scene a'}.length"))
            self.assertLessEqual(self.browser.value(f"{CONTROLS}.length"), 15)
            self.browser.wait_for("/commits|equal/.test(detail.textContent)")
            # Chromium calls an SVG text visible even if its group is not displayed.
            words = self.browser.value(
                f"{SEEN % 'p:not(.unseen), #lengths a, td, text'}"
                ".filter((one) => getComputedStyle(one.parentNode).display !== 'none')"
                ".map((one) => one.textContent).join(' ')")
            self.assertIn("Learn Raft", words)
            self.assertNotRegex(words, r"(?i)\b(term|t1|entry|commit|no-op|quorum|heartbeat)")
            self.find("header button").click()  # Controls.
            self.find("#acts button")
            self.assertLessEqual(self.browser.value(f"{SEEN % 'header :is(a, button, select)'}.length"), 4)

    def test_the_front_page_needs_less_than_200_kb(self):
        self.browser.driver.get(self.site)
        self.find("#picture .leader")
        names = {"index.html", *self.browser.value(
            "performance.getEntriesByType('resource').map(({name}) => new URL(name).pathname.slice(1))")}
        self.assertIn("live/stage6.wasm", names)
        size = sum(len(gzip.compress((SITE / name).read_bytes())) for name in names)
        print(f"The front page has {size} bytes with gzip.")
        self.assertLess(size, 200_000)

    def test_a_visitor_who_returns_continues_at_the_next_step(self):
        self.browser.driver.get(self.site)
        self.next_of(site.path()[0]).click()
        self.says("#title", "One lost message")
        # Stores a level's win, and an exercise's record that has no text.
        self.browser.value("localStorage['raft-levels'] = JSON.stringify({'lost-message': {best: 3}})")
        self.browser.value("localStorage['write 6.9'] = JSON.stringify({isDone: true})")
        self.browser.driver.get(self.site)
        self.find("#scene .next").click()
        self.says("#continue", "Next: Did it arrive?")
        self.assertEqual(["cluster", "level-1", "6.9"], self.done())

    def test_a_visitor_who_began_with_a_chapter_continues_there_and_misses_no_level(self):
        self.browser.driver.get(self.site + site.address(STEPS["late-replicas"]))
        self.follow(self.next_of(STEPS["late-replicas"]))
        self.says("#title", "One lost message")
        self.browser.driver.get(self.site + site.MAP)
        self.says("#continue", "Next: One lost message")
        self.browser.value(
            "localStorage['raft-levels'] = JSON.stringify({'lost-message': {best: 3}})")
        self.browser.driver.refresh()
        self.says("#continue", f"Next: {site.after('late-replicas')[0].title}")

    def test_the_front_page_leads_into_each_length_and_then_offers_to_continue(self):
        starts = [site.path()[1], site.path()[len(site.up_to(site.TEN_MINUTES))],
                  site.path()[len(site.evening())]]
        for number, step in enumerate(starts, 1):
            self.setUp()
            self.browser.driver.get(self.site)
            self.find(f"#lengths > a:nth-child({number})").click()
            self.arrives_at(site.address(step))

            self.browser.driver.get(self.site)
            self.says("#scene .next", "Continue")
            self.find("#scene .next").click()
            self.says("#continue", f"Next: {step.title}")

    def test_the_first_step_is_done_after_a_failover_also_without_its_next_link(self):
        self.browser.driver.get(self.site)
        self.find("#scene .go").click()
        self.says("#scene", "timed out, and leads")
        self.browser.driver.get(self.site + site.MAP)
        self.find(".committed")
        self.assertEqual(["cluster"], self.done())

    def test_a_level_is_skipped_and_stays_open(self):
        level, following = site.path()[1:3]
        self.browser.driver.get(self.site + site.address(level))
        self.says("#onward", "Skip")
        self.find("#onward").click()
        self.says("#title", following.title)
        self.browser.driver.get(self.site + site.MAP)
        self.says("#continue", f"Next: {following.title}")
        self.assertEqual([], self.done())

    def test_a_link_to_the_front_page_or_a_game_has_a_preview(self):
        for page in "", "levels", "playground":
            text = (SITE / page / "index.html").read_text(encoding="utf-8")
            self.assertRegex(text, '(?s)property="og:title".*property="og:description"|'
                                   'property="og:description".*property="og:title"', page)

    def test_the_end_of_a_length_is_announced(self):
        self.browser.driver.get(self.site + site.address(site.path()[2]))
        self.next_of(site.path()[2])
        self.assertIn("The first ten minutes end here", self.find("#said").text)
        self.browser.value("localStorage['write 6.9'] = JSON.stringify({isDone: true})")
        self.browser.driver.get(self.site + "write/?exercise=6.9")
        self.assertIn("The evening ends here", self.find("#next b").text)

    def win(self, level):
        for move in LEVELS[level]["solution"].split(", "):
            button = f'[data-move="{move}"]'
            if not self.browser.value(f"document.querySelector('{button}') !== null"):
                # A move such as "timeout 1" needs two clicks: on its verb, and then on a node.
                self.browser.click(f".hand .{move.split()[0]}")
            self.browser.click(button)

    def copied(self, button):
        self.follow(self.find(button))
        # The button copies a link, and shows its text in a field.
        return self.browser.wait_for("document.querySelector('.copied')?.value")

    def test_a_friend_takes_a_challenge_on_a_phone_and_sees_no_move_of_it(self):
        self.browser.driver.get(self.site + "levels/#two-votes")
        self.find("#board .node")
        self.win("two-votes")
        self.find("#onward").click()
        words, _, address = self.copied("#share button").partition(self.site)
        self.assertEqual("I elected two leaders in 6 moves. Can you? ", words)

        self.setUp()
        self.browser.begin_anew(headless.PHONE)
        self.browser.driver.get(self.site + address)
        self.assertIn("A friend elected two leaders in 6 moves. Can you?", self.find("#dare").text)
        self.find("#fold").click()  # "Play", below the level's introduction.
        self.win("two-votes")
        self.says("#verdict", "You matched your friend\u2019s 6.")
        self.check_page()

    def test_a_phone_plays_on_and_a_laptop_gets_its_progress_and_loses_none(self):
        self.browser.begin_anew(headless.PHONE)
        self.browser.driver.get(self.site + "levels/#two-votes")
        self.find("#board .node")
        self.win("two-votes")
        self.browser.value("localStorage['path cluster'] = 'passed'")
        self.browser.value("localStorage['write 6.5'] = JSON.stringify({text: 'of the phone'})")
        self.browser.driver.get(self.site + site.address(STEPS["6.4"]))
        self.find("#narrow a")
        # On a phone, the editor offers to play on (#narrow a), or a link for a laptop (#laptop).
        self.assertEqual([], self.browser.off_screen("#narrow a, #laptop"))
        address = self.copied("#laptop").removeprefix(self.site)
        self.find("#narrow a").click()
        self.says("#title", "Amnesia")

        self.setUp()
        self.browser.driver.get(self.site + address[:-9])  # The link is cut short.
        self.says("#carried", "This link is incomplete")
        self.browser.value("localStorage['raft-levels'] = JSON.stringify({twice: {best: 7}})")
        self.browser.value("localStorage['write 6.5'] = JSON.stringify({text: 'of the laptop', isDone: true})")
        self.browser.driver.get(self.site + address)
        self.find("#bring").click()  # Imports the link's progress.
        # The exercise replays the phone's win against the learner's function.
        self.says("#attack", "your 6 moves")
        self.assertEqual([], self.browser.value(SEEN % "#narrow"))
        kept = json.loads(self.browser.value("localStorage['write 6.5']"))
        self.assertEqual(["of the laptop", "of the phone"], [kept["text"], kept["former"][0]["text"]])
        self.browser.driver.get(self.site + site.MAP)
        self.find(".committed")
        self.assertEqual(["cluster", "level-2", "level-6", "6.5"], self.done())

    def test_an_address_with_an_unknown_name_says_so(self):
        for address, words in [("write/?exercise=9.9", "no exercise \u201c9.9"),
                               ("write/hunt.html?hunt=99", "no hunt \u201c99"),
                               ("playground/?mission=nothing", "no mission \u201cnothing"),
                               ("playground/?stage=1", "no stage \u201c1")]:
            self.browser.driver.get(self.site + address)
            self.assertIn(words, self.find(".unknown").text)
            self.assertEqual([], self.browser.off_screen(".unknown"))

    def test_arrow_keys_go_through_a_menu_of_pages_and_enter_opens_one(self):
        for address, menu in [("write/?exercise=6.4", "steps"), ("playground/?stage=6", "places"),
                              ("live/?stage=6", "stages")]:
            self.browser.driver.get(self.site + address)
            if menu == "places":  # The playground takes the focus once it has loaded.
                self.browser.wait_for("document.activeElement.matches('.prompt input')")
            wanted = self.browser.wait_for(f"{menu}.options[{menu}.selectedIndex + 2].value")
            self.browser.value(f"(window.isOld = true, {menu}.focus())")

            self.browser.press(headless.Keys.ARROW_DOWN, headless.Keys.ARROW_DOWN)
            self.assertEqual([True, wanted], self.browser.value(f"[window.isOld, {menu}.value]"))

            self.browser.press(headless.Keys.ENTER)
            self.browser.wait_for(f"!window.isOld && {menu}.value === {json.dumps(wanted)}")

    def test_the_editor_has_each_step_that_it_lists(self):
        offered = [one["id"] for file in ("exercises", "hunts") for one in json.loads((SITE / f"write/{file}.json").read_bytes())]
        listed = [one["id"] for one in json.loads((SITE / "write/steps.json").read_bytes())]
        self.assertCountEqual(offered, listed)


if __name__ == "__main__":
    unittest.main()
