#!/usr/bin/env python3
"""A solution that was written for tl::expected gets the standard's names, and keeps its tick."""
import pathlib
import shutil
import subprocess
import tempfile
import unittest

from learn.hunts import ladder
from learn.path.practice import Practice
from learn.practice import migrating, written
from learn.practice.progress import State

ROOT = pathlib.Path(__file__).resolve().parents[2]
STORED = ROOT / "learn/path/stored/mine_fadf0825_tl.tar.xz"


class NamesTest(unittest.TestCase):
    def test_each_name_of_the_library_becomes_the_standards(self):
        for old, new in (("tl::make_unexpected(e)", "std::unexpected(e)"),
                         ("::tl :: unexpected<Error>", "::std::unexpected<Error>"),
                         ("tl::expected<T, E>(tl::unexpect)", "std::expected<T, E>(std::unexpect)"),
                         ("#include <tl/expected.hpp>", "#include <expected>")):
            self.assertEqual(new, migrating.migrated(old))

    def test_other_names_stay(self):
        text = "ttl::expected + tl::expected_size + make_unexpected(e)"

        self.assertEqual(text, migrating.migrated(text))


class StoredTest(unittest.TestCase):
    """In the stored folder, release fadf0825's Mine and Progress have opened 0.3, and have marked
    its own solutions of 0.4, 1.2 and 4.all as done. The archive omits git's files."""

    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.unpack_archive(STORED, self.home)
        self.files = sorted(self.home.glob("mine/stage*/**/*.cc"))

    def start(self):
        return Practice(ROOT, self.home, self.home)

    def test_the_solutions_keep_their_ticks(self):
        practice = self.start()

        for name in "0.4", "1.2", "4.all":
            exercise = practice.course.get(name)
            self.assertIn("std::unexpected(", practice.mine.text_of(exercise))
            self.assertEqual(State.DONE, practice.progress.state(exercise))
        for file in self.files:
            self.assertNotIn("tl::", file.read_text())

    def test_an_exercise_that_was_only_opened_is_still_at_its_start(self):
        practice = self.start()

        exercise = practice.course.get("0.3")
        self.assertEqual(State.OPEN, practice.progress.state(exercise))
        text = practice.mine.text(exercise)
        self.assertTrue(written.is_at_start(practice.course, exercise, text))

    def test_a_solution_that_was_changed_after_its_check_gets_no_tick(self):
        for file in self.files:
            file.write_text(file.read_text().replace("(sent.error())", "(Error{})"))

        practice = self.start()

        self.assertEqual(State.OPEN, practice.progress.state(practice.course.get("1.2")))

    def test_the_old_version_is_in_the_learners_history(self):
        self.files[0].write_text(self.files[0].read_text() + "// tl::expected, says Bob\n")

        self.start()

        history = subprocess.check_output(["git", "log", "--patch"], cwd=self.home / "mine")
        self.assertIn(b"+// tl::expected, says Bob", history)

    def test_line_ends_stay(self):
        for file in self.files:
            file.write_bytes(file.read_bytes().replace(b"\n", b"\r\n"))

        self.start()

        for file in self.files:
            self.assertNotRegex(file.read_bytes(), b"tl::|[^\r]\n")

    def test_a_hunt_keeps_its_tick(self):
        work, hunt = ladder.Work(self.start().mine), ladder.HUNTS[0]
        text = f"{hunt.solution}tl::expected<int, int> mine;\n"
        work.begin(hunt).write_text(text)
        work.progress.mark_done(hunt.exercise, text)

        self.start()

        self.assertIn("std::expected<int, int> mine;", work.text(hunt.exercise))
        self.assertEqual(State.DONE, work.progress.state(hunt.exercise))


if __name__ == "__main__":
    unittest.main()
