#!/usr/bin/python3
"""Tests the playground in a real browser: page_test.py DIRECTORY, which make.sh has built.

A "run" is a script of playground commands in a page of text, and its "recording" is the output that
the page's Markdown shows for it. A visitor can "take over" a run, and type further commands."""
import gzip
import html
import json
import re
import unittest

import headless

from book.live.playground.visitor import PHONE, SECONDS, Visitor
from book.site_case import SEEN, SITE
from learn.path import site
from learn.playground import missions, recording

GZIP_BYTES_MAX = 200_000
TIMES = 100  # how often each run is repeated, to show that it is deterministic
MISSIONS = missions.load(site.COURSE.root)
EXERCISES = {one["id"]: one for one in json.loads((SITE / "write/exercises.json").read_bytes())}
# The questions that ask a reader to predict a run's output, each with its step of the path. One may
# have `changes` to the course's code, and either a playground `run` or `blocks` of shell commands.
QUESTIONS = [(step, question) for step in site.path() if step.stretch
             for question in step.stretch.predictions]

# Defines repeat(), which runs a script many times, each on a new engine, and returns the distinct
# outputs.
REPEAT = """
import {loadEngine} from "./engine.js";
window.repeat = async (name, lines, times) => {
  const program = await WebAssembly.compileStreaming(fetch(name)), outputs = new Set();
  for (let i = 0; i < times; ++i) outputs.add(`[${lines.map(await loadEngine(program))}]`);
  return [...outputs];
}"""


class Replies:
    """A fake engine that returns the replies recorded in the browser."""

    def __init__(self, output):
        self.replies = iter(json.loads(output))

    def run(self, _):
        return next(self.replies)


