#!/usr/bin/env python3
"""Tests that table.py and transcript.py show a playground report in a window of any width, with and
without colour."""
import random
import re
import unittest
from unittest import mock

from learn.playground import transcript
from learn.playground.table import Column, Table


def paint(colour, text):
    return f"\x1b[1m{text}\x1b[0m" if colour else text


def plain(line):
    """Removes the colours, and replaces the half blocks around a committed entry with brackets."""
    return re.sub("\x1b\\[\\d+m", "", line).translate(str.maketrans("▐▌", "[]"))


def node(number, role, log, commit=0, snapshot=0, **more):
    """Returns a node of a report. An entry of `log` is (term, value), or (term,) for a no-op."""
    entries = [{"index": index, "term": term, "kind": "put" if value else "no-op",
                "key": "color" if value else "", "value": "".join(value), "client": "",
                "serial": 0, "is_stored": True, "is_committed": index <= commit}
               for index, (term, *value) in enumerate(log, snapshot + 1)]
    return {"id": number, "is_running": role != "down", "role": role, "term": 2, "vote": 0,
            "commit_index": commit, "snapshot_index": snapshot, "log": entries, "store": {},
            "sessions": [], "members": [], "new_members": [], "is_disk_hung": False, **more}


def cluster(*nodes, cuts=(), delay_ms=1, **more):
    return {"nodes": list(nodes), "cuts": [{"from": one, "to": other} for one, other in cuts],
            "delay_ms": delay_ms, "delays": [], "notes": [], "has_logs": True,
            "has_elections": True, **more}


def random_cluster(rng):
    ids = range(1, rng.randint(1, 9) + 1)

    def word():
        return "x" * rng.choice([1, 4, 12])

    def random_ids():
        return sorted(rng.sample(ids, rng.randint(0, len(ids))))

    nodes = [node(one, rng.choice(["leader", "pre-candidate", "down"]),
                  [(rng.choice([1, 123]), word()) for _ in range(rng.randint(0, 12))],
                  commit=rng.randint(0, 9), snapshot=rng.choice([0, 0, 5]), members=random_ids(),
                  new_members=random_ids(), store={word(): word(), "k": word()},
                  is_disk_hung=rng.random() < 0.2) for one in ids]
    for entry in nodes[0]["log"][-1:]:
        entry.update(is_stored=False, key=word(), client=word(), serial=99)
    cuts = [(a, b) for a in random_ids() for b in random_ids() if a != b]
    return cluster(*nodes, cuts=cuts, delay_ms=400)


