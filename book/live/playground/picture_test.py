#!/usr/bin/python3
"""Tests the playground's picture of the cluster in a real browser: picture_test.py DIRECTORY, which
make.sh has built. A "run" is a script of playground commands in a page of text."""
import html
import json
import re
import unittest

import headless

from book.live.playground.visitor import PHONE, SECONDS, Visitor
from book.site_case import SEEN, SITE
from learn.path import site

# Reads a picture as its viewer does: by the places, the colors and the strokes of its parts.
READ_PICTURE = """
const picture = arguments[0].querySelector(".picture");
const all = (selector) => [...picture.querySelectorAll(selector)];
const middleOf = (one) => {
  const {x, y, width, height} = one.getBoundingClientRect();
  return {x: x + width / 2, y: y + height / 2};
};
const nodes = all(".node:has(.disc)").map((one, i) => ({
  id: Number(one.querySelector(".id").textContent), ...middleOf(one.querySelector(".disc")),
  words: all(".role")[i].textContent,
  isCrossedOut: getComputedStyle(one.querySelector(".cross")).display !== "none",
  hasTwoRims: getComputedStyle(one.querySelector(".inner")).display !== "none"}));
const nearest = ({x, y}) => nodes.toSorted((a, b) =>
  Math.hypot(a.x - x, a.y - y) - Math.hypot(b.x - x, b.y - y))[0].id;
const endOf = (line, part) =>
  line.getPointAtLength(part * line.getTotalLength()).matrixTransform(line.getScreenCTM());
const cuts = all(".link.cut").flatMap((line) => {
  const [a, b] = [0, 1].map((part) => nearest(endOf(line, part)));
  return [[a, b], [b, a]];
});
for (const arrow of all(".one-way")) {  // It points along its own x axis, from the link's middle.
  const [tail, middle, head] = [-1, 0, 1].map(
    (x) => new DOMPoint(x, 0).matrixTransform(arrow.getScreenCTM()));
  const isOf = (a, b) => Math.hypot((a.x + b.x) / 2 - middle.x, (a.y + b.y) / 2 - middle.y) < 3 &&
    Math.abs(Math.hypot(b.x - a.x, b.y - a.y) - ((b.x - a.x) * (head.x - tail.x) +
      (b.y - a.y) * (head.y - tail.y)) / 2) < 1;
  for (const a of nodes) for (const b of nodes) if (a !== b && isOf(a, b)) cuts.push([a.id, b.id]);
}
return {nodes: nodes.map(({id, words, isCrossedOut, hasTwoRims}) =>
  [id, words, isCrossedOut, hasTwoRims]), cuts: cuts.sort(), links: all(".link").length};"""

# Defines clusterAfter(), which runs lines on an engine of its own, apart from the page's.
ENGINE = """
import {loadEngine} from "../playground/engine.js";
window.clusterAfter = async (name, lines) => {
  const answer = await loadEngine(await (await fetch(`../playground/${name}`)).arrayBuffer());
  return JSON.parse(lines.map((line) => answer(line)).at(-1)).at(-1).cluster;
}"""

# Wins that need only the menus of the picture. Each move is what to click, and what to choose.
WINS = {
    "three-leaders": [("Node 1", "cut 1"), ("Node 3", "cut 3"), ("Link 2\u20134", "heal 2 4"),
                      ("Node 4", "nominate 4")],
    "two-owners": [("Node 3", "cut 3"), ("Node 1", "cas lock absent alice"),
                   ("Node 1", "restart 1"), ("Node 3", "heal"), ("Node 1", "cas lock absent bob")],
    "lost-write": [("Node 3", "cut 3"), ("Node 1", "put color blue"), ("Node 1", "kill 1"),
                   ("Node 2", "wipe 2"), ("Node 3", "heal 3"), ("Node 3", "nominate 3"),
                   ("Node 3", "get color")]}


