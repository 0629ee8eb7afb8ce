#!/usr/bin/env python3
"""Checks that the random runs of hunt 7 refute false invariants of Raft, and accept true ones.

In that hunt, the learner writes a function check() that sees the states of the nodes."""
import pathlib
import tempfile
import unittest

from learn.hunts.ladder import STAGE, get
from learn.hunts.trials import Program
from learn.practice import kits
from learn.practice.course import Course

ROOT = pathlib.Path(__file__).resolve().parents[2]
HUNT = get("7")

# A check() that asserts one claim, which the environment variable CLAIM selects. All claims are in
# one program, so that it is compiled only once.
#
# A claim is a C++ condition about the node's new state `n` and its previous state `was`. ALL(map,
# condition) holds if the condition holds for each `key` and value `o` of the map. MOST(condition)
# holds if it does for a majority of the nodes, with id `key` and state `o`.
SOURCE = """
#include <algorithm>
#include <cstdlib>
#include "learn/hunts/hunt.h"
namespace raft::hunt {
std::map<NodeId, NodeState> now;  // the last state of each node
std::map<Term, NodeState> leaders;  // the last state of each term's leader
std::map<std::pair<NodeId, Term>, NodeId> votes;  // each node's first vote in each term
std::map<Term, Log> committed;  // the longest committed prefix that was seen in each term
Log applied, on_majority;  // the longest logs that were applied, or stored on a majority
bool has(const Log& log, const Log& prefix) { return Cluster::has_prefix(log, prefix); }
Term last(const Log& log) { return log.empty() ? 0 : log.back(); }
Log first(Log log, Index size) { log.resize(std::min(size, log.size())); return log; }
#define ALL(map, ...) std::ranges::all_of(map, [&](auto& each) { \\
  auto& [key, o] = each; return __VA_ARGS__; })
#define MOST(...) (2u * std::ranges::count_if(now, [&](auto& each) { \\
  auto& [key, o] = each; return __VA_ARGS__; }) > now.size())
void check(const NodeState& n) {
  static const int claim = std::atoi(std::getenv("CLAIM"));
  const NodeState was = now[n.id];
  const Term term = n.current_term;
  const bool leads = n.role == Role::kLeader, led = was.role == Role::kLeader;
  const bool is_elected = leads && !leaders.contains(term);
  now[n.id] = n;
  if (n.voted_for != kNoNode) votes.emplace(std::pair{n.id, term}, n.voted_for);
  switch (claim) { CASES }
  if (leads) leaders[term] = n;
  if (n.applied.size() > applied.size()) applied = n.applied;
  if (n.commit_index > committed[term].size()) committed[term] = first(n.log, n.commit_index);
  if (now.size() >= 3 && n.log.size() > on_majority.size() && MOST(has(o.log, n.log))) {
    on_majority = n.log;
  }
}
}
"""

# Claims that hold in every correct implementation.
TRUE = {
    "a term never falls": "term >= was.current_term",
    "one vote a term": "!votes.contains({n.id, term}) || n.voted_for == votes[{n.id, term}]",
    "a leader has a majority's votes": "!leads || MOST(votes.contains({key, term}) && "
                                       "votes[{key, term}] == n.id)",
    "Election Safety": "!leads || is_elected || leaders[term].id == n.id",
    "Leader Append-Only": "!led || term != was.current_term || has(n.log, was.log)",
    "Log Matching": "ALL(now, o.log.size() < n.log.size() || n.log.empty() || "
                    "o.log[n.log.size() - 1] != n.log.back() || has(o.log, n.log))",
    "Leader Completeness": "!leads || ALL(committed, key >= term || has(n.log, o))",
    "State Machine Safety": "has(applied, n.applied) || has(n.applied, applied)",
    "an applied entry stays in the log": "has(n.log, was.applied)",
    "what is committed is on a majority":
        "n.commit_index == 0 || MOST(has(o.log, first(n.log, n.commit_index)))",
    "each entry comes from its term's leader":
        "leads || n.log.empty() || has(leaders.at(n.log.back()).log, n.log)",
    "no entry is of a later term": "last(n.log) <= term",
    "a leader was a candidate": "!is_elected || was.role == Role::kCandidate",
    "only what is committed is applied": "n.applied.size() <= n.commit_index",
    "a follower of the term has what the leader thinks":
        "ALL(n.match_index, now[key].current_term != term || has(now[key].log, first(n.log, o)))",
}

