"""Holds docs/change_raft.md to its verdicts: applies each of its patches, and asks the simulator.

It works in a copy of the tree, with a Bazel of its own, and takes some minutes:
`bazel test //tests:change_raft_test`.
"""
import contextlib
import re
import unittest
from collections.abc import Iterator

from product.course_by_git import TREE, CourseByGitTest

# The page as one line, because a verdict may be wrapped anywhere.
PAGE = " ".join((TREE / "docs/change_raft.md").read_text("utf-8").split())
STAGE = "stage6_election"
# A number of seeds, unlike a time, gives the same verdict on each machine.
OPTIONS = ("--", "--guarantees-only", "--seeds", "2000")
SEARCH = ("run", f"//{STAGE}:sim", *OPTIONS)
# Which of several violations is reported depends on how far shrinking gets, so let it finish.
SHRINK_FULLY = ("--shrink-seconds", "3600")

# The patches that the page's answers call safe, and those that they call unsafe.
SAFE = re.findall(r"\*\*Safe:\*\* \[(\w+\.patch)\]", PAGE)
UNSAFE = re.findall(r"\*\*Unsafe\*\*, it violates ([\w ,]+): \[(\w+\.patch)\]", PAGE)
WALKTHROUGH = "check_quorum.patch"


def stage_of(patch: str) -> str:
    return re.findall(r"stage\d_\w+", (TREE / "docs/change_raft" / patch).read_text("utf-8"))[0]


