#!/usr/bin/env python3
"""Tests that a learner who begins with chapter 0 misses no step of the evening: in the table, and
in the web site's "Next" links. path_test.py walks the same way in a terminal."""
import json
import shutil
import subprocess
import unittest

from learn.path import site, table

ROUTE = site.route()
CHAPTERS = [step for step in ROUTE if step.length == table.WHOLE_COURSE]
EVENING = site.evening()[1:]  # Everybody takes the first step.

# Reads the "Next" links by step, the first step, and the contents of localStorage. Follows the
# links as the site's pages do, skipping each step, and prints the stops on the way.
FOLLOW = """
import {readFileSync} from "node:fs";
import {follow, onWay} from "./learn/web/path.js";
const [links, first, items] = JSON.parse(readFileSync(0, "utf-8"));
Object.defineProperty(globalThis, "localStorage", {value: {
  getItem: (key) => items[key] ?? null, setItem: (key, text) => items[key] = text}});
const stops = [];
for (let stop = first; stop && stops.length < 1000;) {
  stops.push(stop);
  const link = onWay(links[stop]);
  follow(link, "skipped");
  stop = link.to;
}
console.log(JSON.stringify(stops));
"""


class TableTest(unittest.TestCase):
    def test_the_chapters_offer_each_step_of_the_evening_once(self):
        self.assertCountEqual([step.id for step in EVENING],
                              [step.id for step in CHAPTERS if step.is_repeat])

    def test_an_exercise_of_the_evening_is_offered_after_a_lesson_that_sends_the_reader_to_it(self):
        text = ""
        for step in CHAPTERS:
            text = step.stretch.text if step.stretch else text
            if step.is_repeat and step.kind in ("exercise", "hunt"):
                name = step.command.removeprefix("./practice ")
                self.assertRegex(text, rf"it yourself:\*\* .*[ `]{name}`", step.id)

    def test_the_level_without_an_election_follows_the_lesson_that_names_it(self):
        at = next(at for at, step in enumerate(CHAPTERS) if step.name == "one-crash")
        self.assertIn("[One crash]", CHAPTERS[at - 1].stretch.text)

    def test_the_levels_that_explain_the_controls_come_first(self):
        order = [step.name for step in CHAPTERS if step.kind == "level"]
        for before, after in (("lost-message", "election"), ("election", "slow-disk"),
                              ("election", "two-votes"), ("repair", "ghost"),
                              ("ghost", "figure-8")):
            self.assertLess(order.index(before), order.index(after))


@unittest.skipUnless(shutil.which("node"), "nodejs is not installed")
class SiteTest(unittest.TestCase):
    def expect_walk(self, expected, storage):
        links = {step.stop: site.next_of(step.id) for step in ROUTE if step.in_browser}
        stops = [step.stop for step in expected if step.in_browser]
        output = subprocess.check_output(
            ["node", "--input-type=module", "--eval", FOLLOW], cwd=site.COURSE.root,
            encoding="utf-8", input=json.dumps([links, stops[0], storage]))
        self.assertEqual(stops, json.loads(output))

    def test_next_leads_from_chapter_0_through_each_step_of_the_evening(self):
        self.expect_walk(CHAPTERS, {})

    def test_next_leads_through_the_evening_and_offers_what_was_skipped_again(self):
        self.expect_walk(ROUTE, {})

    def test_a_step_that_is_done_is_not_offered_again(self):
        done = {"level-12", "6.4", "full-buffers"}
        self.expect_walk([step for step in CHAPTERS if step.id not in done], {
            "raft-levels": '{"repair": {"best": 9}, "ghost": {"best": 0}}',
            "write 6.4": '{"isDone": true}', "path full-buffers": "passed"})


if __name__ == "__main__":
    unittest.main()
