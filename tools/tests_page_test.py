#!/usr/bin/env python3
"""Tests tests_page.py on a temporary tree with two made-up stages, A and B."""
import contextlib
import io
import pathlib
import shutil
import tempfile
import unittest

import stages
import tests_page

A, B = "stage0_a", "stage1_b"
SUITES = """
load("//tools:cc.bzl", "combined_library", "each_stage")
load("//tools:suites.bzl", "suite", "test_program")

def stage_suites():
    each_stage(name = "helpers", folder = "//tests", rule = combined_library)
    test_program(name = "all_test", folder = "//tests", suites = [
        suite("old_test"),
        suite("gone_test", until = 0),
    ])
    each_stage(name = "new_test", folder = "//tests", since = 1)
"""
SUMMARY = "| | |\n|---|---|\n| Time | 1 hour |\n"
COMMANDS = f"\n\n```sh\nbazel test //{B}:new_test //{B}:old_test\n```\n"
NEW_LINK, OLD_LINK = (f"[`{name}_test`](../tests/{name}_test.cc)" for name in ("new", "old"))
EXTRAS = f"{B}/EXTRAS.md"


class TestsPageTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.addCleanup(setattr, stages, "ROOT", stages.ROOT)
        stages.ROOT = self.root = pathlib.Path(scratch.name)
        self.put("tools/stages.bzl", f"STAGES = {[A, B]}")
        self.put("tests/suites.bzl", SUITES)
        self.put("tests/old_test.cc", "// It adds\n// a | b.\n//\n// More.\nTEST(it_adds) {}\n")
        self.put("tests/gone_test.cc", "// It goes.\n")
        self.put("tests/new_test.cc", "// It has --id. Run it so:\n")
        for stage in (A, B):
            self.put(f"{stage}/README.md", SUMMARY)
            self.put(f"{stage}/BUILD", 'raft_cc_test(name = "own_test")\n')
            self.put(f"{stage}/lesson.parts", "Part 1: One\nTests: it_adds\n")
        self.run_main("--write")

    def put(self, path, text):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text, encoding="utf-8")

    def get(self, path):
        return (self.root / path).read_text(encoding="utf-8")

    def run_main(self, *arguments, status=0):
        """Runs the tool, checks its exit status, and returns its error output."""
        stderr = io.StringIO()
        with contextlib.redirect_stderr(stderr):
            self.assertEqual(status, tests_page.main(arguments), stderr.getvalue())
        return stderr.getvalue()

    def test_the_page_lists_new_suites_first(self):
        self.assertEqual(
            ["## New in this stage", f"| {NEW_LINK} | It has `--id`. |  |",
             "## From earlier stages", rf"| {OLD_LINK} | It adds a \| b. | 1 |"],
            [line for line in self.get(f"{B}/TESTS.md").split("\n")
             if line.startswith(("## ", "| ["))])

    def test_a_stale_page_fails_and_names_the_command(self):
        self.put("tests/new_test.cc", "// It has changed.\n")
        self.assertEqual(f"{B}/TESTS.md is out of date: run {tests_page.WRITE}\n",
                         self.run_main(status=1))

    def test_a_page_does_not_depend_on_later_stages(self):
        shutil.rmtree(self.root / B)
        self.run_main()

    def test_the_suites_must_match_those_that_bazel_declares(self):
        self.run_main(B, "--declared", "old_test", "new_test")
        stderr = self.run_main(B, "--declared", "old_test", "other_test", status=1)
        self.assertIn("only Bazel finds the suite other_test", stderr)
        self.assertIn("only tools/suites.py finds the suite new_test", stderr)

    def test_a_paragraph_links_to_what_it_names_and_runs(self):
        for before, after in (
                ("They run:" + COMMANDS, f"They run\n({NEW_LINK},\n{OLD_LINK}):" + COMMANDS),
                ("`old_test` runs." + COMMANDS, f"{OLD_LINK} runs\n({NEW_LINK})." + COMMANDS),
                ("`new_test` again.\n", f"{NEW_LINK} again.\n"),
                ("[`new_test`](../moved/new_test.cc).\n", f"{NEW_LINK}.\n"),
                (f"{NEW_LINK} runs\n([`gone_test`](../tests/gone_test.cc)):" + COMMANDS,
                 f"{NEW_LINK} runs\n({OLD_LINK}):" + COMMANDS)):
            with self.subTest(before):
                self.put(EXTRAS, "**The tests.** " + before)
                self.assertIn(tests_page.WRITE, self.run_main(status=1))
                self.run_main("--write")
                self.assertEqual("**The tests.** " + after, self.get(EXTRAS))
                self.run_main()

    def test_a_chapter_links_to_its_page(self):
        self.assertEqual(SUMMARY + tests_page.PAGE_ROW, self.get(f"{B}/README.md"))

    def test_write_reports_what_it_cannot_correct(self):
        # A test that returns early counts as passed, so STYLE.md demands an #if instead.
        for path, text, message in (
                (f"{B}/README.md", "No table.\n", "0 links to TESTS.md"),
                (f"{B}/README.md", "[a](TESTS.md) [b](TESTS.md)\n", "2 links to TESTS.md"),
                (EXTRAS, "**The test.** None.\n", "links to no test"),
                (EXTRAS, "**The test.** It:" + COMMANDS.replace("old", "gone"), "runs gone_test"),
                ("tests/new_test.cc", "int n;\n", "no opening comment"),
                ("tests/new_test.cc", "// A.\nTEST(a) {\n  if (!RAFT_HAS_LOG) return;\n}\n",
                 "a returns early"),
                ("tests/new_test.cc", "// B.\nTEST(b) {\n  if (kOld) {\n    return;\n  }\n}\n",
                 "b returns early")):
            with self.subTest(message):
                self.put(path, text)
                self.assertIn(message, self.run_main("--write", status=1))


if __name__ == "__main__":
    unittest.main()