class ChangeRaftTest(CourseByGitTest):
    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        # The copy uses this machine's Bazel options, such as its cache.
        (cls.workspace / "user.bazelrc").write_text(f"try-import {TREE}/user.bazelrc\n")

    @contextlib.contextmanager
    def patched(self, patch: str = "") -> Iterator[None]:
        if patch:
            self.git("apply", f"docs/change_raft/{patch}")
        try:
            yield
        finally:
            self.git("checkout", ".")
            self.git("clean", "--force", STAGE)

    def insert_before(self, file: str, line: str, code: str, stage: str = STAGE) -> None:
        path = self.workspace / stage / file
        text = path.read_text("utf-8")
        self.assertEqual(1, text.count(line))
        path.write_text(text.replace(line, f"{code}\n{line}"), "utf-8")

    def test_each_patch_has_a_verdict(self) -> None:
        patches = [path.name for path in (TREE / "docs/change_raft").iterdir()]

        self.assertCountEqual(patches, [WALKTHROUGH, *SAFE, *(patch for _, patch in UNSAFE)])

    def test_no_safe_idea_is_accused(self) -> None:
        for patch in [WALKTHROUGH, *SAFE]:
            with self.subTest(patch), self.patched(patch):
                said = self.bazel(*SEARCH)

                self.assertIn("No guarantee was violated in 4000 runs", said)
                self.assertEqual(patch == "flexible_quorums.patch", "less available" in said, said)

    def test_the_log_output_stays_true_with_other_rules_for_elections(self) -> None:
        for patch in (WALKTHROUGH, "pre_vote.patch"):
            with self.subTest(patch), self.patched(patch):
                for faults in ("timed", "aimed"):
                    self.assertIn("none is missing", self.bazel(
                        "run", f"//{STAGE}:log_judge", "--", "--guarantees-only",
                        "--seeds", "1000", "--faults", faults))

    def test_a_feature_that_is_added_to_one_stage_leaves_the_next_one_alone(self) -> None:
        with self.patched("pre_vote.patch"):
            self.bazel("build", "//stage7_compaction:server")

    def test_each_unsafe_idea_violates_what_its_answer_says(self) -> None:
        for guarantees, patch in UNSAFE:
            with self.subTest(patch), self.patched(patch):
                said = self.bazel(
                    "run", f"//{stage_of(patch)}:sim", *OPTIONS, *SHRINK_FULLY, status=1)

                self.assertRegex(said, f"violates ({re.sub(', | or ', '|', guarantees)})")

    def test_the_walkthrough_passes_its_test_and_only_departs_from_a_rule(self) -> None:
        with self.patched(WALKTHROUGH):
            tested = self.bazel("run", f"//{STAGE}:check_quorum_test")
            simulated = self.bazel("run", f"//{STAGE}:sim", status=1)

        self.assertIn("a_leader_without_a_majority_steps_down : OK", tested)
        self.assertRegex(simulated, r"departs from a rule.*should be leader, and is follower")
        self.assertIn("--guarantees-only", simulated)

    def test_a_failed_check_shows_that_a_run_reaches_the_edited_line(self) -> None:
        with self.patched("commit_by_all.patch"):
            self.insert_before("raft/raft_replication.cc", "  if (everywhere > commit_index_)",
                               "  if (everywhere > commit_index_) CHECK(false);")
            said = " ".join(self.bazel(*SEARCH, status=1).split())

        self.assertRegex(
            said, r"fails an assertion of the code: \S*raft_replication.cc:\d+: CHECK failed")

    def test_a_vote_that_is_not_always_stored_is_refuted(self) -> None:
        """Aimed faults (sim/run/openings.h) expose an unstored vote sooner than random ones."""
        with self.patched():
            self.insert_before(
                "raft/raft_node.cc", "  taken_hard_state_ = hard_state_;",
                "  if (current_term() == durable_hard_state_.current_term) write.hard_state = {};")
            said = self.bazel(*SEARCH, "--no-shrink", status=1)

        self.assertIn("violates Election Safety", said)

    def test_a_read_round_that_is_named_after_its_request_is_refuted(self) -> None:
        """A repeated request begins a round with an old name, so a late response confirms it.
        This is the stale read of https://github.com/etcd-io/etcd/issues/20418."""
        with self.patched():
            # A round's number has a count in its upper half, and its name in the lower one.
            self.insert_before("raft/raft_reads.cc", "  if (!is_confirmed) {", """
                if (!is_confirmed && log_.term_at(commit_index_) == args.term) {
                  reads_.add(from, args.request_id, options_.read_ticks_max);
                  const std::uint64_t name = (args.request_id & 0xffff) << 16;
                  read_round_ = ((read_round_ >> 32) + 1) << 32 | name;
                  return reads_.start(read_round_, commit_index_);
                }""")
            self.insert_before("raft/raft_replication.cc", "  if (result.success) {", """
                const std::uint64_t name = result.read_round & 0xffffffff;
                if (name != 0 && name % 0x10000 == 0 && name == (read_round_ & 0xffffffff))
                  progress.acked_read_round = read_round_;""")
            said = self.bazel("run", f"//{STAGE}:sim", "--", "--guarantees-only",
                              "--seeds", "20000", "--no-shrink", status=1)

        self.assertIn("violates linearizability", said)

    def test_stage_8_without_pre_votes_is_not_accused(self) -> None:
        """With this seed, a node stands for election in the first tick after a snapshot."""
        stage = "stage8_membership"
        with self.patched():
            self.insert_before(
                "raft/raft_node.cc", "  if (!is_leader()) return become_pre_candidate();",
                "  if (!is_leader()) return become_candidate();", stage)
            said = self.bazel("run", f"//{stage}:sim", "--", "--guarantees-only",
                              "--seed", "1000036", "--seeds", "2")

        self.assertIn("No guarantee was violated", said)

    def test_an_endless_loop_ends_the_search(self) -> None:
        with self.patched(WALKTHROUGH):
            self.insert_before("raft/raft_election.cc", "  role_ = Role::kLeader;",
                               "  for (volatile bool forever = true; forever;) {}")
            said = self.bazel(*SEARCH, status=1)

        self.assertIn("never reaches the end of a run", said)
        self.assertIn("The cluster has", said)  # the beginning of its story


if __name__ == "__main__":
    unittest.main()
