#!/usr/bin/env python3
"""Tests the verdicts of `./practice hunt`. A hunt's starting file must leave it open, its solution
must complete it, and each typical mistake must get the right explanation.

The C++ here is a learner's: hunt.h has its API for hunts 1 to 8, store.h for A, kv_cluster.h for B,
session_cluster.h for C, and text_cluster.h for D and E."""
import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

from learn.hunts import hunts, ladder
from learn.hunts.ladder import HUNTS
from learn.practice import kits, released
from learn.practice.course import Course
from learn.practice.mine import Mine

ROOT = pathlib.Path(__file__).resolve().parents[2]

A_VOTE = "node.grants({.term = 5, .candidate_id = 2})"


def hunt_of(label):
    return ladder.get(str(label))


def with_code(label, code):
    """Returns the hunt's starting file, with `code` added at its end."""
    return hunt_of(label).start.replace("}  // namespace", code + "\n}  // namespace")


def with_body(label, last_line, body):
    """Returns the hunt's starting file, with `body` inserted before `last_line`."""
    return hunt_of(label).start.replace(last_line, f"{body}\n{last_line}")


def line_of(text, part):
    return text[:text.index(part)].count("\n") + 1


class VerdictsTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.work = ladder.Work(Mine(pathlib.Path(scratch.name).resolve(), Course(ROOT)))
        self.work.prepare()

    def expect(self, label, text, *patterns, is_done=False, **environment):
        """Judges `text` as the learner's file. The verdict must match each regular expression."""
        hunt = hunt_of(label)
        self.work.begin(hunt).write_bytes(text.encode())
        table = pathlib.Path(f"{hunt.stage}/practice_hunt_{hunt.name}.json").resolve()
        verdict = hunts.verdict_on(self.work, kits.load_kits(table, hunt.stage), hunt, environment)
        self.assertEqual(is_done, verdict.is_done, verdict.text)
        self.assertEqual(is_done, self.work.progress.count([hunt.exercise]) == 1)
        for pattern in patterns:
            self.assertRegex(verdict.text, pattern)

    def test_each_hunt_is_open_at_the_start_and_done_by_its_solution(self):
        for hunt in HUNTS:
            with self.subTest(hunt.name):
                self.expect(hunt.label, hunt.start, r"^(Not right yet|Bug 1 hides(?s:.*)Found: 0)")
                self.expect(hunt.label, hunt.solution, r"Done\.$", is_done=True)

    def test_the_solutions_of_the_last_release_are_done(self):
        for hunt in HUNTS:
            old = released.file_in(ROOT, released.LAST_RELEASE, str(hunt.task.relative_to(ROOT)))
            if old is not None:
                self.expect(hunt.label, old, is_done=True)

    def test_an_added_bug_takes_more_than_the_earlier_solution(self):
        # The bug with the number `last` was added to the hunt after this release.
        release = "811b09ea158fd0a5c0a1ba34e062273bd122f913"
        for label, last in ("A", 5), ("B", 2):
            hunt = hunt_of(label)
            old = subprocess.check_output(
                ["git", "show", f"{release}:{hunt.task.relative_to(ROOT)}"], cwd=ROOT).decode()
            code, hides = old[old.index("#include"):], f"Bug {last} hides"
            self.expect(label, code, hides, f"Found: {last - 1} of {last}")
            self.expect(label, old, hides, f"Bug {last} is newer than your file", is_done=True)
            # The file was done, and only its comments are gone.
            self.expect(label, code, hides, is_done=True)

    def test_no_hunt_needs_a_lucky_seed(self):
        for label in 7, 8:
            for first in range(10_000, 60_000, 10_000):
                with self.subTest(hunt=label, first=first):
                    self.expect(label, hunt_of(label).solution, is_done=True,
                                HUNT_FIRST_SEED=str(first))

    def test_tests_of_the_store(self):
        def check(body, *patterns):
            self.expect("A", with_code("A", "TEST(mine) { KvStore store; %s; }" % body), *patterns)
        deleted = 'store.apply(put("k", "v")); store.apply(remove("k")); CPPUNIT_ASSERT(%s)'
        check(deleted % '!store.get("k") && store.size() == 0', "Bug 5 hides")
        check(deleted % 'store.apply(cas("k", "v", "w")) != ApplyResult{}',
              "Bug 5 is found by mine")
        check('store.apply(put("k", "v")); CPPUNIT_ASSERT(store.get("k") == store.get("k"))',
              "mine cannot fail: it passes even if the store responds at random",
              "put_wrote is valid")
        for claim in 'store.get("other") != "v"', "store.size() > 0":
            check(f'store.apply(put("k", "v")); CPPUNIT_ASSERT({claim})', "mine is valid")
        check('CPPUNIT_ASSERT(store.get("k") == "")', "^Not valid: mine fails on a correct store",
              r'get\("k"\) returns std::nullopt')

    def test_the_courses_own_tests_of_the_store_find_all_bugs(self):
        suite = (ROOT / "tests/parts/kv_store_test.cc").read_text()
        self.expect("A", suite.replace("store/kv_store.h", "learn/hunts/store.h").replace(
            "raft::kv_store_test", "raft::hunt"), is_done=True)

    def test_each_test_of_the_stores_solution_finds_one_bug(self):
        self.expect("A", hunt_of("A").solution, r"^(?!(?s:.*)also by)", is_done=True)

    def test_tests_of_the_lost_write(self):
        def check(body, *patterns, is_done=False):
            self.expect("B", with_code("B", "TEST(mine) { KvCluster c; %s; }" % body), *patterns,
                        is_done=is_done)
        everywhere = 'for (NodeId id : {1, 2, 3}) CPPUNIT_ASSERT(c.get(id, "k") == "v")'
        check('c.put("k", "v"); for (NodeId id : {1, 2, 3}) c.crash(id);'
              f'for (NodeId id : {{1, 2, 3}}) c.restart(id); {everywhere}', "Bug 2 hides")
        check(f'c.crash(2); c.put("k", "v"); c.restart(2); c.restart(1); {everywhere}',
              "Bug 2 hides")
        check(f'c.crash(2); c.put("k", "v"); c.crash(1); c.restart(2); c.restart(1); {everywhere}',
              "Bug 2 is found by mine", is_done=True)
        check('c.crash(3); if (c.put("k", "v")) { c.restart(3); '
              'CPPUNIT_ASSERT(c.get(3, "k") == "v"); }',
              "Bug 1 is found by mine", "Bug 2 hides")
        check('c.put("k", "v"); c.restart(1); c.get(1, "k")', "mine cannot fail")
        check('c.put("k", "v"); c.crash(1); CPPUNIT_ASSERT(c.get(2, "k") == "v")', "mine is valid")
        check('c.put("k", "v"); c.restart(1); CPPUNIT_ASSERT(!c.get(1, "k"))',
              "^Not valid: mine fails", r'get\(1, "k"\) returns "v"')
        check('c.put("k", "v"); c.restart(1); c.get(1, "k").value()', "Bug 1 only crashes mine")
        check('c.crash(2); c.crash(3); if (c.put("k", "v")) CPPUNIT_ASSERT(c.get(1, "k") == "v")',
              "^Bug 1 hides. Read the promise", "acknowledged no put")
        unknown = 'c.crash(2); c.crash(3); c.put("k", "v"); c.restart(2); CPPUNIT_ASSERT(%sc.get(1, "k"))'
        check(unknown % "", "^Too strict: mine .* drops a put", "Found: 0")
        check(unknown % "!", "^Not valid: mine fails")
        for step, why in {'c.crash(1); c.get(1, "k")': "Node 1 is down", "c.crash(4)": "no node 4",
                          'c.crash(1); c.restart(2); c.get(2, "k")': "can't know yet"}.items():
            check(step, "^Not valid: mine crashes", why)

    def test_each_test_of_a_solution_finds_one_bug_of_hunts_c_to_e(self):
        for label in "CDE":
            self.expect(label, hunt_of(label).solution, r"^(?!(?s:.*)also by)", is_done=True)

    def test_tests_of_sessions(self):
        self.expect("C", with_code("C", """
            const Put red{"alice", 1, "k", "red"}, blue{"bob", 1, "k", "blue"};
            TEST(at_a_follower) {
              SessionCluster c; c.call(1, red); c.call(1, blue); c.call(1, red); c.restart(3);
              CPPUNIT_ASSERT(c.get(3, "k") == "blue");
            }
            TEST(nothing_between) {
              SessionCluster c; c.send(1, red); c.call(1, red);
              CPPUNIT_ASSERT(c.get(1, "k") == "red");
            }
            TEST(twice) { SessionCluster c; CPPUNIT_ASSERT(c.get(1, "k") == c.get(1, "k")); }
            TEST(evicted) {
              SessionCluster c; c.call(1, red); c.call(1, blue); c.call(1, {"carol", 1, "l", ""});
              CPPUNIT_ASSERT(c.call(1, {"alice", 2, "k", "pink"}) == Response::kDone);
            }
            TEST(kept_by_a_retry) {
              SessionCluster c; c.call(1, red); c.call(1, blue); c.call(1, red);
              c.call(1, {"carol", 1, "l", ""});
              CPPUNIT_ASSERT(c.call(1, {"alice", 2, "k", "pink"}) == Response::kDone);
            }
            TEST(uninformed) {
              SessionCluster c; c.call(1, red); c.crash(1); c.restart(2); c.get(2, "k");
            }
            TEST(unnumbered) { SessionCluster().send(1, {"alice", 0, "k", "v"}); }
            TEST(value_of_nothing) { CPPUNIT_ASSERT(SessionCluster().get(1, "k")->empty()); }"""),
                    r'^Not valid: evicted fails(?s:.*)"pink"}\) returns kExpired', "can't know yet",
                    "Too strict: kept_by_a_retry .* does not save a session", "begin at 1",
                    "value_of_nothing crashes", "Bug 1 is found by at_a_follower",
                    "nothing_between is valid", "twice cannot fail", "Found: 1 of 4")

    def test_tests_of_snapshots(self):
        self.expect("D", with_code("D", """
            TEST(at_the_leader) {
              TextCluster c; c.partition({3}); c.write(1, "a"); c.snapshot(1); c.crash(2); c.heal();
              CPPUNIT_ASSERT(!c.elect(3));
            }
            TEST(log_not_empty) {
              TextCluster c; c.partition({3}); c.write(1, "a"); c.snapshot(2); c.heal();
              CPPUNIT_ASSERT(!c.elect(3));
            }
            TEST(five) {
              TextCluster c(5); c.partition({1, 2});
              for (int i = 0; i < 20; ++i) CPPUNIT_ASSERT(!c.write(1, "lost"));
              c.elect(5); c.write(5, "a"); c.settle(); c.snapshot(4); c.heal(); c.elect(4);
              c.settle();
              CPPUNIT_ASSERT(c.applied(2) == "a");
            }
            TEST(twice) { TextCluster c; CPPUNIT_ASSERT(c.applied(1) == c.applied(1)); }
            TEST(early) { TextCluster c; c.write(1, "a"); CPPUNIT_ASSERT(c.applied(2) == "a"); }
            TEST(is_down) { TextCluster c; c.crash(2); c.snapshot(2); }
            TEST(is_missing) { TextCluster().partition({4}); }"""),
                    r'^Not valid: early fails(?s:.*)node 2  follower .* applied ""  log no-op a',
                    "Node 2 is down", "no node 4", "Bug 2 is found by at_the_leader",
                    "Bug 4 is found by five", "log_not_empty is valid", "twice cannot fail")

    def test_tests_of_changes(self):
        self.expect("E", with_code("E", """
            TEST(all_are_replaced) {
              TextCluster c; c.change(1, {4, 5}); c.commit(1); c.partition({1, 4});
              CPPUNIT_ASSERT(!c.write(1, "a"));
            }
            TEST(joint) {
              TextCluster c; c.change(1, {1, 4, 5}); c.partition({1, 4, 5});
              CPPUNIT_ASSERT(!c.commit(1));
            }
            TEST(newcomer_is_down) {
              TextCluster c; c.crash(4);
              CPPUNIT_ASSERT(!c.change(1, {1, 2, 4}) && c.write(1, "a"));
            }
            TEST(early) {
              TextCluster c; c.change(1, {1, 2, 4});
              CPPUNIT_ASSERT(c.members(1) == c.members(2));
            }
            TEST(successor) {
              TextCluster c; c.change(1, {2, 3}); c.settle();
              CPPUNIT_ASSERT(c.write(2, "a") || c.write(3, "a"));
            }
            TEST(nobody) { TextCluster().change(1, {}); }"""),
                    r"^Not valid: early fails(?s:.*)log no-op \[1 2 3 -> 1 2 4\]",
                    "Too strict: successor .* names no successor", "at least one member",
                    "Bug 1 is found by all_are_replaced", "joint is valid",
                    "newcomer_is_down is valid", "Found: 1 of 4")

    def test_a_find_names_the_line_the_rule_and_a_real_project(self):
        # Copycat is a Raft library in which the same bug was reported.
        text = hunt_of(2).solution
        self.expect(2, text, f"Bug 5 is found by .*, called from line {line_of(text, 'commit beyond')}"
                    r"\. .* rule: min\(leaderCommit.* Copycat:\n  https://", is_done=True)

    def test_a_test_that_cannot_fail_is_told_from_one_that_misses_the_bugs(self):
        self.expect(1, with_code(1, f"""
            TEST(empty) {{}}
            TEST(no_assertion) {{ Follower node({{}}); {A_VOTE}; }}
            TEST(always) {{ Follower node({{}}); CPPUNIT_ASSERT({A_VOTE} || true); }}
            TEST(two_faults) {{
              Follower node({{.term = 6, .log = {{1}}}});
              CPPUNIT_ASSERT(!{A_VOTE});
            }}"""), "empty cannot fail", "no_assertion cannot fail", "always cannot fail",
                    "two_faults is valid, and finds no bug", "gets_the_vote is valid", "Found: 0")
        self.expect(7, hunt_of(7).start, "your_invariants is valid")
        self.expect(7, hunt_of(7).start.replace("CPPUNIT_ASSERT(", "CPPUNIT_ASSERT(true || "),
                    "cannot fail")

    def test_a_test_that_fails_on_a_right_core_finds_nothing_and_holds_the_hunt_up(self):
        wrong = "TEST(wrong) { Follower node({}); CPPUNIT_ASSERT(!%s); }" % A_VOTE
        text = with_code(1, wrong)
        self.expect(1, text, f"^Not valid: wrong fails on a correct core, at line {line_of(text, wrong)}",
                    "node 1  follower   term 5  voted for node 2", "Found: 0")
        self.expect(1, hunt_of(1).solution + "namespace raft::hunt { %s }" % wrong, "Found: 4 of 4.$")

    def test_an_invalid_test_is_told_the_reason_for_the_followers_response(self):
        for request, reason in {"grants({5, 2, 1, 3})": "a later term starts without a vote",
                                "grants({4, 3, 1, 3})": "voted for no other",
                                "grants({4, 2, 1, 3})": "voted for another",
                                "grants({3, 3, 1, 3})": "term is lower",
                                "grants({5, 2, 9, 2})": "less up-to-date",
                                "accepts({4, 3, 2, 3})": "no entry at prevLogIndex",
                                "accepts({4, 3, 1, 2})": "is not prevLogTerm",
                                "accepts({4, 3, 1, 3})": "passes steps 1 and 2"}.items():
            self.expect(1, with_code(1, "TEST(wrong) { Follower node({4, {3}, 3}); "
                                     f'node.{request}; CPPUNIT_FAIL(""); }}'),
                        f"\n  The last request .*{reason}")

    def test_an_invalid_test_is_told_that_the_response_waits_for_the_disk(self):
        self.expect(4, with_code(4, """TEST(wrong) {
            Follower node({4, {1}});
            node.hold_disk();
            CPPUNIT_ASSERT(node.grants({4, 2, 1, 1}));
        }"""), "But node 1 has not responded yet: it waits for its disk")

    def test_a_test_that_asks_for_more_than_the_paper_is_too_strict(self):
        self.expect(4, with_code(4, """TEST(eager) {
            Follower node({});
            node.hold_disk();
            node.accepts({.term = 1, .entries = {1}});
            CPPUNIT_ASSERT(node.accepts({.term = 1}));
            }"""), "^Too strict: eager .* does not respond to a heartbeat")
        self.expect(1, with_code(1, """TEST(fickle) {
            Follower node({});
            node.accepts({.term = 1, .leader_id = 3});
            CPPUNIT_ASSERT(%s);
            }""" % A_VOTE), "^Too strict: fickle .* refuses every vote")

    def test_a_crash_is_no_find(self):
        for crash in ["std::abort()", "std::exit(0)", "throw 1", "Log().at(1)",
                      "*static_cast<volatile int*>(nullptr) = 1", "for (volatile int i = 1; i;) {}"]:
            with self.subTest(crash):
                self.expect(1, with_code(1, "TEST(boom) { Follower node({.term = 6}); "
                                         f"if ({A_VOTE}) {crash}; }}"),
                            "Bug 2 only crashes boom", "Found: 0")

    def test_an_impossible_step_names_the_learners_line(self):
        for step, why in {"cluster.take(1, 2)": "No message waits from node 1 to node 2",
                          "cluster.elect(1, {})": "Node 1 does not win",
                          "cluster.crash(4)": "no node 4"}.items():
            text = with_code(3, "TEST(step) { Cluster cluster(3);\n%s; }" % step)
            self.expect(3, text, "^Not valid: step crashes on a correct core, at line "
                        f"{line_of(text, step + '; }')}:\n.*{why}")

    def test_a_program_without_tests_is_not_done(self):
        self.expect(1, "int x = ;", "^It does not compile:\n  1_vote.cc:1")
        self.expect(1, "int main() {}", "Found: 0")
        self.expect(9, hunt_of(9).start + "int main() {}", "No test has run")

    def test_a_helper_named_fixture_is_explained(self):
        self.expect(1, with_code(1, "namespace own { struct Fixture {}; TEST(mine) {} }"),
                    "^It does not compile", "give your helper another name")

    def test_other_styles_count(self):
        as_saved = "\ufeff" + hunt_of(1).solution.replace("\n", "\r\n")
        self.expect(1, as_saved, is_done=True)
        for header, macro in ("<cassert>", "assert"), ('"common/check.h"', "CHECK"):
            self.expect(1, f"#include {header}\n" + hunt_of(1).solution.replace(
                "CPPUNIT_ASSERT", macro), is_done=True)
        self.expect(1, with_code(1, """namespace own {
            struct Fixture : Test { Follower node{{.term = 4, .log = {2, 2}}}; };
            TEST(table) {
              for (RequestVote request : {RequestVote{3, 2, 2, 2}, {4, 2, 1, 2}, {4, 2, 9, 1}}) {
                if (node.grants(request)) CPPUNIT_FAIL("granted");
              }
            }
            TEST(state) {
              for (NodeId id : {2, 3}) node.grants({4, id, 2, 2});
              CPPUNIT_ASSERT_EQUAL(NodeId{2}, node.state().voted_for);
            }}"""), is_done=True)

    def test_invariants_that_only_sound_true_are_not_valid(self):
        for claim in [
                "static std::map<NodeId, bool> leads; leads[node.id] = node.role == Role::kLeader;"
                "CPPUNIT_ASSERT(std::ranges::count_if(leads, [](auto& one) { return one.second; }) < 2);",
                "static std::map<NodeId, Index> last; CPPUNIT_ASSERT(node.commit_index >= last[node.id]);"
                "last[node.id] = node.commit_index;",
                "static Index most; most = std::max(most, node.commit_index);"
                "if (node.role == Role::kLeader) CPPUNIT_ASSERT(node.log.size() >= most);"]:
            self.expect(7, with_body(7, "  CPPUNIT_ASSERT(node.commit", claim), r"^Not valid.*\n  Seed \d+")

    def test_a_refuted_invariant_is_shown_with_its_few_steps(self):
        claim = """static std::set<Term> terms;
            if (node.role == Role::kLeader && terms.insert(node.current_term).second) {
              CPPUNIT_ASSERT(node.current_term == *terms.rbegin());
            }"""
        self.expect(7, with_body(7, "  CPPUNIT_ASSERT(node.commit", claim),
                    r"^Not valid.*\n  Seed \d+.*\n(.*\n){5,30}  node \d receives node \d's vote, sent in "
                    r"term \d+\.\n +node \d  leader .*\n.*Assertion failed")

    def test_an_invariant_sees_only_what_is_durable(self):
        claim = """static std::map<NodeId, std::pair<Term, NodeId>> ballots;
            auto& [term, vote] = ballots[node.id];
            CPPUNIT_ASSERT(term <= node.current_term);
            if (term == node.current_term && vote != kNoNode) CPPUNIT_ASSERT(vote == node.voted_for);
            ballots[node.id] = {node.current_term, node.voted_for};"""
        self.expect(7, with_body(7, "  CPPUNIT_ASSERT(node.commit", claim), "your_invariants is valid")

    def test_an_endless_loop_is_too_slow_whatever_it_uses_up(self):
        # It only reserves the memory. To fill it could use up the CPU time first.
        self.expect(1, with_code(1, "TEST(hoards) { for (std::vector<Log> all;;) "
                                 "all.emplace_back().reserve(1 << 24); }"),
                    "^Too slow: hoards uses up its memory")
        self.expect(7, with_body(7, "  CPPUNIT_ASSERT(node.commit", "for (volatile int i = 1; i;) {}"),
                    "^Too slow: your_invariants uses up its CPU time")

    def test_to_ask_twice_is_no_check(self):
        self.expect(3, with_code(3, """
            TEST(twice) {
              Cluster cluster(3);
              cluster.elect(1, {2});
              const std::size_t read = cluster.read(1);
              CPPUNIT_ASSERT(cluster.state(2).log == cluster.state(2).log);
              CPPUNIT_ASSERT(cluster.has(1, 2) == cluster.has(1, 2));
              CPPUNIT_ASSERT(cluster.answer(read) == cluster.answer(read));
            }
            TEST(two_nodes) {
              Cluster cluster(3);
              CPPUNIT_ASSERT(cluster.state(1).log == cluster.state(2).log);
            }
            TEST(before_and_after) {
              Follower node({.term = 6});
              const NodeState before = node.state();
              %s;
              CPPUNIT_ASSERT(before == node.state());
            }""" % A_VOTE), "twice cannot fail", "two_nodes is valid", "before_and_after is valid")

    def test_a_leader_may_announce_a_commit_at_once(self):
        self.expect(3, with_code(3, """TEST(lags) {
            Cluster cluster(5);
            cluster.elect(2, {1, 3});
            cluster.settle();
            CPPUNIT_ASSERT(cluster.state(4).applied.size() < cluster.state(2).applied.size());
            }"""), "^Too strict: lags .* announces a commit at once")

    def test_a_checksum_finds_nothing_but_a_summary_from_the_paper_does(self):
        # A learner could copy a large number from the correct core's output, without knowing the
        # rule. The formula of this checksum is arbitrary.
        rows = """std::string said;
            for (RequestVote request : {RequestVote{3, 2, 2, 2}, {4, 2, 1, 2}, {4, 2, 9, 1}}) {
              said += Follower({.term = 4, .log = {2, 2}}).grants(request) ? 'y' : 'n';
            }"""
        checksum = int.from_bytes(b"nnn", "big") * 1009
        self.expect(1, with_code(1, f"""TEST(golden) {{ {rows}
            CPPUNIT_ASSERT((said[0] * 65536L + said[1] * 256 + said[2]) * 1009 == {checksum}); }}"""),
                    f"^Copied from the output: golden expects {checksum}", "Found: 0")
        self.expect(1, with_code(1, f'TEST(summary) {{ {rows} CPPUNIT_ASSERT(said == "nnn"); }}'),
                    "Found: 3")

    def test_an_invariant_may_assert_in_a_loop_over_all_entries(self):
        log_matching = """static std::map<NodeId, Log> logs; logs[node.id] = node.log;
            for (const auto& [id, log] : logs) {
              bool differs = false;
              for (std::size_t i = 0; i < std::min(log.size(), node.log.size()); ++i) {
                if (differs) CPPUNIT_ASSERT(log[i] != node.log[i]);
                CPPUNIT_ASSERT(log[i] > 0);
                differs |= log[i] != node.log[i];
              }
            }"""
        self.expect(7, with_body(7, "  CPPUNIT_ASSERT(node.commit", log_matching),
                    "Bug 2 hides", "Bug 3 is found")

    def test_each_invalid_test_is_told_why(self):
        self.expect(3, with_code(3, """
            TEST(endless) { for (volatile int i = 1; i;) {} }
            TEST(hopeless) { Cluster(3).elect(1, {}); }
            TEST(impossible) {
              Follower node({.term = 2, .log = {1}});
              node.accepts({.term = 2, .prev_log_index = 1, .prev_log_term = 1, .leader_commit = 1});
              node.accepts({.term = 2, .entries = {2}});
            }"""), "^Too slow: endless", "Node 1 does not win", "impossible crashes(?s:.*)CHECK failed")

    def test_shrinkers(self):
        one_pass = """for (std::size_t i = 0; i < steps.size();) {
              Steps fewer = steps;
              fewer.erase(fewer.begin() + i);
              if (fails(fewer)) steps = fewer; else ++i;
            }"""
        for body, told in {"steps.clear();": "these do not fail",
                           "steps.push_back(steps[0]);": "only leave steps out",
                           one_pass: r"\n  They still fail without",
                           "for (int n = 0; n < 9; ++n) " + one_pass:
                           r"Bug 1 has no test yet(?s:.*)cluster\.call\(\d, \d\);\n  // Election Safety"}.items():
            self.expect(8, with_body(8, "  return steps;", body), told)

    def test_checkers(self):
        right = hunt_of(9).solution
        for wrong, told in [
                (with_body(9, "  return true;", "return false;"), "returns false, but"),
                (right.replace("must_wait || ", ""), "returns true, but"),
                (right.replace("(!has_order(history", "(history.size() < 7 && !has_order(history"),
                 "returns true, but"),
                (right.replace("one.returned <", "(one.returned == kNever ? one.invoked : one.returned) <"),
                 "-- no response")]:
            self.expect(9, wrong, "^Not right yet", told)

    def test_the_learners_checker_judges_the_learners_recordings(self):
        self.work.recordings.mkdir(parents=True)
        file = self.work.recordings / "run.txt"
        file.write_text("k put a 0 10\nk get - 20 30\nl put a 0 ?\nl get - 20 30\n")
        self.expect(9, hunt_of(9).solution, r"stage5_rpc: [1-9]\d* of", "stage6_election: 0 of",
                    "your run.txt: 1 of 2 histories", r"put a  \[-\]\n *get -      \[-\]", is_done=True)


if __name__ == "__main__":
    # For book/hunt: prints the hunt and text of each file that these tests judge, and judges none.
    if sys.argv[1:] == ["--files"]:
        tried = []
        VerdictsTest.expect = lambda _, label, text, *__, **___: tried.append((str(label), text))
        assert unittest.main(argv=sys.argv[:1], exit=False).result.wasSuccessful()
        print(json.dumps(tried))
    else:
        unittest.main()
