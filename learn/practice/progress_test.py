#!/usr/bin/env python3
"""Tests which exercises count as done after edits, and which exercise comes next.

The fake course has three exercises: Node::first(), second() and third().
"""
import pathlib
import tempfile
import unittest

from learn.practice import fake_course, mine
from learn.practice.course import Failure
from learn.practice.progress import Progress, State

WRITTEN = """\
#include "course/node_head.h"
namespace raft {
static int two() { return 2; }
static int mine() { return two() - 1; }
int Node::first(int a) { return a + mine(); }
int Node::second() { return 2; }
}
"""


class ProgressTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.course = fake_course.make(pathlib.Path(scratch.name) / "tree")
        self.mine = mine.Mine(pathlib.Path(scratch.name) / "mine", self.course)
        self.mine.prepare()
        self.progress = Progress(self.mine)
        self.first, self.second, self.third = self.course.exercises
        self.file = self.mine.file(self.first)
        self.save(WRITTEN)

    def save(self, text):
        self.file.parent.mkdir(exist_ok=True)
        self.file.write_text(text)

    def mark_done(self, exercise):
        self.progress.mark_done(exercise, self.mine.text_of(exercise))

    def done_flags(self):
        """Returns, for each exercise, whether it is done."""
        return [self.progress.state(one) != State.OPEN
                for one in self.course.exercises]

    def test_a_function_is_done_until_its_code_changes(self):
        self.mark_done(self.first)
        self.save("// A comment.\n" + WRITTEN.replace("{ return a", "{\n  return a"))
        self.assertEqual([True, False, False], self.done_flags())
        self.save(WRITTEN.replace("a + mine", "a - mine"))
        self.assertEqual([False, False, False], self.done_flags())

    def test_a_stored_digest_stays_valid(self):
        self.save(WRITTEN.replace("a + mine()", 'a || mine() == *"||"'))
        # Learners' files have this digest for that code, so it must not change.
        (self.mine.path / "progress.txt").write_text("0.1 done 43a58433efdc\n")
        self.assertEqual([True, False, False], self.done_flags())

    def test_a_helper_that_changes_opens_the_exercises_that_call_it(self):
        self.mark_done(self.first)
        self.mark_done(self.second)
        self.save(WRITTEN.replace("two() { return 2; }", "two() { return 3; }"))
        self.assertEqual([False, True, False], self.done_flags())

    def test_what_was_saved_during_a_check_is_not_done(self):
        checked = self.mine.text_of(self.first)
        self.save(WRITTEN.replace("a + mine", "a - mine"))
        self.progress.mark_done(self.first, checked)
        self.assertEqual(State.OPEN, self.progress.state(self.first))

    def test_what_fails_is_done_no_more(self):
        self.mark_done(self.first)
        self.progress.mark_wrong(self.first, self.mine.text_of(self.first))
        self.assertEqual(State.OPEN, self.progress.state(self.first))

    def test_the_next_exercise_is_behind_the_last_one_and_skipped_ones_follow(self):
        chosen = self.course.exercises
        self.assertEqual(self.first, self.progress.next_open(chosen))
        self.assertEqual(self.third, self.progress.next_open(chosen, self.second))
        self.assertEqual(self.first, self.progress.next_open(chosen, self.third))
        for exercise in self.first, self.second:
            self.mark_done(exercise)
        self.assertIsNone(self.progress.next_open(chosen, self.third))

    def test_a_byte_order_mark_and_windows_line_ends_lose_no_note(self):
        self.progress.path.write_bytes("a done unjudged\r\nb done unjudged\r\n".encode("utf-8-sig"))
        self.assertEqual([True, True], [*map(self.progress.is_step_done, "ab")])

    def test_notes_that_are_not_utf_8_are_refused_and_not_overwritten(self):
        for encoding in "utf-16", "utf-16-le":
            saved = "a done unjudged\n".encode(encoding)
            self.progress.path.write_bytes(saved)
            with self.assertRaisesRegex(Failure, "progress.txt: line 1 is not UTF-8"):
                self.progress.mark_step_done("b")
            self.assertEqual(saved, self.progress.path.read_bytes())

    def test_a_file_that_can_not_be_read_stops_no_page(self):
        # A page is a screen of ./practice, which needs these two results.
        self.mark_done(self.first)
        self.file.write_bytes(WRITTEN.encode("utf-16"))
        self.assertEqual([False, False, False], self.done_flags())
        # An editor opens at line 1 if the function can't be found.
        self.assertEqual(1, self.mine.line_of(self.first))


if __name__ == "__main__":
    unittest.main()
