#!/usr/bin/env python3
"""Tests the playground's screen in a terminal, with correct and with faulty learner's functions in
its engine.

main_test.py stage6_election/practice_playground.json
"""
import contextlib
import io
import os
import pathlib
import re
import tempfile
import unittest
from unittest import mock

from learn import markdown
from learn.playground import building
from learn.playground.engine import Engine
from learn.playground.screen import Screen
from learn.practice import given_kits, kits, mistakes, play
from learn.practice.course import Course, Failure
from learn.practice.mine import Mine
from learn.practice.progress import Progress, State
from learn.practice.terminal import Terminal

ROOT = pathlib.Path(__file__).resolve().parents[2]
COURSE = Course(ROOT)

# A body for exercise 6.4. Node 2 fails in a different way in each term. Otherwise it grants every
# vote.
FAILING_VOTER = """\
  std::cout << "asked by " << from << "\\n";
  if (options_.id == 2) {
    static std::vector<int> nothing;
    static int* volatile nowhere = nullptr;
    CHECK(args.term != 1);
    if (args.term == 2) *nowhere = 1;
    if (args.term == 3) nothing.at(0) = 1;
    if (args.term == 4) handle(from, args);
    if (args.term == 5) fatal("no way");
    if (args.term == 6) std::exit(0);
    while (args.term == 7) nowhere = nullptr;
  }
  send(from, RequestVoteResult{.term = args.term, .vote_granted = true});
"""


