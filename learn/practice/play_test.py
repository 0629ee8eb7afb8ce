#!/usr/bin/env python3
"""Tests that ./practice play links a server that contains the learner's functions.

play_test.py stage0_kv/practice_server.json
"""
import pathlib
import subprocess
import tempfile
import unittest
from unittest import mock

from learn.practice import given_kits, kits, mistakes, play
from learn.practice.course import Course
from learn.practice.mine import Mine

COURSE = Course(pathlib.Path(__file__).resolve().parent.parent.parent)


class PlayTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.mine = Mine(pathlib.Path(scratch.name), COURSE)
        self.program = self.mine.build / "server"
        self.kits = kits.load_kits(KITS.resolve(), "stage0_kv")

    def build(self, done):
        """Links the server with the learner's functions of the exercises `done`, and checks that
        it starts. Returns the exercises that it contains."""
        used = play.build(COURSE, self.mine, self.kits, done, self.program)
        version = subprocess.run([self.program, "--version"], capture_output=True,
                              text=True, check=True).stdout
        self.assertIn("stage0_kv", version)
        return used

    def test_a_server_of_the_courses_functions_runs(self):
        self.assertEqual([], self.build([]))

    def test_a_function_of_the_learner_is_in_the_server(self):
        exercise = COURSE.get("0.1")
        name, = exercise.functions
        file = self.mine.file(exercise)
        file.parent.mkdir(parents=True)
        file.write_text(mistakes.file_with(
            exercise, {name: '  static const char* own = "my own words";\n'
                             "  return {.value = own};\n"}))
        self.assertEqual([exercise], self.build([exercise]))
        self.assertIn(b"my own words", self.program.read_bytes())

    def test_a_file_is_compiled_again_only_if_it_or_the_course_has_changed(self):
        exercise = COURSE.get("0.1")
        name, = exercise.functions
        file = self.mine.file(exercise)
        file.parent.mkdir(parents=True)
        tree = self.mine.path / "tree"  # a course to which the test can add headers
        (tree / "common").mkdir(parents=True)
        for one in [COURSE.root / exercise.stage, COURSE.root / "tools",
                    *(COURSE.root / "common").iterdir()]:
            (tree / one.relative_to(COURSE.root)).symlink_to(one)
        bench = kits.Workbench(Course(tree), self.mine.build)

        def is_compiled(marker, header):
            """Saves a function with the text `marker`, adds `header` to the course if it is new,
            and returns whether a build then calls the compiler."""
            body = f'  return {{.value = "{marker}"}};\n'
            file.write_text(mistakes.file_with(exercise, {name: body}))
            if not (tree / "common" / header).exists():
                (tree / "common" / header).touch()
            with mock.patch.object(bench, "compile", wraps=bench.compile) as compiler:
                object_file, = play.compile_functions(bench, self.mine, self.kits, [exercise],
                                               self.mine.build).values()
            self.assertIn(marker.encode(), object_file.read_bytes())
            return compiler.called

        self.assertEqual([True, False, True, True], [
            is_compiled("first words", "a.h"), is_compiled("first words", "a.h"),
            is_compiled("other words", "a.h"), is_compiled("other words", "b.h")])

    def test_a_function_of_common_net_is_in_the_servers_of_other_stages(self):
        exercise = COURSE.get("1.5")
        name, = exercise.functions
        file = self.mine.file(exercise)
        file.parent.mkdir(parents=True)
        file.write_text(mistakes.file_with(
            exercise, {name: '  return std::puts("my own words");\n'}))
        self.assertTrue(exercise.is_for("stage0_kv"))
        self.assertEqual([exercise], self.build([exercise]))
        self.assertIn(b"my own words", self.program.read_bytes())


if __name__ == "__main__":
    KITS = given_kits.take("a kit is linked without a sanitizer's library")
    unittest.main()
