#!/usr/bin/env python3
"""Tests that ./practice import imports a visitor's work, and never overwrites the learner's."""
import contextlib
import io
import json
import pathlib
import tempfile
import unittest

from learn.hunts import ladder
from learn.path.practice import Practice
from learn.practice import functions
from learn.practice.course import Course, Failure
from learn.practice.progress import State

ROOT = pathlib.Path(__file__).resolve().parents[2]
COURSE = Course(ROOT)
VOTE, HUNT = COURSE.get("6.4"), ladder.get("1")
# Another exercise whose functions are in the same file of the learner.
NEIGHBOR = next(one for one in COURSE.exercises if one.source == VOTE.source and one is not VOTE)
EMPTY = {"levels": [], "steps": [], "written": {}, "next": ""}


def solution(exercise):
    return "\n".join(one.text for one in COURSE.solution(exercise).values())


def passed(texts):
    """Returns the field "written" of a saved file in which all these texts have passed."""
    return {name: {"text": text, "isDone": True} for name, text in texts.items()}


class ImportingTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.home = pathlib.Path(scratch.name)
        with contextlib.redirect_stdout(io.StringIO()):  # so that it is not interactive
            self.practice = Practice(ROOT, self.home, self.home)
        self.mine, self.progress = self.practice.mine, self.practice.progress
        self.shown = []
        self.practice.show = self.shown.extend

    def run_import(self, data=None, **fields):
        """Imports the bytes `data`, or a file with these fields. Returns the report."""
        self.shown.clear()
        content = json.dumps(EMPTY | fields).encode() if data is None else data
        (self.home / "saved.json").write_bytes(content)
        self.practice.run(["import", "saved.json"])
        return "\n".join(self.shown)

    def files(self):
        return {file: file.read_bytes() for file in self.home.rglob("*")
                if file.is_file() and not {".git", "saved.json"} & set(file.parts)}

    def test_steps_functions_and_hunts_arrive_and_the_path_continues(self):
        helped = "#include <bit>\nint one() { return 1; }\n" + solution(VOTE).replace(
            "{\n", "{\n  one();\n", 1)
        self.run_import(levels=["twice"], steps=["full-buffers"], next="chapter-0a", written=passed(
            {"6.4": helped, "hunt-1": HUNT.solution}) | {
                NEIGHBOR.id: {"text": solution(NEIGHBOR), "isDone": False}})
        # "full-buffers" is a step of the page "detour-1".
        walk = self.practice.walk(self.practice.path)
        self.assertEqual(["twice", "6.4", "1", "detour-1"],
                         [step.name for step in walk.steps if walk.state(step) == State.DONE])
        self.assertTrue(functions.is_same_code(helped, self.mine.text_of(VOTE)))
        self.assertEqual(solution(NEIGHBOR).strip(), self.mine.text_of(NEIGHBOR))
        self.assertRegex(self.mine.text(VOTE), r"\A#include <bit>\n")
        # This file says where ./practice continues: the selection of steps, and the step.
        self.assertEqual("all chapter-0a\n", self.practice.last.read_text())

    def test_a_solution_for_tl_expected_arrives_with_the_standards_names(self):
        exercise = COURSE.get("0.4")
        old = solution(exercise).replace("std::unexpected", "tl::make_unexpected")

        self.run_import(written=passed({"0.4": old}))

        self.assertIn("std::unexpected(", self.mine.text_of(exercise))
        self.assertEqual(State.DONE, self.progress.state(exercise))

    def test_each_exercise_arrives_beside_the_others_and_a_second_import_changes_nothing(self):
        written = passed({one.id: solution(one) for one in COURSE.exercises
                          if one.stage == VOTE.stage or one.detour})
        report, files = self.run_import(written=written), self.files()
        self.assertEqual(len(written), self.progress.count(COURSE.exercises), report)
        self.assertEqual((report, files), (self.run_import(written=written), self.files()))

    def test_what_a_learner_has_written_stays_even_if_it_is_a_comment(self):
        self.mine.open(VOTE)
        file, at = self.mine.file(VOTE), self.mine.line_of(VOTE) - 1
        lines = file.read_text().split("\n")
        file.write_text("\n".join([*lines[:at], "  // my plan", *lines[at:]]))
        ladder.Work(self.mine).begin(HUNT).write_text(HUNT.start + "// my plan\n")
        before = self.files()
        report = self.run_import(written=passed({"6.4": solution(VOTE), "hunt-1": HUNT.solution}))
        self.assertEqual(2, report.count("not imported: you have written another one"))
        self.assertEqual(before, self.files())

    def test_a_text_that_would_break_other_functions_of_the_file_is_left_out(self):
        helper = "int one() { return 1; }\n"
        self.run_import(written=passed({NEIGHBOR.id: helper + solution(NEIGHBOR)}))
        self.mine.open(VOTE)
        before, text = self.files(), solution(VOTE)
        for bad in (text[:-2], text + "}", text + "/*", "namespace a {" + text, "no code",
                    text + text, text + solution(NEIGHBOR), helper + text):
            self.assertIn("6.4      not imported", self.run_import(written=passed({"6.4": bad})))
            self.assertEqual(before, self.files())

    def test_unknown_names_are_ignored_and_exercises_cannot_be_ticked_as_steps(self):
        names = ["../outside", str(self.home / "outside"), "6.4 seen\n", "\x1b[2J", "3.all"]
        before = self.files()
        report = self.run_import(levels=names, steps=[*names, "6.4", "hunt-1", "level-1"],
                                 next=names[0],
                                 written=passed(dict.fromkeys(names, solution(VOTE))))
        self.assertEqual(("Levels and other steps that are done: 0.", before),
                         (report, self.files()))

    def test_a_damaged_file_changes_nothing(self):
        good = EMPTY | {"levels": ["twice"]}
        whole, before = json.dumps(good).encode(), self.files()
        changes = [{"steps": "cluster"}, {"steps": [["a"]]}, {"next": 1}, {"written": []},
                   {"written": {"6.4": "text"}}, {"written": {"6.4": {"text": ""}}},
                   {"written": passed({"6.4": None})}, {"written": passed({"6.4": "\ud800"})}]
        for data in (b"", whole[:-1], b"\xff" + whole, b"null", b"{}", b"[" * 100_000,
                     whole + b" " * 5_000_000,
                     *(json.dumps(good | one).encode() for one in changes)):
            with self.subTest(data[:80]), self.assertRaisesRegex(Failure, "nothing was imported"):
                self.run_import(data)
            self.assertEqual(before, self.files())

    def test_a_file_is_utf_8_with_or_without_a_byte_order_mark(self):
        text = json.dumps(EMPTY | {"levels": ["twice"]})
        for encoding in "utf-16", "utf-16-le":
            with self.assertRaisesRegex(Failure, "not UTF-8; nothing was imported"):
                self.run_import(text.encode(encoding))
        self.assertIn("done: 1.", self.run_import(text.encode("utf-8-sig")))

    def test_a_missing_file_says_where_it_comes_from(self):
        for words in ["missing.json"], ["."], []:
            with self.assertRaisesRegex(Failure, "web site"):
                self.practice.run(["import", *words])


if __name__ == "__main__":
    unittest.main()
