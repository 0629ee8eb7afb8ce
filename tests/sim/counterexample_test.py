#!/usr/bin/env python3
"""A counterexample shows its cause, and a pass says what it doubts.

  counterexample_test.py STAGE

It searches with simulators that each have one mutant: see mutant_suites.bzl.
"""
import subprocess
import sys
import unittest


class StoryTest(unittest.TestCase):
    def search(self, mutant, *options, status=1):
        """Returns the output as one line. It does not shrink, so no time limit has an effect."""
        program = f"{STAGE}/mutant_{mutant}_sim" if mutant else f"{STAGE}/sim"
        done = subprocess.run(
            [program, "--guarantees-only", "--no-shrink", "--seeds", "500", *options],
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        self.assertEqual(status, done.returncode, done.stdout)
        return " ".join(done.stdout.split())

    def test_a_win_shows_the_response_that_was_counted(self):
        story = self.search("refused_vote_counted")

        self.assertRegex(story, r"It refuses to vote for node (\d) in term (\d+): .*"
                                r"Node \1 .*wins the election of term \2")

    def test_a_refused_write_shows_its_request_its_index_and_its_response(self):
        story = self.search("deposed_leader_says_not_executed")

        self.assertRegex(story, r"is asked for ([\w ]+)\..* appends \d+@\d+, \1\..*"
                                r"steps down.* responds to \1: not executed")

    def test_a_stale_read_shows_that_its_read_index_is_older_than_the_get(self):
        story = self.search("late_read_index_accepted")

        self.assertRegex(
            story, r"ReadIndex\(.* is asked for a get.* response to step \d+.* serves a get")

    def test_a_failed_check_shows_the_step_that_has_caused_it(self):
        story = self.search("log_of_another_history_kept")

        self.assertRegex(story, r"fails an assertion.* has installed .* was of another term")

    def test_a_lack_of_progress_shows_the_links_that_are_stuck(self):
        story = self.search("old_snapshot_sent_for_ever")

        self.assertRegex(
            story, r"violates liveness.* make no progress: .* InstallSnapshot\(.* gets \(")

    def test_a_pass_notes_a_departure_from_a_rule(self):
        said = self.search("match_index_falls", "--seeds", "25", status=0)

        self.assertRegex(said, "No guarantee was violated.* Note: your code departs from a rule")

    def test_the_unchanged_stage_passes_without_a_doubt(self):
        said = self.search(None, "--seeds", "50", status=0)

        self.assertNotRegex(said, "Note:|less available")


if __name__ == "__main__":
    STAGE = sys.argv.pop()
    unittest.main()
