#!/usr/bin/env python3
"""Tests ladder.py and the subcommands of `./practice hunt` that need no build."""
import contextlib
import io
import pathlib
import re
import tempfile
import unittest
from unittest import mock

from learn.hunts import hunts, judge, ladder
from learn.hunts.judge import Verdict
from learn.practice.course import Course, Failure
from learn.practice.mine import Mine
from learn.practice.progress import State

ROOT = pathlib.Path(__file__).resolve().parents[2]

FIRST, SECOND = ladder.HUNTS[:2]


class LadderTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.work = ladder.Work(Mine(pathlib.Path(scratch.name), Course(ROOT)))

    def finish(self, hunt):
        self.work.begin(hunt).write_text(hunt.solution, encoding="utf-8")
        self.work.progress.mark_done(hunt.exercise, hunt.solution)

    def marks(self):
        """Returns a character for the state of each of the first four hunts."""
        marks = {State.OPEN: " ", State.DONE: "\u2713", State.DONE_AFTER_SOLUTION: "s"}
        return "".join(marks[self.work.progress.state(hunt.exercise)] for hunt in ladder.HUNTS[:4])

    def output_of(self, *words):
        """Runs `./practice hunt WORDS`, and returns its output as one line."""
        with contextlib.redirect_stdout(io.StringIO()) as output:
            hunts.main(self.work, list(words), ROOT)
        return " ".join(output.getvalue().split())

    def test_the_names_of_learners_files_stay(self):
        self.assertEqual(
            "a_store b_lost_write 1_vote 2_boundaries c_sessions 3_reordering 4_crashes 5_figure_8 "
            "6_reads d_snapshots 7_invariants 8_shrinking e_members 9_checker".split(),
            [hunt.name for hunt in ladder.HUNTS])

    def test_a_label_names_a_hunt_and_its_progress(self):
        for label, hunt in zip("AB12C3456D78E9", ladder.HUNTS, strict=True):
            self.assertEqual((label, f"hunt-{label}"), (hunt.label, hunt.exercise.id))
            self.assertEqual((hunt, hunt), (ladder.get(label), ladder.get(label.lower())))

    def test_a_script_that_names_no_hunt_gets_the_first_open_one_with_a_number(self):
        self.finish(ladder.get("1"))
        with mock.patch.object(hunts, "Session") as session:
            self.output_of()
        self.assertEqual("2", session.call_args.args[-1].label)

    def test_a_task_begins_without_its_solution(self):
        for hunt in ladder.HUNTS:
            self.assertLess(len(hunt.start), len(hunt.solution))
            self.assertNotRegex(hunt.start + hunt.solution, r"// (solution|end)\n")

    def test_each_file_opens_with_its_task(self):
        for hunt in ladder.HUNTS:
            self.assertRegex(hunt.start, rf"\A// Hunt {hunt.label}: .+\n//\n// \w")

    def test_a_file_that_is_there_is_not_changed(self):
        self.work.begin(FIRST).write_text("mine")
        self.assertEqual("mine", self.work.begin(FIRST).read_text())

    def test_a_hunt_is_done_until_its_code_changes(self):
        self.finish(FIRST)
        file = self.work.begin(FIRST)
        file.write_bytes(b"\xef\xbb\xbf// A note.\r\n" + file.read_bytes().replace(b"\n", b"\r\n"))
        self.assertEqual(("\u2713   ", SECOND), (self.marks(), self.work.next_open()))

        file.write_text(FIRST.start, encoding="utf-8")
        self.assertEqual(("    ", FIRST), (self.marks(), self.work.next_open()))

    def test_the_list_says_whose_solution_was_seen(self):
        self.assertIn("an entry that it has", self.output_of("2", "solution"))
        self.finish(ladder.get("2"))
        self.assertEqual("   s", self.marks())

    def test_hints_are_for_the_hunt_or_for_one_bug(self):
        self.assertEqual(" ".join(FIRST.hints), self.output_of("a", "hint"))
        hints = ladder.get("2").bugs[1].hints
        self.assertEqual(f"{hints[0]} For one more: ./practice hunt 2 hint 2 2",
                         self.output_of("2", "hint", "2"))
        self.assertEqual(" ".join(hints), self.output_of("2", "hint", "2", str(len(hints))))

    def test_a_hint_is_about_a_bug_that_still_hides(self):
        def hints_after(verdict, keys=""):
            """Returns the hints on the screen after a verdict and these keys; "h" asks for a
            hint."""
            with mock.patch.object(hunts, "verdict_on", return_value=verdict):
                session.judge(None)
            for key in keys:
                session.press(key)
            session.show()
            page = "\n".join(session.terminal.show.call_args.args[0])
            return re.findall("^Hint: (.*)", page, re.M)

        for hunt in (hunt for hunt in ladder.HUNTS if hunt.bugs):
            terminal = mock.Mock(wrap=str.splitlines, is_interactive=False, key_lines=list,
                                 paint=lambda _, text: text)
            session = hunts.Session(self.work, terminal, ROOT, hunt)
            first, second = hunt.bugs[:2]
            self.assertEqual([*hunt.hints, f"Bug 1: {first.hints[0]}"],
                             hints_after(Verdict("", hidden=first, found=0), "hhh"))
            self.assertEqual([], hints_after(Verdict("", hidden=second, found=1)))
            nudge = [f"Bug 2: {second.hints[0]}"]
            self.assertEqual(nudge, hints_after(Verdict("", hidden=second, found=1), "h"))
            self.assertEqual(nudge, hints_after(Verdict("It does not compile")))
            self.assertEqual(nudge, hints_after(Verdict("", hidden=second, found=1)))
            self.assertEqual([], hints_after(Verdict("", found=len(hunt.bugs)), "h"))

    def test_an_added_bug_is_optional_only_for_an_older_file(self):
        for hunt in FIRST, SECOND:
            (phrase,) = hunt.added.values()
            self.work.begin(hunt)
            self.assertEqual([], self.work.optional_bugs(hunt, hunt.start))
            self.assertEqual(hunt.bugs[-1:], self.work.optional_bugs(hunt, f"// {phrase}"))

    def test_fields_in_the_order_of_figure_2_are_told_the_order_that_compiles(self):
        error = ("1_vote.cc:40:60: error: designator order for field "
                 "‘raft::hunt::Follower::Start::log’ does not match declaration order")
        self.assertIn("`.term`, `.log`, and then `.voted_for`", judge.advice_on(error))
        self.assertEqual("", judge.advice_on("1_vote.cc:1:9: error: expected ‘;’"))

    def test_a_wrong_command_is_told_why(self):
        for words, why in {"0": "A to E and 1 to 9", "1 hint 5": "has 4 bugs",
                           "B hint 3": "has 2 bugs,", "1 x": "no command",
                           "1 hint 1 9": 'no hint "9"', "1 hint 1 1 1": "no hint",
                           "record x": "only --server",
                           "record --server=x": "expected HOST:PORT"}.items():
            with self.assertRaisesRegex(Failure, why):
                self.output_of(*words.split())


if __name__ == "__main__":
    unittest.main()