class TableTest(unittest.TestCase):
    def test_nodes_whose_snapshots_hold_the_same_values_share_a_line(self):
        nodes = [{**node(number, "down", [], snapshot=index), "snapshot": values}
                 for number, index, values in [(1, 2, {"a": "b"}), (2, 3, {}), (3, 4, {"a": "b"}),
                                               (4, 0, {})]]

        self.assertEqual(["  snapshot of nodes 1, 3: a=b", "  snapshot of node 2: no values"],
                         Table(cluster(*nodes), 79).snapshots())

    def test_a_longer_log_costs_no_more_columns_and_shows_its_newest_entries(self):
        def draw(entries):
            log = [(1, f"v{index}") for index in range(1, entries + 1)]
            with mock.patch("learn.playground.table.Column", wraps=Column) as made:
                return Table(cluster(node(1, "leader", log)), 79).rows()[2], made.call_count

        (_, of_short), (row, of_long) = draw(100), draw(1000)

        self.assertEqual(of_short, of_long)
        self.assertRegex(row, r"… \(1 v99\d\).*\(1 v999\)\(1 v1000\)$")

    def test_the_sessions_and_the_notes_stand_below_the_nodes(self):
        alice = {"client": "alice", "serial": 1, "index": 1, "result": "ok"}
        nodes = [node(1, "leader", [(1, "red"), (1, "blue"), (1, "red")], sessions=[alice]),
                 node(2, "down", [(1, "red"), (1, "blue"), (1, "tan")])]
        for entry in nodes[0]["log"][::2]:
            entry.update(client="alice", serial=1)
        nodes[1]["log"][2].update(client="bob", serial=2)

        table = Table(cluster(*nodes, has_elections=False, notes=[{"text": "A note."}]), 79)

        self.assertEqual(["   1   leader    (red   )(blue)(red         )",
                          "   2   down      (red   )(blue)(tan         )",
                          "   as            alice 1       alice 1/bob 2",
                          "  A note."], table.rows()[2:])
        self.assertEqual(["  sessions of node 1: alice 1: ok"], table.sessions())

    def test_brackets_show_how_far_an_entry_has_come_and_a_star_what_has_changed(self):
        leader = node(1, "leader", [(1,), (1, "red"), (2, "blue")], commit=2,
                      store={"color": "red"})
        leader["log"][2]["is_stored"] = False
        down = node(2, "down", [(1,), (1, "green")], vote=1)

        lines = Table(cluster(leader, down), 79).lines(before=cluster(down))

        self.assertEqual(["  node role      term vote  entry 1     2       3      store",
                          "  ──────────────────────────────────────────────────────────────",
                          "*  1   leader     2    -   [1 no-op][1 red  ]<2 blue>  color=red",
                          "   2   down       2    1   (1 no-op)(1 green)",
                          "",
                          "  [term value] committed   (term value) only stored",
                          "  <term value> only in memory   * changed"], lines)

    def test_a_long_log_loses_its_oldest_entries(self):
        log = [(1, f"v{index}") for index in range(1, 21)]

        row = Table(cluster(node(1, "leader", log), has_elections=False), 50).lines()[2]

        self.assertEqual("   1   leader    … (v17)(v18)(v19)(v20)", row)

    def test_a_snapshot_stands_at_its_last_entry(self):
        nodes = (node(1, "leader", [(1, "c")], commit=3, snapshot=2),
                 node(2, "down", [(1, "a"), (1, "b")]))

        self.assertEqual(["   1   leader       ·   [snapshot][c]",
                          "   2   down      (a    )(b       )"],
                         Table(cluster(*nodes, has_elections=False), 79).lines()[2:4])

    def test_each_fault_is_named(self):
        nodes = [node(one, "follower", [], is_disk_hung=one == 4) for one in range(1, 5)]
        cuts = [(1, 2), (2, 1), (1, 3), (3, 1), (1, 4), (4, 1), (2, 3), (3, 2), (4, 2)]

        lines = Table(cluster(*nodes, cuts=cuts, delay_ms=50), 110).lines()

        self.assertEqual("  ✗ node 1 is cut off, link 2–3 is cut, link 4 to 2 is cut one way, "
                         "disk 4 hangs, a message takes 50 ms", lines[6])

    def test_a_slow_link_is_named_once_for_both_directions(self):
        delays = [{"from": one, "to": other, "ms": 700} for one, other in [(1, 2), (2, 1), (3, 1)]]
        nodes = [node(one, "follower", []) for one in range(1, 4)]

        rows = Table(cluster(*nodes, delays=delays), 79).rows()

        self.assertEqual("  ✗ link 1–2 takes 700 ms, link 3 to 1 takes 700 ms", rows[-1])

    def test_a_stage_without_logs_shows_only_the_stores(self):
        shown = cluster(node(1, "leader", [], store={"a": "b"}), has_logs=False,
                        has_elections=False)

        self.assertEqual(["   1   leader    a=b", "", "  * changed"], Table(shown, 79).lines()[2:])

    def test_any_cluster_fits_the_window_and_reads_the_same_with_colours(self):
        for seed in range(100):
            rng = random.Random(seed)
            shown, width = random_cluster(rng), rng.choice([39, 59, 79, 79, 110])
            with self.subTest(seed=seed):
                lines = Table(shown, width).lines()

                self.assertLessEqual(max(map(len, lines)), width)
                self.assertLessEqual(len(lines), 18)  # The prompt and a story need the rest of 24.
                self.assertEqual(lines, list(map(plain, Table(shown, width, paint).lines())))
                if width >= 79 and any(one["log"] for one in shown["nodes"]):
                    last = max(one["snapshot_index"] + len(one["log"]) for one in shown["nodes"])
                    self.assertIn(str(last), lines[0].split())


class TranscriptTest(unittest.TestCase):
    def lines(self, width):
        answers = [{"command": "put a b", "is_late": True, "outcome": "done", "text": "ok"}]
        report = {"command": "restart 2", "mistake": "", "help": [], "answers": answers,
                  "is_forced": False,
                  "story": [{"text": "Node 2 stores entry 2."}]}
        return list(map(plain, transcript.lines_of(report, width, paint)))

    def test_a_short_story_and_its_answer_stand_beside_the_command(self):
        self.assertEqual(["  > restart 2         Node 2 stores entry 2.  → ok  (put a b)"],
                         self.lines(79))

    def test_in_a_narrow_window_they_stand_below_it(self):
        self.assertEqual(["  > restart 2", "    Node 2 stores entry 2.", "    → ok  (put a b)"],
                         self.lines(39))


if __name__ == "__main__":
    unittest.main()