def picture_of(cluster):
    """Returns what READ_PICTURE must find for a report's cluster."""
    nodes = cluster["nodes"]
    term = " \u00b7 t{term}" if cluster["has_elections"] else ""
    return {"nodes": [[one["id"], ("{role}" + term).format(**one), not one["is_running"],
                       one["role"] == "leader"] for one in nodes],
            "cuts": sorted([one["from"], one["to"]] for one in cluster["cuts"]),
            "links": len(nodes) * (len(nodes) - 1) // 2}


class PictureTest(Visitor):
    def drawn(self, box):
        return self.browser.driver.execute_script(READ_PICTURE, box)

    def reported(self, program, lines):
        return picture_of(self.browser.driver.execute_script(
            "return clusterAfter(...arguments)", program, lines))

    def test_the_picture_of_each_run_in_the_chapters_agrees_with_the_engines_report(self):
        count = 0
        for page in sorted({step.page for step in site.path() if step.stretch}):
            address = page.replace(".md", ".html")
            runs = [json.loads(html.unescape(one)) for one in re.findall(
                r'data-run="([^"]+)"', (SITE / address).read_text("utf-8"))]
            if not runs:
                continue
            self.open(address, "article")
            self.browser.run_module(ENGINE)
            self.browser.wait_for("document.querySelector('.stop.own')")  # step.js has run.
            self.browser.value("document.querySelectorAll('.options li:first-child button')"
                               ".forEach((one) => one.click())")
            self.browser.value(
                "document.querySelectorAll('details:has([data-run])').forEach((d) => d.open = 1)")
            for number, run in enumerate(runs):
                with self.subTest(page, script=run["script"]):
                    box = f"document.querySelectorAll('[data-run]')[{number}]"
                    # The run plays once when it is seen, and the reader skips that.
                    self.browser.wait_for(
                        f"({box}.scrollIntoView(), {box}.querySelector('.disc'))", SECONDS)
                    found = self.browser.driver.execute_script(
                        f"{box}.querySelectorAll('.player button')[3].click();" + READ_PICTURE,
                        self.browser.value(box))
                    self.assertEqual(
                        self.reported(run["program"], run["before"] + run["script"]), found)
                    count += 1
        print(f"{count} pictures")
        self.assertGreater(count, 0)

    def test_the_picture_shows_cuts_of_one_direction_and_new_and_dead_nodes(self):
        self.open("playground/?stage=8")
        self.browser.run_module(ENGINE)
        lines = ["cluster 3"]
        for line in ["nominate 1; add 4 9", "cut 1 to 3; cut 9 to 2; cut 2 4", "kill 2",
                     "cut 4; nominate 4", "cut 3 to 1; heal 1 to 3", "cluster 1", "undo"]:
            self.type(line)
            self.browser.value("document.querySelectorAll('.player button')[3].click()")
            lines.append(line)
            self.assertEqual(self.reported("stage8.wasm", lines),
                             self.drawn(self.find(".playground")), line)
        self.check_page()

    def messages_are(self, labels):
        self.browser.wait_for(f"`${{{SEEN % '.msg'}.map((one) => one.textContent).sort()}}` === "
                              + json.dumps(",".join(labels)))

    def test_a_reader_steps_through_the_sentences_and_sees_the_messages_of_each(self):
        self.open("playground/?stage=6")
        self.type("cut 3")
        self.type("nominate 1")
        self.assertEqual(2, len(self.texts("td.committed")))  # The table does not wait.
        self.browser.wait_for("document.querySelector('.present')")  # It has played to its end.

        for _ in range(3):
            self.control("\u2039 Back")
        self.assertEqual(["Node 1 starts term 1, and asks for votes."], self.texts("p.now"))
        self.messages_are(["vote?", "\u2715 vote?"])
        self.assertEqual(["Looking back", "\u2715: lost"], self.texts(".moment, .key-of-messages"))
        self.assertEqual("candidate \u00b7 t1", self.texts(".picture .role")[0])
        self.assertNotIn("node 1 leads", self.find(".stories").text)
        self.control("Step \u203a")
        self.messages_are(["yes"])
        self.says(".picture .role", "leader")
        self.control("Skip")
        self.messages_are([])
        self.check_page()

    def test_nothing_moves_for_a_reader_who_prefers_reduced_motion(self):
        self.browser = headless.Browser(reduces_motion=True)
        self.addCleanup(self.browser.close)
        self.open("playground/?stage=6")

        self.type("nominate 1")
        self.assertEqual([1, 0], [len(self.texts(one)) for one in (".present", ".msg")])
        # The messages are at their ends within the click itself.
        self.assertEqual(["#1", "#1", "yes", "yes"], self.browser.value(
            "(document.querySelector('.player button').click(),"
            " [...document.querySelectorAll('.msg')].map((one) => one.textContent).sort())"))

    def choose(self, target, command):
        """Clicks on a node or a link, and then on a command."""
        self.click_on(self.browser.value(f"document.querySelector('[aria-label=\"{target}\"]')"))
        self.await_report(self.button(".choices b", command).click)
        self.assertIn(command, self.texts(".typed b"))

    def win(self, name):
        for target, command in WINS[name]:
            self.assertEqual([], self.texts(".judged.won"))
            self.choose(target, command)
        self.find(".judged.won")

    def test_missions_are_won_with_only_the_picture_and_get_a_stamp(self):
        for size in headless.LAPTOP, PHONE:
            self.browser.begin_anew(size)
            for name, moves in WINS.items():
                with self.subTest(name, size=size):
                    self.open(f"playground/?mission={name}")
                    self.win(name)
                    self.find(".stamp")  # It fades in, so the driver may not read it yet.
                    self.says(".stamp", f"{len(moves)} moves")
                    self.check_page()

    def test_after_a_win_the_menu_has_the_command_that_the_lesson_suggests(self):
        self.open("playground/?mission=three-leaders")
        self.win("three-leaders")
        self.assertIn("put color red at 1", self.find(".lesson").text)
        self.button(".keys button", "put")

        self.choose("Node 1", "put color red at 1")

    def test_a_client_can_ask_for_a_lock_that_another_one_holds(self):
        self.open("playground/?mission=two-owners")
        self.choose("Node 1", "cas lock absent alice")

        self.choose("Node 1", "cas lock absent bob")

        stores = self.texts(".state-of > .store:not(.sessions)")
        self.assertEqual([True] * 3, ["alice" in one and "bob" not in one for one in stores])
        self.assertEqual([], self.texts(".judged.won"))

    def test_a_friend_takes_a_challenge_and_sees_no_move_of_it(self):
        self.open("playground/?mission=three-leaders")
        self.type("cut 5; show leaders; undo")  # None of these counts.
        self.win("three-leaders")
        self.browser.driver.execute_script(
            "arguments[0].click()", self.button(".lesson button", "Challenge a friend"))
        message = self.browser.wait_for("document.querySelector('.copied')?.value")
        words, _, address = message.partition(self.site)
        self.assertEqual("I won \u201cThree leaders at once\u201d in 4 moves. Can you? ", words)

        self.setUp()
        self.open(address)
        self.assertIn("in 4 moves. Can you?", self.find("#dare").text)
        self.win("three-leaders")
        self.says(".score", "You matched your friend\u2019s 4.")

    def test_a_menu_offers_only_what_the_mission_permits_and_works_by_keyboard(self):
        keys = headless.Keys
        self.open("playground/?mission=three-leaders")
        self.browser.value("document.querySelector('.picture [tabindex=\"0\"]').focus()")

        self.browser.press(keys.ARROW_RIGHT, keys.ENTER)
        self.find(".choices")
        self.assertEqual(["get color at 2", "nominate 2", "cut 2", "heal 2", "heal", "wait 3s"],
                         self.texts(".choices b"))
        self.browser.press(keys.ESCAPE, keys.ARROW_LEFT, keys.ARROW_LEFT, " ")
        self.says(".choices", "Link 4\u20135")
        self.await_report(lambda: self.browser.press(keys.ARROW_DOWN, keys.ENTER))
        self.assertEqual("cut 4 to 5", self.texts(".typed b")[-1])

    def test_a_click_on_a_node_takes_over_a_questions_run_but_not_its_set_up(self):
        step = next(one for one in site.path() if one.stretch and one.stretch.predictions
                    and one.stretch.predictions[0].set_up
                    and not one.stretch.predictions[0].changes)
        self.open(site.address(step), ".options button")
        self.browser.value(f"{SEEN % '.options'}[0].scrollIntoView()")
        self.find("[data-run] .disc")
        self.assertEqual([], self.texts("[data-run*=\"true\"] .picture [role=button]"))

        self.browser.value(f"{SEEN % '.options button'}[0].click()")
        self.click_on(self.find(".options + details .node[role=button]"))
        self.await_report(self.button(".choices b", "restart 1").click)

        table = self.texts(".taken .nodes")
        self.open(self.find(".taken .offer a").get_attribute("href").removeprefix(self.site))
        self.control("Skip")
        self.assertEqual(table, self.texts(".nodes"))


if __name__ == "__main__":
    unittest.main()
