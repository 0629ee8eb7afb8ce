#!/usr/bin/env python3
"""What the simulator says of a core with a flaw is one line or a story, and replays it.

  receipt_test.py PROGRAM

PROGRAM is the simulator with a mutant, see mutants.bzl.
"""

import re
import subprocess
import sys
import unittest

RECEIPT = re.compile(
    r"seed (\d+) ([^:]+): .*; replay, or draw with --trace-file FILE: "
    r"bazel run //\w+:sim -- (--trace .*)\n(?:.*--guarantees-only.*\n)?")


def run(*options):
    return subprocess.run(
        [PROGRAM] + list(options), capture_output=True, text=True, check=False)


class ReceiptTest(unittest.TestCase):

    def test_a_violation_is_made_small_and_its_one_line_replays_it(self):
        found = run("--seeds", "200")
        self.assertEqual(1, found.returncode)
        receipt = RECEIPT.fullmatch(found.stderr)
        self.assertTrue(receipt, found.stderr)
        seed, violated, options = receipt.groups()
        self.assertIn("--seed " + seed, options)
        self.assertIn("seed %s fails" % seed, found.stdout)
        self.assertRegex(options, "--(only|without|nodes|events|chaos-ms)")

        again = run(*options.split())
        self.assertEqual(1, again.returncode)
        self.assertIn(violated, again.stderr)
        self.assertEqual(again.stdout, run(*options.split()).stdout)

    def test_a_counterexample_is_a_short_story_and_its_command_replays_it(self):
        # Shrinking ends by itself long before this limit, so each machine gets the same story.
        found = run("--guarantees-only", "--seeds", "200", "--shrink-seconds", "3600")
        self.assertEqual(1, found.returncode)
        story = found.stderr
        self.assertRegex(story, r"^seed \d+ violates State Machine Safety")
        self.assertIn("The guarantee: No two nodes commit or apply different entries", story)
        self.assertRegex(" ".join(story.split()),
                         r"gets .*AppendEntries\([^)]*\) from node 1[^.]*\. It commits up to \d+@")
        self.assertIn("has invented the first logs", " ".join(story.split()))
        self.assertRegex(story, r"node +role +term +commit +index")
        *page, command = story.splitlines()
        self.assertLess(len(page), 40, story)
        self.assertLessEqual(max(map(len, page)), 80, story)

        again = run(*command.partition(" -- ")[2].split())
        self.assertEqual((1, story), (again.returncode, again.stderr))


if __name__ == "__main__":
    PROGRAM = sys.argv.pop()
    unittest.main()