# Claims that sound true, but that Raft does not guarantee.
FALSE = {
    "one leader at a time": "!leads || ALL(now, key == n.id || o.role != Role::kLeader)",
    "at most two leaders": "!leads || std::ranges::count_if(now, [](auto& o) {"
                           " return o.second.role == Role::kLeader; }) <= 2",
    "a new leader has all that is applied": "!is_elected || has(n.log, applied)",
    "a new leader has the highest term": "!is_elected || ALL(now, o.current_term <= term)",
    "leaders come in the order of their terms": "!is_elected || ALL(leaders, key < term)",
    "a new leader is as up-to-date as a majority": "!is_elected || MOST(last(o.log) <= term)",
    "a leader has the longest log": "!is_elected || ALL(now, o.log.size() <= n.log.size())",
    "a leader has what is applied of earlier terms":
        "!leads || has(n.log, first(applied, std::ranges::lower_bound(applied, term) - applied.begin()))",
    "an entry on a majority is never replaced": "n.log.size() < on_majority.size() || "
        "!has(was.log, on_majority) || has(n.log, on_majority)",
    "an entry on a majority is never lost": "has(applied, on_majority) || has(on_majority, applied)",
    "only the latest leader commits":
        "!leads || n.commit_index == was.commit_index || ALL(leaders, key <= term)",
    "a leader knows all that is committed": "!is_elected || n.commit_index >= applied.size()",
    "no follower commits more than its leader":
        "!leaders.contains(term) || leads || n.commit_index <= leaders[term].commit_index",
    "commitIndex never falls": "n.commit_index >= was.commit_index",
    "a log never shrinks": "n.log.size() >= was.log.size()",
    "a log's last term never falls": "last(n.log) >= last(was.log)",
    "matchIndex is within the follower's log": "ALL(n.match_index, o <= now[key].log.size())",
    "a term rises by one": "term <= was.current_term + 1",
    "one candidate a term": "ALL(now, key == n.id || o.current_term != term || "
                            "o.role != Role::kCandidate || n.role != Role::kCandidate)",
    "all vote for the winner":
        "!leaders.contains(term) || n.voted_for == kNoNode || n.voted_for == leaders[term].id",
    "a vote goes to a node that is a candidate": "n.voted_for == kNoNode || "
        "n.voted_for == was.voted_for || now[n.voted_for].role == Role::kCandidate",
    "only a later term deposes a leader": "!led || leads || term > was.current_term",
    "a follower's log is a prefix of its leader's":
        "leads || !leaders.contains(term) || has(leaders[term].log, n.log)",
    "a follower takes entries only from a node that leads":
        "leads || n.log == was.log || ALL(now, key != leaders[term].id || o.role == Role::kLeader)",
    "a log is never empty": "!n.log.empty()",
}

# Claims that hold on the course's core, each under the name of a correct core that violates it.
TOO_STRICT = {
    "commit_by_all": "!leads || n.commit_index == was.commit_index || n.log[n.commit_index - 1] == term",
    "applies_one_by_one": "n.applied.size() == n.commit_index",
}

# For each property of Figure 3, the faulty cores that it must detect on its own. Learners' saved
# solutions rely on this.
FINDS = {
    "Election Safety": ["minority_elects"],
    "Log Matching": ["consistency_check_skipped"],
    "Leader Completeness": ["minority_elects", "vote_for_an_older_log"],
    "State Machine Safety": [bug.core for bug in HUNT.bugs],
}

CLAIMS = {**TRUE, **FALSE, **TOO_STRICT}


class InvariantsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        scratch = tempfile.TemporaryDirectory()
        cls.addClassCleanup(scratch.cleanup)
        work = pathlib.Path(scratch.name).resolve()
        source, compiled = work / "claims.cc", work / "claims.o"
        source.write_text(SOURCE.replace("CASES", "\n".join(
            f"case {number}: CPPUNIT_ASSERT({claim}); break;"
            for number, claim in enumerate(CLAIMS.values()))))
        cores = kits.load_kits(
            pathlib.Path(f"{STAGE}/practice_hunt_{HUNT.name}.json").resolve(), STAGE)
        compiler = kits.Workbench(Course(ROOT), work)
        compiler.compile(cores, source, compiled)
        cls.programs = {
            kit.suites[0]: Program(compiler, cores, kit, source, compiled, environment={})
            for kit in cores.kits}

    def trial(self, claim, core="course", mode="find", first_seed=1):
        """Checks a claim on random runs of a core."""
        program = self.programs[core]
        program.environment = {"CLAIM": str(list(CLAIMS).index(claim)),
                               "HUNT_FIRST_SEED": str(first_seed)}
        return program.run(program.tests(), mode)[0]

    def test_a_true_invariant_holds_on_each_correct_core(self):
        for claim in TRUE:
            for core in "course", *HUNT.right:
                with self.subTest(claim, core=core):
                    trial = self.trial(claim, core, "run")
                    self.assertTrue(trial.has_passed, trial.said)

    def test_a_false_invariant_is_refuted_in_a_few_steps(self):
        for claim in FALSE:
            with self.subTest(claim):
                trial = self.trial(claim, mode="run")
                self.assertTrue(trial.is_assertion, trial.said)
                self.assertLess(len(trial.said.splitlines()), 100, trial.said)

    def test_no_refutation_needs_a_lucky_seed(self):
        for claim in FALSE:
            for first_seed in 1000, 2000, 3000:
                with self.subTest(claim, first_seed=first_seed):
                    self.assertTrue(self.trial(claim, first_seed=first_seed).is_assertion)

    def test_a_choice_of_the_course_is_no_invariant(self):
        for core in TOO_STRICT:
            with self.subTest(core):
                self.assertTrue(self.trial(core, core).is_assertion)

    def test_each_property_of_figure_3_finds_its_bugs(self):
        for claim, cores in FINDS.items():
            for core in cores:
                with self.subTest(claim, core=core):
                    self.assertTrue(self.trial(claim, core).is_assertion)


if __name__ == "__main__":
    unittest.main()
