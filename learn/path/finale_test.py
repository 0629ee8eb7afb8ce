#!/usr/bin/env python3
"""Tests that the finale runs the learner's code, says whose code it runs, and catches bugs.

finale_test.py stage8_membership/practice_server.json

The argument names stage 8's server kit: see learn/practice/kit.bzl.
"""
import contextlib
import io
import pathlib
import tempfile
import unittest
from unittest import mock

from learn.hunts import ladder
from learn.path import finale
from learn.path.finale_acts import ACTS
from learn.practice import given_kits, kits, mistakes, play
from learn.practice.course import Course
from learn.practice.mine import Mine, write_atomically
from learn.practice.progress import Progress
from learn.practice.terminal import Terminal

COURSE = Course(pathlib.Path(__file__).resolve().parents[2])
HUNT = ladder.get("9")


class FinaleTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.mine = Mine(pathlib.Path(scratch.name).resolve(), COURSE)
        self.mine.prepare()
        self.progress = Progress(self.mine)
        self.bodies = {}  # by the learner's file, which several exercises may share

    def write(self, name, change=lambda body: body, is_done=False):
        """Gives the learner the course's solution of the exercise, with `change` applied."""
        exercise = COURSE.get(name)
        bodies = self.bodies.setdefault(exercise.source, {})
        bodies |= {one: change(body) for one, body in COURSE.bodies(exercise).items()}
        write_atomically(self.mine.file(exercise), mistakes.file_with(exercise, bodies).encode())
        if is_done:
            self.progress.mark_done(exercise, self.mine.text_of(exercise))

    def write_checker(self, text):
        ladder.Work(self.mine).begin(HUNT).write_text(text)

    def write_all_of_the_path(self, *stages):
        for exercise in COURSE.exercises:
            if exercise.id in finale._PATH_EXERCISES and exercise.id[0] in stages:
                self.write(exercise.id, is_done=True)

    def expect(self, stages, outcome, *patterns, is_done_only=False):
        """Plays the acts of these stages, and checks the output against `patterns`. `outcome` is
        "done", "failed", or "survived": the run passed, but some exercises were skipped. With
        `is_done_only`, the course's code replaces each function that has not passed its tests."""
        def load(stage, name):
            return kits.load_kits(
                (KITS.parents[1] / stage / f"practice_{name}.json").resolve(), stage)

        acts = {act: load(play.stage_of(COURSE, act.stage), "server")
                for act in ACTS if act.stage in stages}
        with contextlib.redirect_stdout(io.StringIO()) as output:
            result = finale.Finale(self.mine, Terminal(), is_done_only).run(
                acts, load(HUNT.stage, f"hunt_{HUNT.name}"))
        printed = " ".join(output.getvalue().split())
        is_done = outcome == "done"
        # Only a finale that is done suggests Patroni as the next thing to try.
        self.assertEqual(
            (outcome != "failed", is_done, is_done, is_done),
            (result, self.progress.is_step_done(finale.STEP), "The finale is done" in printed,
             "Patroni" in printed), printed)
        for pattern in patterns:
            self.assertRegex(printed, pattern)

    def test_the_help_names_the_acts_and_the_smaller_exercises_that_count(self):
        with contextlib.redirect_stdout(io.StringIO()) as text:
            status = finale.main(self.mine, Terminal(), ["--help"])

        self.assertEqual(0, status)
        self.assertEqual(
            ["Elections, on stage 6", "Snapshots, on stage 7", "Membership changes, on stage 8",
             "6.2 and 6.6 in place of 6.14", "7.10 in place of 7.12", "8.1 in place of 8.15"],
            [line.strip() for line in text.getvalue().splitlines() if line.startswith("  ")])

    def test_the_learners_functions_of_three_stages_pass_and_are_named(self):
        self.write_all_of_the_path("6", "7", "8")
        self.write("0.3", is_done=True)
        self.write_checker(HUNT.solution)
        self.expect("678", "done", 'sockets run on your 0.3 "short writes"',
                    'Act 1.*6.4 "The careful voter".*Act 2.*7.2 "A power fail.*Act 3',
                    "gets a snapshot", "Your checker rejects that", "Your checker accepts",
                    r"Stage 8: Membership changes \S+ \s*\d+ lines")

    def test_a_function_that_survives_but_is_not_done_gets_no_tick(self):
        self.write_all_of_the_path("6")
        self.write("6.3")
        self.expect("6", "failed", "checker accepts", r"Written, but not done: 6\.3")

    def test_the_course_stands_in_if_asked_and_for_a_starter_but_that_gets_no_tick(self):
        self.write_all_of_the_path("6")
        self.mine.file(COURSE.get("6.5")).unlink()
        self.mine.open(COURSE.get("6.5"))
        self.write("6.9", lambda _: "  std::abort();\n")
        self.write_checker("no checker")
        self.expect("6", "survived", r"stands in for 6\.5 .*, 6\.9",
                    "The course's checker accepts", r"not done yet.*practice 6\.5",
                    is_done_only=True)

    def test_a_quorum_without_the_new_members_gives_two_leaders(self):
        self.write("8.1", lambda _: "  return Quorum(ids_of(members));\n")
        self.expect("8", "failed", "In the middle of the change.*Two leaders",
                    r"Written, but not done: 8\.1")

    def test_a_test_for_one_majority_gives_two_leaders(self):
        self.write("8.15", lambda body: body.replace("new_members_.empty()", "true"))
        self.expect("8", "failed", "In the middle of the change.*Two leaders",
                    r"Written, but not done: 8\.15")

    @mock.patch.object(finale, "_PATH_EXERCISES", {"6.14"})
    def test_the_exercises_that_one_replaces_count_for_it_if_all_are_done(self):
        # Exercise 6.14 replaces 6.2 and 6.6 on the path.
        self.write("6.2", is_done=True)
        self.expect("6", "survived", r"stands in for 6\.14")
        self.write("6.6", is_done=True)
        self.expect("6", "done", r"Yours: 6\.2 .*, 6\.6 ")

    @mock.patch.object(finale, "_PATH_EXERCISES", {"6.14"})
    def test_an_exercise_runs_in_place_of_those_that_it_replaces(self):
        self.write("6.2", lambda _: "  std::abort();\n", is_done=True)
        self.write("6.14", is_done=True)
        self.expect("6", "done", r'Yours: 6\.14 "Write a candidate"\.')

    def test_a_change_without_a_joint_configuration_gives_two_leaders(self):
        self.write("8.6", lambda body: body.replace(
            "{.members = latest.members, .new_members = change_->members}",
            "{.members = change_->members}"))
        self.expect("8", "failed", "know nothing of the change. Two leaders")

    def test_a_function_that_ends_its_node_fails(self):
        self.write("7.10", lambda body: "  CHECK(1 == 2);\n" + body)
        self.expect("7", "failed", r"Node \d .*CHECK failed: 1 == 2",
                    r"Written, but not done: 7\.10")

    def test_a_function_that_changes_values_fails(self):
        self.write("4.8", lambda body: body.replace(
            "  part_ = is_chunked_", """  const auto at = request_.body.find("\\"v1");
            if (at != std::string::npos) request_.body[at + 1] = 'w';
            part_ = is_chunked_"""))
        self.expect("6", "failed", r"checker says no: on stage 6.*get w1")

    def test_a_checker_that_accepts_a_stale_read_fails(self):
        self.write_checker(HUNT.solution.replace("must_wait || ", ""))
        self.expect("6", "failed", "Your checker cannot judge.*returns true, but")


if __name__ == "__main__":
    KITS = given_kits.take("a kit is linked without a sanitizer's library")
    unittest.main()