class PlaygroundTest(unittest.TestCase):
    def setUp(self):
        self.enterContext(mock.patch.dict(os.environ, COLUMNS="80", LINES="24"))
        self.mine = Mine(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())), COURSE)
        self.output = self.mine.build / "output.txt"
        self.terminal = Terminal()
        self.terminal.has_colours = self.terminal.can_clear = False

    def start(self, number="", body=""):
        """Starts an engine in which `body` is the learner's function of exercise `number`."""
        done = [COURSE.get(number)] if number else []
        for exercise in done:
            file = self.mine.file(exercise)
            file.parent.mkdir(parents=True)
            file.write_text(mistakes.file_with(exercise, {exercise.functions[0]: body}))
        program = self.mine.build / "playground"
        given = kits.load_kits(KITS.resolve(), "stage6_election")
        compiler = kits.Workbench(COURSE, self.mine.build)
        self.assertEqual(done, building.link(compiler, self.mine, given, done, program))
        self.screen = Screen(self.terminal, self.enterContext(Engine(program, self.output)))

    def shown(self, line):
        """Runs the line, and returns what the screen prints."""
        with contextlib.redirect_stdout(io.StringIO()) as text:
            self.screen.run(line)
        return text.getvalue()

    def said(self, line):
        """Runs the line, and returns what the screen prints, with all white space collapsed."""
        return " ".join(self.shown(line).split())

    def run_script(self, data):
        self.start()
        with (mock.patch("sys.stdin", io.TextIOWrapper(io.BytesIO(data))),
              contextlib.redirect_stdout(io.StringIO()) as text):
            self.screen.interact()
        return text.getvalue()

    def test_a_script_may_have_a_byte_order_mark_and_windows_line_ends(self):
        script = "cluster 3\n\nnominate 1  # é\n"
        self.assertEqual(self.run_script(script.encode()),
                         self.run_script(script.replace("\n", "\r\n").encode("utf-8-sig")))

    def test_a_script_that_is_not_utf_8_is_refused(self):
        for encoding in "utf-16", "utf-16-le", "cp1252":
            with self.subTest(encoding), self.assertRaisesRegex(Failure, "not UTF-8"):
                self.run_script("cluster 3  # é\n".encode(encoding))

    def test_the_manuals_example_is_what_the_playground_shows(self):
        manual = (ROOT / "docs/playground.md").read_text(encoding="utf-8")
        example = markdown.fences(manual, "text")[0].text
        self.start()
        self.shown("cluster 3")

        shown = self.shown(";".join(re.findall(r"^  > (.+?)(?:  |$)", example, re.MULTILINE)))

        self.assertEqual(example + "\n", shown)

    def test_a_cluster_that_has_lost_its_leader_says_how_to_elect_one(self):
        self.start()
        self.assertNotIn("nominate N", self.said("cluster 3; nominate 2"))

        self.assertIn("nominate N", self.said("kill 2"))
        self.assertIn("nominate N", self.said("wait 1s"))
        self.assertNotIn("nominate N", self.said("nominate 1"))

    def test_a_finished_exercise_displaces_those_whose_functions_it_has_too(self):
        with mock.patch.object(Progress, "state", return_value=State.DONE):
            # Exercise 6.14 has the function of 6.2 too, and a program can link only one version.
            used = {one.id for one in play.finished(self.mine, "stage6_election")}

        self.assertEqual({"6.14"}, used & {"6.2", "6.14"})

    def test_a_mistake_ends_its_line(self):
        self.start()

        said = self.said("cluster 3; kil 1; kill 2")

        self.assertIn("Did you mean kill?", said)
        self.assertNotIn("down", said)

    def test_the_help_and_the_prompt_fit_the_window(self):
        self.start()

        lines = self.shown("help").splitlines()[1:]

        # Stage 8 has three more commands than this engine's stage 6.
        self.assertLessEqual(len(lines) + 3 + len(["prompt"]), 24)
        self.assertLess(max(map(len, lines)), 80)

    def test_the_help_of_one_command_has_its_details_and_fits_the_window(self):
        self.start()

        self.assertIn("to freeze a node, cut it off", self.said("help cut"))
        self.assertNotIn("freeze", self.said("help"))
        for command in "put", "cas", "nominate", "cluster", "help":
            lines = self.shown(f"help {command}").splitlines()
            self.assertLessEqual(len(lines) + len(["prompt"]), 24)
            self.assertLess(max(map(len, lines)), 80)

    def test_a_new_table_replaces_the_old_one_but_not_the_story(self):
        self.start()
        self.terminal.can_clear = True
        below_the_story = self.shown("cluster 3").count("\n") - 1

        shown = self.shown("kill 1")

        # The escape sequences move the cursor up, and erase the rest of the screen.
        self.assertTrue(shown.startswith(f"\r\x1b[{below_the_story}A\x1b[J  > kill 1"))

    def test_a_function_that_fails_takes_down_only_its_node(self):
        self.start("6.4", FAILING_VOTER)
        self.shown("cluster 3")

        for death in (r"crashes: raft_election.cc:\d+: CHECK failed: args.term != 1",
                      "crashes: it uses memory that is not its own",
                      "crashes: vector::_M_range_check",
                      "crashes: it uses memory that is not its own",
                      "crashes: no way",
                      r"crashes\.",
                      "is stopped: one of its functions does not return"):
            said = self.said("restart 1 2; nominate 1; put color red")

            self.assertRegex(said, f"node 1 leads. Node 2 {death}.* → ok .* crashed")
        self.assertRegex(self.said("restart 2; undo"), "2 crashed")
        self.assertIn("asked by 1", self.output.read_text())

    def test_a_node_has_heard_the_vote_on_which_it_crashes(self):
        self.start("6.8", "  std::abort();\n")  # It runs when a candidate becomes the leader.

        self.assertIn("Node 2 votes for it. With 2 votes, node 1 is not elected. Node 1 crashes.",
                      self.said("cluster 2; nominate 1"))

    def test_a_node_that_never_rests_is_stopped(self):
        # This function always has another disk write to do.
        self.start("6.10", "  is_writing_ = true;\n  return Write();\n")

        self.assertIn("Node 1 is stopped: it never comes to rest.", self.said("cluster 3"))

    def test_a_refusal_that_has_no_reason_is_given_none(self):
        self.start("6.5", "  return false;\n")  # No candidate's log counts as up-to-date.

        self.assertIn("Node 2 refuses. Node 3 refuses. With only its own vote, node 1 is not",
                      self.said("cluster 3; nominate 1"))


if __name__ == "__main__":
    KITS = given_kits.take("a kit is linked without a sanitizer's library")
    unittest.main()
