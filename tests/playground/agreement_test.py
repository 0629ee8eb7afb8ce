#!/usr/bin/env python3
"""A few scripts of playground commands give the same results in the simulation and on real
servers, and the comparison notices each kind of difference. See README.md.
"""
import concurrent.futures
import copy
import unittest
from unittest import mock

from learn import processes
from tests.playground.comparison import Comparison, Difference, compare, simulate
from tests.playground.real_cluster import RealCluster
from tests.playground.scripts import random_script

# Each script's name, with its stage and its commands (docs/playground.md). README.md says why a
# node restarts before it is nominated, and after it has lost.
SCRIPTS = {
    "a follower catches up": (3, """cluster 3; put x a; kill 3; put x b; delete y; put y c at 2;
        restart 3; get x at 3; wipe 2; restart 1"""),
    "a write waits for a majority": (3, """cluster 5; put x a; kill 3 4 5; put x b; put x c;
        restart 3; kill 2 3; put x d; kill 1; restart 1 2 3; get x"""),
    "a deposed leader loses its entry": (6, """cluster 3; nominate 1; put x a; cut 1; put x b;
        restart 2; nominate 2; put x c; heal; restart 1; get x at 1"""),
    "a shorter log gets no vote": (6, """cluster 3; nominate 1; kill 3; put x a; kill 1; restart 3;
        nominate 3; restart 3; restart 2; nominate 2; get x"""),
    "a new member gets a snapshot": (8, """cluster 3; nominate 1; put x a; snapshot 2; kill 1;
        restart 2 3; nominate 2; add 4; remove 1; get x at 4"""),
    "a change waits for both majorities": (8, """cluster 3; nominate 1; cut 2; cut 3; add 4 5;
        heal; put x a"""),
    "a removed leader hands over": (8, "cluster 3; nominate 1; remove 1; restart 1; put x a"),
}


class AgreementTest(unittest.TestCase):
    def test_scripts_agree(self):
        scripts = SCRIPTS | {f"seed 1 of stage {stage}": (stage, random_script(stage, 1))
                             for stage in (3, 6, 8)}
        with concurrent.futures.ThreadPoolExecutor(len(scripts)) as pool:
            runs = {name: pool.submit(compare, *script) for name, script in scripts.items()}
        for name, run in runs.items():
            with self.subTest(name):
                run.result()

    def test_a_wrong_value_in_any_column_is_a_difference(self):
        (step,) = simulate(8, "cluster 3")
        entry = {"index": 1, "term": 1, "kind": "no-op", "key": "", "value": ""}
        mistakes = [("role", "role", "leader"), ("term", "term", 1), ("vote", "vote", 1),
                    ("snapshot", "snapshot_index", 1), ("log", "log", [entry]),
                    ("commit", "commit_index", 1), ("store", "store", {"x": "a"}),
                    ("members", "members", [1, 2]), ("members", "new_members", [1])]
        with RealCluster(8, timeout_factor=1) as real:
            comparison = Comparison(real)
            comparison.play(step)

            for column, field, value in mistakes:
                wrong = copy.deepcopy(step)
                wrong.nodes[2][field] = value
                self.assertIn(f"node 2's {column} is",
                              comparison.difference_in_table(wrong, {1, 2, 3}))

    def test_a_wrong_answer_fails_the_script(self):
        start, read = simulate(3, "cluster 1; get x")
        read.answers[0]["text"] = "a"
        with RealCluster(3, timeout_factor=1) as real:
            comparison = Comparison(real)
            comparison.play(start)

            with mock.patch("tests.playground.comparison.DEADLINE_SECONDS", 0), \
                    self.assertRaisesRegex(Difference, '"get x" is .*, but a simulated'):
                comparison.play(read)


if __name__ == "__main__":
    processes.exit_on_signals()
    unittest.main()
