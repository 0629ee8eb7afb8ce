#!/usr/bin/env python3
"""Checks that the exercises match the course's current sources.

This test reads the sources of all stages, and builds nothing. prove.py runs the exercises.
"""
import dataclasses
import os
import pathlib
import re
import subprocess
import tempfile
import unittest
from unittest import mock

from learn.bzl_tables import definitions
from learn.practice import (claims, contracts, functions, given, fake_course, mistakes, paging,
                            questions, quotations, written)
from learn.practice.course import TABLE, Course, Failure, in_one_program
from learn.practice.mine import Mine
from learn.practice.session import Session
from learn.practice.terminal import Terminal

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
COURSE = Course(ROOT)
# These patterns apply to the result of functions.code_of(), which has spaces between all tokens.
# NOT_OURS matches literals, names of the standard library and of the system, and macros.
NOT_OURS = re.compile(
    r'"(?:\\.|[^"\\])*"|\'\\?.\'|\bstd(?: :: \w+)+|(?<!\w) :: \w+|\b[A-Z_]{2,}\b')
# LOCAL matches the names that a declaration or a structured binding introduces.
LOCAL = re.compile(r"(?:(?<=[\w>&*] )(?<!return )(?<!case )(?<!else )\w+(?= [=:;({,)])"
                   r"|(?<=auto )[& ]*\[[^]]*)")
# Names that need no declaration in a task: keywords, members of the standard library, names of the
# system, and accessors that protoc generates.
KNOWN = set("""auto bool break case char const constexpr continue default else false for if int
    nullptr return sizeof static_cast switch this true void while
    append at back begin clear contains data empty end erase error extract find first front
    has_value insert insert_or_assign mapped max now pop_back pop_front push_back remove_prefix
    reserve reset resize second shrink_to_fit size splice substr
    bind errno fd pollfd revents ssize_t
    entries_size mutable_command mutable_entries""".split())