class PlaygroundTest(Visitor):
    def tap(self, command):
        """Gives a command by buttons alone."""
        for word in re.findall(r"hang disk|\S+", command):
            self.button(".keys button", word).click()
        self.await_report(self.find(".prompt .go").click)

    def loaded(self):
        return {one.removeprefix(self.site) for one in self.browser.value(
            "performance.getEntriesByType('resource').map(({name}) => name)")}

    def test_each_run_of_the_text_gives_its_recording_every_time(self):
        self.open("playground/")
        self.browser.run_module(REPEAT)
        self.browser.driver.set_script_timeout(SECONDS)
        count = 0
        for page in sorted({step.page for step in site.path() if step.stretch}):
            made = (SITE / page).with_suffix(".html").read_text("utf-8")
            marked = re.findall(r'data-run="([^"]+)"', made)
            recorded = recording.find((site.COURSE.root / page).read_text("utf-8"))
            for text, block in zip(marked, recorded, strict=True):
                run, count = json.loads(html.unescape(text)), count + 1
                with self.subTest(page, line=block.line):
                    output, = self.browser.driver.execute_script(
                        "return repeat(...arguments)",
                        run["program"], run["before"] + run["script"], TIMES)
                    # "before" is the commands that set the cluster up. A take is the result of a
                    # script.
                    engine = Replies(output)
                    before = recording.play(engine, run["before"]) if run["before"] else None
                    take = recording.play(engine, run["script"], before)
                    self.assertEqual(block.lines, take.as_on_a_page())
        print(f"{count} runs, each {TIMES} times")
        self.assertGreater(count, 0)

    def test_each_stage_and_mission_needs_at_most_200_kb_and_no_compiler(self):
        for query, stage in [*((f"stage={one}", one) for one in range(2, 9)),
                             *((f"mission={one.name}", one.stage) for one in MISSIONS.values())]:
            self.open(f"playground/?{query}")
            self.assertIn("→", self.type("show leaders"))
            # The page's own list of loaded resources lacks itself, and what its worker loads.
            names = self.loaded() | {f"playground/{one}" for one in (
                "index.html", "worker.js", "engine.js", "system.js", f"stage{stage}.wasm")}
            self.assertEqual([], [one for one in names if one.startswith("write/")])
            size = sum(len(gzip.compress((SITE / one).read_bytes())) for one in names)
            print(f"{query}: {size} bytes with gzip")
            self.assertLessEqual(size, GZIP_BYTES_MAX, query)

    def test_the_prompt_has_a_history_help_and_undo(self):
        self.open("playground/?stage=6")
        self.assertIn("Did you mean nominate?", self.type("nominat 1"))
        self.type("nominate 1; put color red; cut 1; put color blue")
        self.assertEqual(["t1 blue, stored"], self.texts("td.stored"))
        self.assertEqual(["Faults: node 1 is cut off"], self.texts(".faults"))
        self.type("undo")
        self.assertEqual([], self.texts("td.stored"))
        self.assertIn("takes back", self.type("help"))
        self.assertIn("before \"cut 1\"", self.type(headless.Keys.UP * 3 + headless.Keys.DOWN))
        self.assertIn("There is no command", self.type(headless.MARKUP))
        self.assertIn("to freeze a node, cut it off", self.type("help cut"))
        self.check_page()

    def test_the_table_names_the_sides_of_a_partition(self):
        self.open("playground/?stage=6")
        self.type("cluster 5; cut 1 3; cut 1 4; cut 2 3; cut 2 4; cut 5; kill 5")
        self.assertEqual(["Faults: node 5 is cut off, the network is split: 1, 2 | 3, 4"],
                         self.texts(".faults"))

    def test_the_table_has_the_sessions_and_the_engines_notes(self):
        self.open("playground/?stage=8")

        self.type("nominate 1; kill 3; put color red as alice 1; snapshot 1")
        self.type("put color red as alice 1")

        self.assertEqual(["t1 red as alice 1, committed"] * 3, self.texts("td:has(small)"))
        self.assertEqual(["sessions: alice 1: ok"] * 2, self.texts(".sessions"))
        self.assertEqual(["Node 1 has kept entry 2 in memory, for a follower that was behind."],
                         self.texts(".remark"))
        self.check_page()

    def answer(self, step, question):
        """Answers the step's questions up to this one."""
        self.open(site.address(step), ".options button")
        for _ in range(step.stretch.predictions.index(question) + 1):
            self.browser.value(f"{SEEN % '.options button:enabled'}[0].click()")
        self.browser.value(f"{SEEN % '.options + details'}.at(-1).scrollIntoView()")

    def test_a_question_shows_its_table_and_is_taken_over_only_after_the_verdict(self):
        step, question = next(one for one in QUESTIONS if one[1].changes and one[1].run)
        self.open(site.address(step), ".options button")
        self.assertNotIn("Take over", " ".join(self.texts(".options + details button")))
        self.answer(step, question)
        run = f"{SEEN % '.options + details'}.at(-1)"
        self.browser.wait_for(f"{run}.querySelector('.offer button')").click()
        self.browser.wait_for("document.activeElement.matches('.prompt input')")
        table = self.texts(".taken td, .taken .machine")
        self.type("cluster 1")
        self.type("undo")  # It replays the question's commands on the changed code.
        self.assertEqual(table, self.texts(".taken td, .taken .machine"))
        self.check_page()

    def test_a_page_loads_no_engine_for_a_step_that_it_hides(self):
        step = next(one for one in site.path()
                    if one.stretch and not any(recording.find(one.stretch.text))
                    and any(recording.find((site.COURSE.root / one.page).read_text("utf-8"))))
        self.open(site.address(step), "a.next")
        self.browser.driver.execute_async_script(
            "requestAnimationFrame(() => setTimeout(arguments[0]))")
        self.assertEqual([], [one for one in self.loaded() if one.endswith(("worker.js", ".wasm"))])

    def test_a_run_on_real_processes_shows_its_set_up_on_request(self):
        step, question = next(one for one in QUESTIONS
                              if "source learn/shell.sh" in str(one[1].blocks))
        self.answer(step, question)
        run = f"{SEEN % '.options + details'}.at(-1)"
        self.assertNotRegex(self.browser.value(f"{run}.innerText"), r"shell\.sh|\$ finish")
        self.browser.value(f"{run}.querySelector('.aside summary').click()")
        self.assertRegex(self.browser.value(f"{run}.innerText"), "source learn/shell.sh .* finish")

    def test_each_mission_is_won_by_keyboard_and_only_a_win_is_progress(self):
        for mission in MISSIONS.values():
            with self.subTest(mission.name):
                self.open(f"playground/?mission={mission.name}")
                self.browser.value("document.querySelector('#next a').click()")
                self.open(f"playground/?mission={mission.name}")
                self.assertEqual("skipped", self.browser.value(
                    f"localStorage['path mission-{mission.name}']"))
                self.browser.press("hint", headless.Keys.ENTER)
                self.assertEqual([mission.hints[0].replace("`", "")], self.texts(".hint"))
                for line in mission.solution:
                    self.assertEqual([], self.texts(".lesson"))
                    self.type(line)
                self.find(".judged.won")
                self.find(".lesson a.next")
        self.open(site.MAP, ".committed")
        self.assertCountEqual([f"mission-{name}" for name in MISSIONS], self.done())

    def test_each_mission_is_won_by_buttons_on_a_phone(self):
        self.browser.begin_anew(PHONE)
        for mission in MISSIONS.values():
            with self.subTest(mission.name):
                self.open(f"playground/?mission={mission.name}")
                for line in mission.solution:
                    for command in line.partition("#")[0].split(";"):
                        self.tap(command)
                self.find(".judged.won")
                self.check_page()

    def keep(self, texts):
        """Stores each text as the passed solution of its exercise."""
        self.open(site.MAP, "a")
        for name, text in texts.items():
            work = json.dumps({"text": text, "passed": text, "isDone": True})
            self.browser.value(f"localStorage['write {name}'] = {json.dumps(work)}")

    def test_a_function_that_crashes_or_loops_takes_down_only_its_node(self):
        def in_node_2(name, line):
            solution = EXERCISES[name]["solution"]
            return solution.replace("{\n", f"{{\nif (options_.id == 2) {line}\n", 1)

        for line, story in [("CHECK(false);", "Node 2 crashes: "),
                            ("while (true) {}", "Node 2 is stopped: .* does not return")]:
            self.keep({"6.4": in_node_2("6.4", line), "6.9": EXERCISES["6.9"]["solution"]})
            self.browser.value("localStorage.removeItem('compiler')")
            self.open("playground/?stage=6")
            self.find("#code button").click()  # The compiler loads only on request.
            self.browser.wait_for("/your functions of/.test(code.textContent) && "
                                  "document.activeElement.matches('.prompt input')", SECONDS)
            self.assertRegex(self.type("nominate 1"), f"node 1 leads.*{story}")
            self.assertIn("→ ok", self.type("put color red"))

    def test_a_function_that_fails_its_check_is_watched_breaking_a_guarantee(self):
        self.open("write/?exercise=6.4", "#claims li")
        self.browser.click("#run")
        self.browser.wait_for("document.querySelector('#verdict.bad') && !run.disabled", SECONDS)
        self.browser.click("#verdict > .more button")
        self.browser.wait_for("document.activeElement.matches('.prompt input')", SECONDS)
        self.assertIn("Election Safety is broken", self.find(".judged.lost").text)
        self.assertIn("as it was before", self.type("undo"))


if __name__ == "__main__":
    unittest.main()
