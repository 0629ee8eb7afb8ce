#!/usr/bin/env python3
"""Tests that a solution which is stored under an outdated signature keeps its text and its tick,
and that a check says how to correct it."""
import pathlib
import tempfile
import unittest

from learn.practice import verdicts, written
from learn.practice.course import Course
from learn.practice.kits import Workbench
from learn.practice.mine import Mine
from learn.practice.progress import Progress, State

COURSE = Course(pathlib.Path(__file__).resolve().parents[2])

# For each exercise, a function's text. The tick's digest covers the text, whatever it does.
STORED = {
    "3.11": "std::optional<Record> record_at(std::string_view all, FilePosition at) { return {}; }",
    "7.6": "bool RaftNode::needs_snapshot(const Progress& one) const { return true; }\n\n"
           "EntryId RaftNode::previous_entry(const Progress& one) const { return {}; }",
    "7.9": "void RaftNode::receive(const InstallSnapshot& chunk) { use(chunk); }",
    "8.4": "bool RaftNode::change_members(std::vector<NodeAddress> all) { return true; }",
    "8.9": "bool RaftNode::must_ignore(const RequestVote& args) const { return true; }",
    "8.14": "void Replica::count_seconds() { count(); }",
}


class SignaturesTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.mine = Mine(pathlib.Path(scratch.name), COURSE)
        self.mine.prepare()
        self.progress = Progress(self.mine)

    def store(self, name, code):
        """Saves the code in the exercise's file, from line 2 on, and returns the exercise."""
        exercise = COURSE.get(name)
        self.mine.file(exercise).parent.mkdir(parents=True, exist_ok=True)
        self.mine.file(exercise).write_text(f"namespace raft {{\n{code}\n}}\n")
        return exercise

    def test_an_exercise_keeps_its_tick_and_its_text_when_it_is_opened(self):
        for name, code in STORED.items():
            with self.subTest(name):
                exercise = self.store(name, code)
                self.progress.mark_done(exercise, code)

                self.assertFalse(self.mine.open(exercise))

                self.assertEqual(State.DONE, self.progress.state(exercise))

    def test_a_whole_file_keeps_its_tick_with_free_functions_that_the_course_lacks(self):
        code = ("std::string method_of(const Message& message) { return {}; }\n"
                "bool is_result(const Message& message) { return true; }\n"
                "JsonWriter fields_of(const Message& message) { return {}; }")
        exercise = self.store("5.all", code)

        self.progress.mark_done(exercise, code)

        self.assertEqual(State.DONE, self.progress.state(exercise))

    def test_a_check_names_the_line_and_the_current_signature(self):
        for name, code in STORED.items():
            with self.subTest(name):
                exercise = self.store(name, code)
                file = self.mine.file(exercise)
                # The check needs no kits, because it ends before it starts the compiler.
                checker = verdicts.Checker(COURSE, exercise, None,
                                           Workbench(COURSE, self.mine.build))

                verdict = checker.check(file)

                self.assertEqual("compiler", verdict.state)
                self.assertRegex(verdict.message, f"^{file}:2:1: error: ")
                for signature in exercise.functions:
                    self.assertIn(signature, verdict.message)

    def test_a_function_with_the_current_signature_is_preferred(self):
        current, = COURSE.get("7.9").functions

        found = written.find_named(f"{current} {{}}\n{STORED['7.9']}", [current])

        self.assertEqual(current, found[current].signature)


if __name__ == "__main__":
    unittest.main()
