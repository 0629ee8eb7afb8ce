#!/usr/bin/env python3
"""A counterexample shows its cause, and a pass says what it doubts.

  counterexample_test.py CLASS STAGE

It searches with simulators that each have one mutant: see mutant_suites.bzl.
"""
import subprocess
import sys
import unittest


class StoryTest(unittest.TestCase):
    def search(self, mutant, *options, seeds=500, status=1):
        """Returns the output as one line. It does not shrink, so no time limit has an effect."""
        program = f"{STAGE}/mutant_{mutant}_sim" if mutant else f"{STAGE}/sim"
        done = subprocess.run(
            [program, "--guarantees-only", "--no-shrink", "--seeds", str(seeds), *options],
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        self.assertEqual(status, done.returncode, done.stdout)
        return " ".join(done.stdout.split())


class Stage7Test(StoryTest):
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

    def test_a_wrong_store_follows_the_first_difference_through_the_snapshot(self):
        story = self.search("restore_keeps_deleted_keys", "--faults", "aimed")

        self.assertRegex(story, r"has applied up to entry (\d+), and copies its store .*"
                                r"The copy has no key (\w)\..* snapshot up to entry \1: .*"
                                r"file, when decoded, has no key \2\..* It has key \2 = ")

    def test_a_second_execution_shows_the_first_one_and_the_eviction(self):
        story = self.search("first_write_ignores_the_floor", "--faults", "aimed")

        self.assertRegex(story, r"exactly once.* That is write (\d+) of (\w+), .*"
                                r"evicts the session of \2\..* write \1 of \2, who had no session")

    def test_a_pass_notes_a_departure_from_a_rule(self):
        said = self.search("match_index_falls", seeds=25, status=0)

        self.assertRegex(said, "No guarantee was violated.* Note: your code departs from a rule")
        self.assertRegex(said, r"after AppendEntriesResult\(term \d+, success")

    def test_the_unchanged_stage_passes_without_a_doubt(self):
        said = self.search(None, seeds=50, status=0)

        self.assertNotRegex(said, "Note:|less available")


class Stage8Test(StoryTest):
    def test_a_wrong_configuration_shows_the_snapshot_that_has_left_it(self):
        story = self.search("installed_snapshot_without_its_configuration", "--faults", "aimed")

        self.assertRegex(story, r"as a snapshot up to (\d+)@\d+, with the configuration ([^.]+)\..*"
                                r"has installed .* among the entries up to \1 is \2, in entry")

    def test_a_stuck_change_shows_what_it_waits_for(self):
        story = self.search("leaving_server_gives_up_early")

        self.assertRegex(story, r"not ask for votes\..* The change of the members waits for a "
                                r"leader.* On node[^:]*: the configuration old \{")


if __name__ == "__main__":
    STAGE = sys.argv.pop()
    unittest.main()
