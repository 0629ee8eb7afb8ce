#!/usr/bin/env python3
"""Tests of timeline.py, on small made-up traces; //tests/figures has real ones."""
import contextlib
import io
import json
import os
import pathlib
import tempfile
import unittest
import unittest.mock
import xml.etree.ElementTree

from learn.timeline import timeline, timeline_words

VOTE = {"type": "request_vote", "term": 2, "candidate_id": 2,
        "last_log_index": 1, "last_log_term": 1}
GRANTED = {"type": "request_vote_result", "term": 2, "vote_granted": True}
PUT = "2:as,3:c-1,1:7,3:put,1:k,1:v,"
HOSTILE = '</script><script>alert(1)</script><img src=x>&amp;\u2028\ud800\x1b[2J'


def line(event, node, clock, time_us=None, **own):
    """A line of a trace; from_ and for_ are words of Python's own."""
    fields = {"event": event, "node": node, "clock": clock, "time_us": time_us}
    fields.update((name.rstrip("_"), value) for name, value in own.items())
    return {name: value for name, value in fields.items() if value is not None}


# Node 1 is dead, node 2 wins the vote of node 3, and takes a write.
ELECTION = [
    line("role", 1, 1, 0, term=1, role="leader"),
    line("role", 2, 1, 200000, term=2, role="candidate"),
    line("send", 2, 2, 200100, to=1, **VOTE),
    line("send", 2, 3, 200100, to=3, **VOTE),
    # Not every stage writes the clock of the send.
    line("drop", 2, 4, 200200, to=1, **VOTE),
    line("receive", 3, 4, 200200, from_=2, **VOTE),
    line("vote", 3, 5, 200300, term=2, for_=2),
    line("send", 3, 6, 200400, to=2, **GRANTED),
    line("receive", 2, 7, 200500, from_=3, sent=6, **GRANTED),
    line("role", 2, 8, 200600, term=2, role="leader"),
    line("apply", 2, 9, 200700, index=2, command=PUT),
    line("configuration", 2, 10, 200800, index=3, members=[2, 3],
         new_members=[]),
    line("snapshot", 2, 11, 200900, index=3, first_log_index=2,
         is_installed=False),
    line("start", 1, 1, 300000, term=1, last_index=1),
    line("lunch", 1, 2, 300100, dish=HOSTILE),
]

TOLD = (
    "Node 2 becomes a candidate in term 2.",
    "Node 2 sends RequestVote to node 1",
    "It is lost: given up at step 5.",
    "It arrives at step 6.",
    "Node 2 becomes leader in term 2.",
    "applies entry 2 to its state machine: put k v (serial 7 of c-1).",
    "uses the configuration of entry 3: members 2,3",
    "has taken a snapshot up to index 3.",
    "Node 1 starts with what its disk holds",
    "Node 1 lunch: dish </script>",
)


class TimelineTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.scratch = pathlib.Path(scratch.name)
        place = unittest.mock.patch.dict(
            os.environ, BUILD_WORKING_DIRECTORY=scratch.name)
        place.start()
        self.addCleanup(place.stop)

    def write(self, *lines, end="\n"):
        (self.scratch / "t").write_text("\n".join(
            one if isinstance(one, str) else json.dumps(one)
            for one in lines) + end, encoding="utf-8")

    def run_on(self, *args, status=0):
        """What is printed, and what is written to a file of that name."""
        out = io.StringIO()
        with contextlib.redirect_stdout(out), contextlib.redirect_stderr(out):
            self.assertEqual(status, timeline.main(["t", *args]))
        file = self.scratch / args[-1] if args else self.scratch / "timeline.html"
        return out.getvalue(), file.exists() and file.read_text("utf-8")

    def test_the_text_tells_the_story(self):
        self.write(*ELECTION, '{"event":"app', end="")  # Its writer was killed.
        out, _ = self.run_on("--text")
        for words in TOLD:
            self.assertIn(words, out)
        self.assertNotIn("\x1b", out)
        self.assertIn("the last line is incomplete and left out", out)
        out, _ = self.run_on("--text", "--steps", "4:6")
        self.assertIn("steps 4 to 6 of 15 are shown", out)
        self.assertEqual(6, len(out.splitlines()))

    def test_a_trace_is_utf_8_with_or_without_a_byte_order_mark(self):
        self.write(*ELECTION)
        clean, trace = self.run_on("--text"), self.scratch / "t"
        text = trace.read_text("utf-8").replace("\n", "\r\n")
        trace.write_bytes(text.encode("utf-8-sig"))
        self.assertEqual(clean, self.run_on("--text"))
        for encoding in "utf-16", "utf-16-le":
            trace.write_bytes(text.encode(encoding))
            self.assertIn("line 1 is not UTF-8", self.run_on(status=1)[0])

    def test_only_the_owner_may_read_the_page(self):
        self.write(*ELECTION)
        self.addCleanup(os.umask, os.umask(0))
        page = self.scratch / "timeline.html"
        for kind in "new", "existing":
            self.run_on()
            self.assertEqual(0o600, page.stat().st_mode & 0o777, kind)
            page.chmod(0o644)

    def test_what_a_trace_says_stays_text_in_the_page(self):
        self.write(*ELECTION)
        out, page = self.run_on()
        self.assertIn("15 events of 3 nodes: open", out)
        self.assertEqual((page, False), self.run_on("--output", "-"))
        # The page is XML, too, and has no elements of the trace's own.
        page = xml.etree.ElementTree.fromstring(page.partition("\n")[2])
        self.assertEqual([], [one for one in page.iter() if one.tag in (
            "script", "img")])
        lines = {one.get("id"): one.text for one in page.iter("p")}
        self.assertIn("lunch: dish </script><script>", lines["15"])
        link, = (one for one in page.iter("{http://www.w3.org/2000/svg}a")
                 if one[0].text == "candidate, term 2")
        self.assertIn("Node 2 becomes a candidate", lines[link.get("href")[1:]])

    def test_a_picture_says_who_became_what_and_why(self):
        self.write(*ELECTION)
        _, picture = self.run_on("--svg", "p.svg")
        words = [text.text for text in xml.etree.ElementTree.fromstring(
            picture).iter("{http://www.w3.org/2000/svg}text")]
        for expected in ("node 1", "candidate, term 2", "votes for 2", "granted",
                         "leader, term 2", "\u22ee  200 ms without news"):
            self.assertIn(expected, words)

    def test_what_cannot_be_read_is_named_in_one_line(self):
        good = line("apply", 1, 1, index=1, command="c")
        for lines, text in (
                ([good, "put a 1", good], "line 2 is not JSON"),
                ([good, "[" * 100000, good], "line 2 is not JSON"),
                (["[1]", good], "line 1 is not a JSON object"),
                (['{"event":"e","clock":1}'], 'has no "node": is this a trace'),
                (['{"event":"e","clock":true,"node":1}'], "not a whole number"),
                ([""], "no events")):
            with self.subTest(text):
                self.write(*lines)
                out, _ = self.run_on(status=1)
                self.assertIn(text, out)
                self.assertEqual(1, out.count("\n"))

    def test_commands_are_shown_as_words_if_they_are(self):
        for command, words in {
                "3:put,1:k,2:\u00e9,": "put k \u00e9", "": "no-op",
                PUT: "put k v (serial 7 of c-1)", "3:put,1:k": "3:put,1:k",
                "2:as,3:c-1,1:7,5:since,2:99,3:put,1:k,1:v,": "put k v (serial 7 of c-1)",
                "9999999999:x,": "9999999999:x,"}.items():
            self.assertEqual(words, timeline_words.readable(command))


if __name__ == "__main__":
    unittest.main()
