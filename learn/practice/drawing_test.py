#!/usr/bin/env python3
"""Tests that the first difference of two traces is found and drawn, for any events and width."""
import json
import pathlib
import random
import tempfile
import types
import unittest

from learn.practice import drawing, limits, traces

EVENTS = [
    {"event": "send", "to": 2, "term": 7, "type": "append_entries",
     "prev_log_index": 7, "prev_log_term": 1, "leader_commit": 2,
     "entries": [{"term": 1, "command": "x"}] * 2},
    {"event": "receive", "from": 2, "term": 7, "type": "append_entries_result",
     "success": False, "match_index": 10 ** 9},
    {"event": "send", "to": 1, "term": 1, "type": "request_vote",
     "last_log_index": 4, "last_log_term": 1},
    {"event": "receive", "from": 1, "term": 1, "type": "request_vote",
     "last_log_index": 4, "last_log_term": 1, "own_last_index": 2, "own_last_term": 1},
    {"event": "send", "to": 1, "term": 1, "type": "install_snapshot", "offset": 4,
     "bytes": 4, "last_included_index": 7},
    {"event": "append", "first_index": 1, "last_index": 9, "deleted_to": 12},
    {"event": "append", "first_index": 3, "last_index": 3, "command": "x"},
    {"event": "end"},
    {"event": "store", "term": 1, "voted_for": 2},
    {"event": "role", "role": "leader", "term": 10 ** 9},
    {"event": "commit", "index": 7, "ticks": 30},
    {"event": "apply", "index": 1, "command": "3:put,1:k,1:v,"},
    {"event": "answer_read", "id": 3, "ok": True}]


class DrawingTest(unittest.TestCase):
    def test_any_traces_fit_into_any_window(self):
        for seed in range(200):
            with self.subTest(seed=seed):
                rng = random.Random(seed)
                mine, course = ([{"node": rng.randrange(1, 8), "clock": 1,
                                  **rng.choice(EVENTS)} for _ in range(length)]
                                for length in (9, rng.randrange(9)))
                shared = rng.randrange(len(course) + 1)
                mine[:shared] = course[:shared]
                at = traces.first_difference(mine, course)
                self.assertGreaterEqual(at, shared)
                width = rng.randrange(30, 140)
                lines = drawing.draw(traces.Difference(mine, course, at), width)
                self.assertLessEqual(max(map(len, lines)), width)
                self.assertEqual(1, sum(line[0] == "\u2717" for line in lines))  # marks the event
                self.assertIsNone(traces.first_difference(mine, list(mine)))

    def test_a_command_does_not_act_on_the_terminal(self):
        mine, course = ([{"node": 1, "event": "apply", "index": 1, "command": command}]
                        for command in ("a\0\x1b[2J", "b"))
        lines = drawing.draw(traces.Difference(mine, course, 0), 100)
        self.assertEqual([], [line for line in lines if not line.isprintable()])

    def test_the_fields_that_differ_are_named(self):
        mine, course = ([{"node": 1, **EVENTS[0], "prev_log_term": term}]
                        for term in (1, 2))
        self.assertIn("prev_log_term 1 instead of 2", drawing.draw(
            traces.Difference(mine, course, 0), 100)[-1])

    def test_a_rejection_shows_the_entry_that_it_names(self):
        mine, course = ([{"node": 1, **EVENTS[1], "match_index": index}] for index in (2, 3))
        drawn = "".join(drawing.draw(traces.Difference(mine, course, 0), 80))
        self.assertRegex(drawn, "refused, try 2, term 7.*refused, try 3, term 7")

    def test_a_write_of_too_few_entries_differs_only_in_their_number(self):
        write = {"node": 1, "event": "append", "first_index": 1}
        mine, course = {**write, "last_index": 1, "command": "x"}, {**write, "last_index": 3}
        self.assertEqual("the difference: last_index 1 instead of 3",
                         drawing.draw(traces.Difference([mine], [course], 0), 100)[-1])

    def test_what_follows_a_failed_assertion_is_no_difference(self):
        # A failed assertion has ended the learner's test after three calls of a RaftNode's methods,
        # as the last line of its trace says. The course's run would go on, so it gets that number
        # in $PRACTICE_CALLS, and must stop tracing there.
        self.assertIsNone(self.compare(
            '{"node": 1}\n{"calls": 3}\n',
            'echo \'{"node": 1}\' >"$PRACTICE_TRACE"\n'
            '[ "$PRACTICE_CALLS" = 3 ] || echo \'{"node": 2}\' >>"$PRACTICE_TRACE"\n'))

    def test_a_trace_that_a_busy_machine_cuts_short_is_no_difference(self):
        self.assertIsNone(self.compare(
            '{"node": 1}\n{"node": 2}\n',
            'echo \'{"node": 1}\' >"$PRACTICE_TRACE"\nexec sleep 60\n'))

    def test_the_order_of_messages_to_different_nodes_is_no_difference(self):
        def trace(*events):
            return "".join(json.dumps({"node": 1, "clock": clock, **event}) + "\n"
                           for clock, event in enumerate(events, 1))

        def compare(mine, course):
            return self.compare(trace(*mine), f"printf '{trace(*course)}' >\"$PRACTICE_TRACE\"")

        to_2, to_3, end = {"event": "send", "to": 2}, {"event": "send", "to": 3}, {"event": "end"}
        from_2, from_3 = {"event": "receive", "from": 2}, {"event": "receive", "from": 3}
        late = {"ticks": 12}
        self.assertEqual(3, compare([to_3 | late, to_2, from_2, end],
                                    [to_2 | late, to_3, from_2]).at)
        self.assertIsNone(compare([to_3, to_2, from_3, from_2], [to_2, to_3, from_2, from_3]))
        # These are differences: a message is missing, is late, or overtakes one on its own link.
        self.assertEqual(1, compare([to_2, from_2], [to_2, to_3, from_2]).at)
        self.assertEqual(0, compare([to_3, to_2 | late], [to_2, to_3 | late]).at)
        self.assertEqual(0, compare([to_2 | {"term": 1}, to_2], [to_2, to_2 | {"term": 1}]).at)

    def compare(self, trace, script):
        """Compares the learner's `trace` with the one that `script` writes to $PRACTICE_TRACE, in
        place of the test program with the course's functions."""
        with tempfile.TemporaryDirectory() as folder:
            work = pathlib.Path(folder)
            (work / "course").mkdir()
            (work / "mine.jsonl").write_text(trace)
            program = work / "course" / "program"
            program.write_text(f"#!/bin/sh\n{script}")
            program.chmod(0o755)
            # These fake a Workbench, a Checker, and the test that has failed.
            bench = types.SimpleNamespace(link=lambda *_, **__: None)
            checker = types.SimpleNamespace(work=work, trace=work / "mine.jsonl",
                                            bench=bench, kits=None)
            failed = types.SimpleNamespace(
                arguments=(), message="", kit=types.SimpleNamespace(program="program"))
            usual, traces._LIMITS = traces._LIMITS, limits.Limits(seconds=2.0)
            self.addCleanup(setattr, traces, "_LIMITS", usual)
            return traces.compare(checker, failed)


if __name__ == "__main__":
    unittest.main()