class CourseTest(unittest.TestCase):

    def test_the_course_has_each_function_test_and_line_that_an_exercise_quotes(self):
        if complaints := list(quotations.in_course(COURSE)):
            self.fail("\n".join(["These quotations are stale:", *complaints]))

    def test_all_stale_quotations_of_an_exercise_are_named_with_their_lines(self):
        with tempfile.TemporaryDirectory() as scratch:
            root = fake_course.make(pathlib.Path(scratch)).root
            folder = root / "exercises/0.1"
            (folder / "wrong").mkdir()
            (folder / "wrong/1.diff").write_text(
                "a rule\n@@\n-  gone();\n@@\n-  // The rule.\n@@\n-  lost();\n")
            (folder / "equal.md").write_text(
                "## why\n\n- `a + ` becomes nothing\n- `b + ` becomes nothing\n")
            course = Course(root, root / "exercises.bzl")

            complaints = list(quotations.in_exercise(course, course.get("0.1"), folder))

        self.assertEqual(["tests.md:1", "wrong/1.diff:3", "wrong/1.diff:7", "equal.md:4"],
                         [one.split(": ")[0].removeprefix("exercises/0.1/") for one in complaints])

    def test_each_test_has_a_story_unless_the_simulated_kernel_tells_it(self):
        for exercise in COURSE.exercises:
            self.assertEqual([test for test in exercise.tests if not claims.is_trial(test)],
                             list(exercise.stories), exercise.id)

    def test_a_cas_that_hangs_is_blamed_on_a_cas(self):
        # A test that hangs can't say where. So the first test that runs a cas must be about one.
        exercise = COURSE.get("0.1")
        first = next(test for test in exercise.tests if "cas(" in claims.source(ROOT, test).text)
        self.assertRegex(exercise.claim(first), "^A cas")

    def test_a_program_has_each_function_once_and_prefers_the_exercise_that_replaces(self):
        # An exercise may replace older ones that have some of its functions, as 3.13 does.
        kept = in_one_program(COURSE.exercises)
        names = [(one.stage, name) for one in kept for name in one.functions]
        self.assertEqual(len(names), len(set(names)))
        self.assertEqual({"3.2", "3.3", "6.2", "6.6", "7.8", "7.10"},
                         {one.id for one in COURSE.exercises if one not in kept})
        older = [COURSE.get("3.2"), COURSE.get("3.3")]
        self.assertEqual(older, in_one_program(older))

    def test_no_two_exercises_share_a_function_in_the_learners_files(self):
        places = [(one.source, name) for one in COURSE.exercises for name in one.functions]
        self.assertEqual(len(places), len(set(places)))

    def test_bazel_builds_the_suites_of_each_exercise(self):
        listed = definitions(TABLE)["SUITES"]
        for exercise in COURSE.exercises + COURSE.whole_files:
            suites = list(dict.fromkeys(test.split(".")[0] for test in exercise.tests))
            self.assertCountEqual(suites, listed.pop(exercise.id, []),
                                  f'SUITES of exercises.bzl needs "{exercise.id}": {suites}')
        self.assertEqual({}, listed)

    def test_a_misspelt_file_is_refused_with_its_folder(self):
        for file, old, new in (("task.md", "paper:", "papr:"), ("task.md", "Hint", "Hints"),
                               ("tests.md", "B.", "B.\n## Symptoms\n- a_test.b")):
            with self.subTest(new), tempfile.TemporaryDirectory() as folder:
                root = fake_course.make(pathlib.Path(folder)).root
                path = root / "exercises/0.1" / file
                path.write_text(path.read_text().replace(old, new))

                with self.assertRaisesRegex(Failure, "exercises/0.1 does not have the form"):
                    Course(root, root / "exercises.bzl")

    def test_a_number_at_the_start_of_a_line_stays_in_the_task(self):
        for number in 1, 2:  # Only the first begins a list, by Markdown's rules.
            with tempfile.TemporaryDirectory() as folder:
                root = fake_course.make(pathlib.Path(folder)).root
                path = root / "exercises/0.1/task.md"
                path.write_text(path.read_text().replace("# One\n", f"# One\nSee Fig.\n{number}. "))

                task = Course(root, root / "exercises.bzl").exercises[0].task

            self.assertEqual(f"See Fig. {number}. Add one.", task)

    def test_a_failed_comparison_shows_its_values(self):
        for test in {test for exercise in COURSE.exercises for test in exercise.tests}:
            self.assertNotRegex(claims.source(ROOT, test).text,
                                r"CPPUNIT_ASSERT\([^;|&]*==[^;|&]*;",
                                "use ASSERT_EQUAL of tests/support/equal.h")

    @mock.patch.dict(os.environ, COLUMNS="100")
    def test_a_task_fits_40_rows(self):
        with tempfile.TemporaryDirectory() as folder:
            home = pathlib.Path(folder)
            session = Session(COURSE, Mine(home / "mine", COURSE), Terminal(), home,
                              COURSE.exercises)
            for session.exercise in COURSE.exercises:
                self.assertTrue(session.exercise.rules, session.exercise.id)
                self.assertLessEqual(len(paging.screens(session.page(), session.terminal)[0]), 38,
                                     session.exercise.id)

    def test_the_task_declares_each_name_that_the_solution_uses(self):
        for exercise in COURSE.exercises:
            helpers = [one.signature for one in contracts.helpers(COURSE, exercise)]
            declared = " ".join([*exercise.functions, *helpers,
                             *map(" ".join, given.types_of(COURSE, exercise))])
            code = functions.code_of(" ".join(COURSE.bodies(exercise).values()))
            names = set(re.findall(r"\b[A-Za-z_]\w*", NOT_OURS.sub(" ", code)))
            with self.subTest(exercise.id):
                self.assertEqual(set(), names - set(re.findall(r"\w+", declared)) - KNOWN
                                 - set(re.findall(r"\w+", " ".join(LOCAL.findall(code)))))

    def test_a_hint_names_no_local_variable_as_a_function(self):
        for name, local, called in [("1.1", "backoff()", "attempt()"),
                                    ("8.15", "has_majority_of()", "reached_by_majority_of()")]:
            names = [used for shipped in COURSE.solution(COURSE.get(name)).values()
                     for used in contracts.names_used(shipped)]
            self.assertNotIn(local, names)
            self.assertIn(called, names)

    def test_the_task_declares_all_overloads_with_their_default_arguments(self):
        declared = dict(given.types_of(COURSE, COURSE.get("8.6")))["RaftNode"]
        self.assertEqual(2, declared.count(" append("))
        self.assertRegex(str(given.types_of(COURSE, COURSE.get("6.13"))),
                         r"confirm\([^;]* = [^;]*\)")

    def test_the_task_declares_constructors_and_names_in_rules_but_no_unused_member(self):
        def declared(name):
            return dict(given.types_of(COURSE, COURSE.get(name)))

        self.assertRegex(declared("8.1")["Quorum"], r"Quorum\(.*, .* = {}\)$")
        self.assertIn("term_at(", declared("6.9")["RaftLog"])
        self.assertIn("voted_for", declared("6.6")["HardState"])
        self.assertNotIn("append(", declared("6.8")["RaftLog"])

    def test_a_failure_names_the_changed_files_with_the_command_that_restores_them(self):
        with tempfile.TemporaryDirectory() as folder:
            course = fake_course.make(pathlib.Path(folder))
            # It is not a repository yet.
            self.assertEqual("", course.warning_if_changed("stage0_small"))
            subprocess.run("git init -q && git add . && git -c user.name=a -c user.email=a commit "
                           "-qm a && echo >>stage0_small/raft/node.h && git add . && "
                           "rm stage0_small/raft/node.cc", shell=True, cwd=folder, check=True)
            self.assertEqual("", course.warning_if_changed("stage1_other"))

            command = course.warning_if_changed("stage0_small").split("\n")[-1]
            subprocess.run(command, shell=True, cwd=folder, check=True)

            self.assertRegex(command, "node.cc .*node.h$")
            self.assertEqual("", course.warning_if_changed("stage0_small"))

            pathlib.Path(folder, ".git/index").write_text("damaged")
            self.assertIn("git can't tell", course.warning_if_changed("stage0_small"))

    def test_copies_and_backups_are_no_stages_exercises_or_answers(self):
        with tempfile.TemporaryDirectory() as folder:
            clean = fake_course.make(pathlib.Path(folder))
            subprocess.run("cp -r stage0_small stage0_mine && cd exercises && cp -r 0.1 0.1_old && "
                           "mkdir 0.1/wrong && ln -s nowhere '0.1/wrong/.#1.diff'",
                           shell=True, cwd=folder, check=True)

            course = Course(clean.root, clean.root / "exercises.bzl")

        self.assertEqual(["stage0_small"], course.stages)
        self.assertEqual(repr(clean.exercises), repr(course.exercises))

    def test_an_exercise_is_hashable(self):
        self.assertEqual(len(COURSE.exercises), len({*COURSE.exercises}))

    def test_each_closing_question_has_a_known_mistake(self):
        for exercise in COURSE.exercises:
            if exercise.impossible_symptoms:
                mistakes.asked_about(COURSE, exercise)

    def test_a_released_question_keeps_its_right_answer_however_the_task_is_worded(self):
        exercises_by_answer = {
            1: "0.2 3.3 3.5 3.6 3.12 4.1 4.6 4.8 5.4 6.5 6.7 6.8 6.9 6.14 7.2 7.5 7.8 7.9 8.4 "
               "8.6 8.8 8.11 8.14",
            2: "0.1 0.4 1.2 1.3 1.4 1.5 3.9 3.10 3.11 3.13 4.2 4.4 4.5 4.7 6.1 6.2 6.4 7.3 "
               "7.12 8.5 8.7 8.9 8.10 8.13",
            3: "0.3 1.1 2.1 2.2 3.1 3.2 3.4 3.7 3.8 4.3 5.1 5.2 6.6 6.10 6.11 6.12 6.13 7.1 "
               "7.4 7.7 7.10 7.11 8.1 8.2 8.3 8.12 8.15",
        }
        for answer, names in exercises_by_answer.items():
            for name in names.split():
                exercise = COURSE.get(name)
                reworded = dataclasses.replace(exercise, task="Other words.")
                self.assertEqual(answer, questions.options(exercise)[1], name)
                self.assertEqual(questions.options(exercise), questions.options(reworded), name)

    def test_a_change_that_no_required_test_notices_is_no_known_mistake(self):
        names = [one.name for one in mistakes.of(COURSE, COURSE.get("7.12"))]

        self.assertTrue(names)
        self.assertNotIn("snapshot_contradicts_a_committed_entry", names)

    # If the result of written_for() changed, so would the digest in progress.txt, and the exercise
    # would be open again.
    def test_a_function_that_has_moved_to_another_class_is_no_helper(self):
        text = "void Replica::count_seconds() { own(); }"

        self.assertEqual(text, written.written_for(COURSE, COURSE.get("8.14"), text))

    def test_a_head_has_no_function_of_the_course(self):
        for exercise in COURSE.exercises:
            head = COURSE.head(exercise.stage, exercise.file)
            # A hidden function is in an unnamed namespace.
            self.assertEqual([], [
                one.signature for one in functions.find(head)
                if not one.is_hidden and not re.match("template", one.signature)])


if __name__ == "__main__":
    unittest.main()
