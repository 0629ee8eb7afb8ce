#!/usr/bin/env python3
"""Tests that a learner gets the right verdict, whatever the function does.

Builds exercise 6.4 with right, wrong and dangerous functions, in the kit (see kit.bzl)
that the argument names: verdicts_test.py stage6_election/practice_6.4.json

Exercise 6.4 is the handler of RequestVote. In the learner's file, its body begins on line 6.
"""
import codecs
import dataclasses
import pathlib
import tempfile
import types
import unittest

from learn.practice import (claims, drawing, given_kits, kits, mistakes, questions,
                            surviving_mutants, timeline_page, traces, verdicts, verify)
from learn.practice.course import BLANK, Course
from learn.practice.mine import Mine, write_atomically
from learn.practice.pages import Pages
from learn.practice.progress import Progress, State
from learn.practice.regression import RegressionSuites
from learn.practice.terminal import Terminal

COURSE = Course(pathlib.Path(__file__).resolve().parent.parent.parent)
EXERCISE = COURSE.get("6.4")
SIGNATURE = EXERCISE.functions[0]
RIGHT = COURSE.solution(EXERCISE)[SIGNATURE].body
VOTES_TWICE = RIGHT.replace("(voted_for == kNoNode || "
                            "voted_for == args.candidate_id) &&", "")


class VerdictsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        scratch = tempfile.TemporaryDirectory()
        cls.addClassCleanup(scratch.cleanup)
        cls.work = pathlib.Path(scratch.name)
        cls.kits = kits.load_kits(KITS.resolve(), EXERCISE.stage)
        bench = kits.Workbench(COURSE, cls.work)
        bench.precompile(cls.kits, EXERCISE.file)
        cls.checker = verdicts.Checker(COURSE, EXERCISE, cls.kits, bench)

    def check(self, body, change=lambda data: data):
        """Returns the verdict on a file with this function body. `change` edits the file's
        bytes."""
        text = mistakes.file_with(EXERCISE, {SIGNATURE: body})
        source = self.work / "his name.cc"
        source.write_bytes(change(text.encode()))
        return self.checker.check(source)

    def page(self, body):
        """Returns the text that the learner sees for this function body, on one line."""
        verdict = self.check(body)
        difference = verdict.failed and traces.compare(self.checker, verdict.failed)
        mine = Mine(self.work / "mine", COURSE)
        pages = Pages(COURSE, mine, Progress(mine), Terminal(), self.work, [EXERCISE])
        lines = pages.verdict(EXERCISE, verdict, difference, is_short=False)
        return " ".join(" ".join(lines).split())

    def test_a_failure_tells_its_story_and_then_what_the_test_has_found(self):
        self.assertRegex(self.page(VOTES_TWICE), "^\u2717 Nodes 3 and 2 are candidates .* "
                         "It fails here: Nodes 3 and 2 both get this node's vote. "
                         ".* your node next:")

    def test_two_values_come_with_the_expression_that_the_test_has_checked(self):
        page = self.page("  if (args.term < current_term()) return;\n" + RIGHT)
        self.assertRegex(page, r"The test checks: \S+\.size\(\) The test expects: 3 .* finds: 2")

    def test_an_exception_or_a_crash_is_explained_in_words(self):
        for body, words in [("std::map<int, int>().at(1);", "a key that is not in its map"),
                            ("std::vector<int>().at(1);", "beyond the end of its container"),
                            ("std::vector<int>().back();", "an empty container"),
                            ("*std::optional<int>();", "but it has none"),
                            ("throw 1;", "nothing has caught it"),
                            ("*static_cast<volatile int*>(nullptr) = 1;", "an invalid address")]:
            page = self.page(f"  {body}\n")
            self.assertIn(words, page)
            self.assertNotIn("has printed", page)

    def test_a_long_message_keeps_its_words_whole(self):
        words = " ".join(["unbreakable"] * 20)
        self.assertIn(words, self.page(f'  throw std::runtime_error("{words}");\n'))

    def test_only_a_missing_return_gets_the_advice_on_returns(self):
        lacks_return = "  [](int one) -> int { if (one) return 1; }(0);\n"
        self.assertIn("needs a return", self.page(lacks_return))
        self.assertNotIn("needs a return", self.page("  int x = ;\n" + lacks_return))

    def test_a_deletion_is_drawn(self):
        # The body deletes log entry 2, and resets the node's indexes to match.
        self.assertRegex(self.page(
            "  if (log_.last_index() == 2) log_.truncate_from(2);\n"
            "  taken_index_ = durable_index_ = 1;\n" + VOTES_TWICE), "\u2717 . deletes its old 2")

    def test_the_courses_function_is_done(self):
        verdict = self.check(RIGHT)
        self.assertEqual(("done", list(EXERCISE.tests)),
                         (verdict.state, verdict.passed))

    def test_the_verdict_mentions_no_regression_suite_if_none_has_run(self):
        nothing = dataclasses.replace(self.kits, kits=())
        self.assertEqual("", RegressionSuites(self.checker).check(nothing).message)

    def test_what_verify_calls_done_is_done_in_the_learners_progress(self):
        mine = Mine(self.work / "mine", COURSE)
        mine.prepare()
        bazel = types.SimpleNamespace(build=lambda _, name: (
            dataclasses.replace(self.kits, kits=()) if name == "core" else self.kits))
        for body, state in (VOTES_TWICE, State.OPEN), (RIGHT, State.DONE):
            write_atomically(mine.file(EXERCISE),
                             mistakes.file_with(EXERCISE, {SIGNATURE: body}).encode())
            verify._verdict(COURSE, mine, EXERCISE, bazel, self.checker.bench)
            self.assertEqual(state, Progress(mine).state(EXERCISE))

    def test_a_file_is_read_as_an_editor_saves_it(self):
        for change in (lambda data: data.replace(b"\n", b"\r\n"),
                       lambda data: codecs.BOM_UTF8 + data, bytes.rstrip,
                       lambda data: data.replace(
                           b"raft {", b"raft {\n/* here */ #include <regex>  // so", 1)):
            self.assertEqual("done", self.check(RIGHT, change).state)

    def test_an_empty_file_has_no_function(self):
        verdict = self.check(RIGHT, lambda data: b"")
        self.assertEqual(("missing", SIGNATURE), (verdict.state, verdict.message))

    def test_each_part_of_the_function_has_a_test(self):
        self.assertEqual([], surviving_mutants.find(self.checker))

    def test_what_is_not_written_is_not_wrong(self):
        self.assertEqual("unwritten", self.check(BLANK).state)

    def test_the_wrong_function_that_an_exercise_begins_with_is_not_written(self):
        usual = self.checker.exercise
        self.addCleanup(setattr, self.checker, "exercise", usual)
        self.checker.exercise = dataclasses.replace(usual, start=(VOTES_TWICE,))
        self.assertEqual("unwritten", self.check("  // Mine.\n" + VOTES_TWICE).state)
        self.assertEqual("failed", self.check("  if (from) {}\n" + VOTES_TWICE).state)

    def test_a_commented_out_not_written_yet_does_not_count(self):
        self.assertEqual("failed", self.check(
            "  // practice::not_written_yet();\n" + VOTES_TWICE.replace(
                "args.last_log_index", "0")).state)

    def test_a_function_may_print(self):
        """The output may lack a newline, and may land in the middle of the test's own line."""
        printing = ('  std::printf("votes");\n  std::fprintf(stderr, "\\x1b[2J!");\n')

        def include(data):
            return b"#include <cstdio>\n" + data

        self.assertEqual("done", self.check(printing + RIGHT, include).state)
        failed = self.check(printing + VOTES_TWICE, include).failed
        self.assertRegex(failed.printed, r"(?s)^(votes)+.*\[2J!")
        self.assertNotIn("votes", failed.message)
        self.assertNotIn("\x1b", failed.printed)

    def test_what_the_compiler_does_not_see_is_not_done(self):
        """The linker would take the course's function, and all tests would pass."""
        verdict = self.check(RIGHT, lambda data: data.replace(
            b"void", b"#if 0\nvoid", 1).replace(b"}  // name", b"#endif\n}  // name"))
        self.assertEqual("compiler", verdict.state)
        self.assertIn("#if", verdict.message)

    def test_a_check_that_fails_is_named(self):
        verdict = self.check("  log_.term_at(99);\n" + RIGHT)
        self.assertIn("CHECK failed", claims.message(verdict.failed.message))
        self.assertFalse(claims.is_wrong_answer(verdict.failed.message))
        # The event "end" is the process's death.
        self.assertTrue(verdict.failed.fault.endswith("his name.cc:6"), verdict.failed.fault)
        self.assertEqual("end", traces.read(self.checker.trace)[-1]["event"])

    def test_an_index_outside_an_array_fails_though_it_harms_nothing(self):
        verdict = self.check("  int all[2] = {};\n  volatile int at = 2, one = all[at];\n" + RIGHT)
        self.assertIn("outside its array", claims.message(verdict.failed.message))

    def test_a_segmentation_fault_names_the_learners_line(self):
        """The learner's line is named even if the fault is in a header's inline function."""
        for wrong in ("*static_cast<volatile int*>(nullptr) = 1;",
                      "if (static_cast<RaftNode*>(nullptr)->current_term() > 9) return;",
                      "if (static_cast<std::string*>(nullptr)->size() > 9) return;"):
            verdict = self.check(f"  {wrong}\n{RIGHT}")
            self.assertTrue(verdict.failed.fault.endswith("his name.cc:6"), wrong)
            self.assertNotIn("fault at", verdict.failed.printed)

    def test_a_warning_is_kept(self):
        verdict = self.check("  if (hard_state_.voted_for = from) return;\n" + RIGHT)
        self.assertIn("his name.cc:6:", verdict.warnings)

    def test_an_error_names_the_learners_file_and_line(self):
        verdict = self.check("  int x = ;\n")
        self.assertEqual("compiler", verdict.state)
        self.assertIn("his name.cc:6:", verdict.message)

    def test_the_first_difference_is_drawn(self):
        verdict = self.check(VOTES_TWICE)
        self.assertIn("one_vote_a_term", verdict.failed.test)
        # A program that was linked before the last `git pull` must not be reused.
        old = self.checker.work / "course" / verdict.failed.kit.program
        old.parent.mkdir(exist_ok=True)
        old.write_text("#!/bin/true\n")
        difference = traces.compare(self.checker, verdict.failed)
        lines = drawing.draw(difference, width=100)
        mine = next(line for line in lines if line.startswith("\u2717"))
        self.assertIn("vote for S2", mine)
        self.assertIn("vote refused", lines[-1])
        self.assertTrue(timeline_page.make(
            COURSE.root, self.work, EXERCISE, difference).exists())
        narrow = drawing.draw(difference, width=40)
        self.assertIn("    S1 \u25b6 S2  vote refused, term 4", narrow)

    def test_a_helper_replaces_no_function_of_the_same_name(self):
        """A helper may have the same name as a function of the course or of its tests."""
        helpers = (b"int main() { return 0; }\nnamespace raft {\n"
                   b"int trimmed(std::string_view) { std::abort(); }\n"
                   b"Output next_output(RaftNode&) { std::abort(); }\n}\n")
        for body, state in ("", "failed"), (RIGHT, "done"):
            self.assertEqual(state, self.check(
                body, lambda data: data.replace(b"namespace", helpers + b"namespace", 1)
                ).state)

    def test_a_function_of_another_exercise_does_not_count(self):
        other = b"void RaftNode::count_votes() { this is no C++ }\n"
        self.assertEqual("done", self.check(
            RIGHT, lambda data: data.replace(b"void", other + b"void", 1)).state)

    def test_an_endless_or_exiting_function_fails_its_test(self):
        endless = "CPU time limit|did not end"
        for body, pattern in [
                ("  for (volatile int i = 0;;) i = 1;\n", endless),
                # On a slow machine, this may reach the time limit before the memory limit.
                ("  std::string s(1000, 'a');\n  while (true) s += s;\n",
                 f"bad_alloc|{endless}"),
                ("  while (true) std::printf(\"%999d\", 1);\n", "printed"),
                ("  std::exit(0);\n", "exit status 0"),
                ("  std::abort();\n", "Aborted")]:
            with self.subTest(pattern):
                verdict = self.check(
                    body, lambda data: b"#include <cstdio>\n#include <cstdlib>\n"
                    b"#include <string>\n" + data)
                self.assertEqual("failed", verdict.state, verdict.message)
                self.assertRegex(verdict.failed.message, pattern)

    def test_the_question_has_one_right_answer(self):
        question = questions.ask(self.checker, turn=0)
        self.assertEqual(3, len(question.symptoms))
        self.assertEqual(EXERCISE.symptom, question.symptoms[question.right - 1])
        self.assertNotIn("//", "".join(question.change))
        self.assertNotEqual({" "}, {" ", *(line[0] for line in question.change)})


if __name__ == "__main__":
    KITS = given_kits.take("the limits leave no room for a sanitizer's memory")
    unittest.main()
