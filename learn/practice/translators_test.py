#!/usr/bin/env python3
"""Tests that earlier.py and the web site's earlier.js translate old solutions to the same code."""
import json
import pathlib
import shutil
import subprocess
import unittest

from learn.practice import earlier, functions, released

ROOT = pathlib.Path(__file__).resolve().parents[2]

# Reads the tables and a list of texts, and prints their translations.
TRANSLATE = """
import {readFileSync} from "node:fs";
import {withTodaysNames} from "./book/write/page/earlier.js";
const [tables, texts] = JSON.parse(readFileSync(0, "utf-8"));
console.log(JSON.stringify(texts.map((text) => withTodaysNames(text, tables))));
"""


@unittest.skipUnless(shutil.which("node"), "nodejs is not installed")
class TranslatorsCase(unittest.TestCase):
    def expect_agreement(self, texts):
        """`texts` has each text under a name for the failure's message."""
        output = subprocess.check_output(
            ["node", "--input-type=module", "--eval", TRANSLATE], cwd=ROOT, encoding="utf-8",
            input=json.dumps([earlier.TABLES, list(texts.values())]))
        for (name, text), of_site in zip(texts.items(), json.loads(output), strict=True):
            with self.subTest(name):
                of_terminal = earlier.with_todays_names(text)
                self.assertEqual(functions.code_of(of_terminal), functions.code_of(of_site))
                self.assertEqual(of_terminal.count("\n"), of_site.count("\n"))


class WrittenTextsTest(TranslatorsCase):
    def test_both_translate_the_same_calls(self):
        bodies = ["cancel_read_index();",
                  "// Give up.\ncancel_read_index();",
                  "/* Give up. */ cancel_read_index ();",
                  "this->cancel_read_index();",
                  "this ->\n cancel_read_index();",
                  "other.receive(args); other->receive(args); Other::receive(args);",
                  "other.\n  receive(args); other. /* ours? */ receive(args);",
                  "if (index>first_needed()) receive(args);",
                  'log("receive(args)"); may_receive(args); receive_all(args);']

        self.expect_agreement({body: f"void RaftNode::f() {{\n{body}\n}}" for body in bodies})

    def test_both_translate_each_former_signature(self):
        self.expect_agreement({head: f"{head} {{\n  is_ready();\n}}"
                               for head in earlier.TABLES["heads"]})

    def test_both_tell_a_function_of_the_exercise_from_one_of_the_learner(self):
        self.expect_agreement({
            "the exercise's": """
                bool RaftNode::needs_snapshot(const Progress& progress) const { return true; }
                EntryId RaftNode::previous_entry(const Progress& progress) const {
                  if (needs_snapshot(progress)) return progress.transfer.last;
                }""",
            "the learner's": """
                Index first_needed(const Log& log) { return 1; }
                void RaftNode::f() { first_needed(log_); }"""})


class ReleasedSolutionsTest(TranslatorsCase):
    def test_both_translate_each_solution_of_each_release_alike(self):
        texts = {}
        for release in released.RELEASES:
            for exercise, bodies in released.solutions(ROOT, release).items():
                texts[f"{exercise} of {release}"] = "\n\n".join(
                    f"{head} {{{body}}}" for head, body in bodies.items())

        self.expect_agreement(texts)


if __name__ == "__main__":
    unittest.main()
