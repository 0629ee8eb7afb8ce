"""Tests the examiner of Raft nodes: a correct node passes, and a broken one gets a report that
names the rule."""
import contextlib
import io
import json
import os
import pathlib
import random
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
import unittest.mock
import xml.etree.ElementTree as xml

from learn.own_node import exam, pack, program, starter
from learn.own_node.raft import examiner, fuzz, progress, replay
from learn.own_node.raft.membership_rules import SCRIPTS
from learn.own_node.raft.node import Node
from learn.own_node.raft.process import Process
from learn.own_node.raft.response import ANSWER, REQUESTS, BadResponse, parse_answer
from learn.own_node.raft.rules import ScriptedTest
from learn.own_node.verdict import NoAnswer

# The source of a correct node.
RIGHT = (pathlib.Path(__file__).parent / "solutions/raft.py").read_text(encoding="utf-8")

# Each mistake has the rule that it breaks, a text in the correct node, and that text's replacement.
MISTAKES = [
    ("RequestVote 1", '(event["term"] == self.current_term and is', "(is"),
    ("RequestVote 2", "self.voted_for in (None, event", "(True or event"),
    ("State, persistent", "self.store(term=self.current_term, vote",
     "self.change(term=self.current_term, vote"),
    ("AppendEntries 2", 'not self.matches(index, event["prev_log_term"])', "index > self.last()"),
    ("AppendEntries 3", "after - self.first():] = entries",
     "after - self.first():1 + after - self.first()] = entries"),
    ("AppendEntries 4", "while entries and", "while False and"),
    ("AppendEntries 5", '"leader_commit"], last_new)', '"leader_commit"], self.last())'),
    ("State, persistent", "self.store(after=index", "self.change(after=index"),
    ("§5.4.1", "is_up_to_date and", "True and"),
    ("§5.2, heartbeats", "sent = []\n        if", "sent = []\n        if event['type'] != 'tick':\n"
     "            self.reset_election_timer()\n        if"),
    ("§5.2, heartbeats", 'if self.role == "leader":\n            self.reset_election_timer()',
     "self.reset_election_timer()"),
    ("§5.2, timeouts", "self.random.randint(*self.election_ticks)", "self.election_ticks[0]"),
    ("§5.2, the vote", 'role = "follower"\n\n', 'role, self.voted_for = "follower", None\n\n'),
    ("§5.1, results", '!= "candidate" or event["term"] != self.current_term', '!= "candidate"'),
    ("Candidates 3", '< self.current_term:\n            return {"success"',
     '< self.current_term + (self.role == "candidate"):\n            return {"success"'),
    ("Leaders 1", "self.next_index[peer] += len", "if not entries:\n            return\n"
     "        self.next_index[peer] += len"),
    ("Leaders 3", 'max(event["match_index"], self.match_index[peer]) + 1', "self.next_index[peer]"),
    ("§5.3, retries", "self.next_index[peer] += len(entries)",
     "self.next_index[peer] += len(entries); "
     "index = index if entries else max(self.match_index[peer], self.first())"),
    ("Leaders 4", "is_majority({self.id, *replicas})", "is_majority({self.id, 5, *replicas})"),
    ("Leaders 4", "match_index: Dict[int, int] = {}",
     "match_index = getattr(self, 'match_index', {})"),
    ("§5.4.2, Fig. 8", "and self.term_at(index) == self.current_term", ""),
    ("§8, a new leader", "self.append()  # a no-op (§8)",
     "self.next_index = dict.fromkeys(self.peers(), self.last() + 1); "
     "self.match_index = dict.fromkeys(self.peers(), 0); self.read_rounds = {**self.match_index}; "
     "self.send_heartbeats()"),
    ("All servers 2", "> self.current_term:",
     "> self.current_term and 'result' not in event['type']:"),
    ("§8, reads", "other >= read_round)", "other >= 0)"),
    ("InstallSnapshot 7", "if matches else []", "if index <= self.last() else []"),
    ("InstallSnapshot 6", "if matches else []", "if False else []"),
    ("§7, slow followers", "if index < self.first():\n            self",
     "index = max(index, self.first())\n        if False:\n            self"),
    ("Candidates 2", "> len(nodes)\n", "> len(nodes) + 1\n"),
    # In Java, == compares boxed integers from 128 on by identity.
    ("§7, Fig. 12", "if index == self.first():", "if index == self.first() < 128:"),
]

# Mistakes in joint consensus, by the name of the first rule that refuses them.
LATEST = "for nodes in self.configuration_at(self.last()))"
IS_CHANGING = "len(configuration) > 1 or not self.is_configuration_committed()"
CONTINUES = 'if self.role == "leader" and self.is_configuration_committed():'
LEAVES = "if self.id not in self.members():"
MEMBERSHIP_MISTAKES = [
    ("strangers", 'if event["term"] < self.current_term:',
     'if event["term"] < self.current_term or event["from"] not in self.members():'),
    ("strangers", "is_up_to_date and", 'is_up_to_date and event["from"] in self.members() and'),
    ("joint_election", "return all(2 * len", "return any(2 * len"),
    ("joint_election", LATEST, "for nodes in [self.members()])"),
    ("joint_election", LATEST,
     "for nodes in [*self.configuration_at(self.last()), self.members()])"),
    ("latest_configuration", LATEST, "for nodes in self.configuration_at(self.commit_index))"),
    ("deleted_configuration", "in self.configuration_indexes if index <= after]",
     "in self.configuration_indexes if index <= after == self.last() - len(entries) "
     "and self.configuration_indexes[-1] <= after]"),
    ("configuration_after_a_crash", 'self.file.write("\\n")',
     'self.file.write("\\n"); self.configuration_indexes = []'),
    ("change", '[configuration[0], event["nodes"]]', '[event["nodes"]]'),
    ("change", "        for peer in self.peers():\n            self.send_entries",
     "        for peer in {*self.configuration_at(self.last())[-1]} - {self.id}:\n"
     "            self.send_entries"),
    ("joint_commit", "self.is_majority({self.id, *replicas})",
     "2 * len({self.id, *replicas} & self.members()) > len(self.members())"),
    ("joint_commit", "self.match_index.setdefault(peer, 0)",
     "self.match_index.setdefault(peer, self.last() if 'configuration' in fields else 0)"),
    ("joint_commit", "self.read_rounds.setdefault(peer, 0)",
     "self.read_rounds.setdefault(peer, 99 if 'configuration' in fields else 0)"),
    ("c_new", CONTINUES, CONTINUES[:-1] + ' or event["type"] == "tick" and self.role == "leader":'),
    ("c_new", CONTINUES, CONTINUES[:-1] + " and self.commit_index in self.configuration_indexes:"),
    ("c_new", 'return {"c_new_index": self.last()}', "return {}"),
    ("one_change", IS_CHANGING, "len(configuration) > 1"),
    ("one_change", IS_CHANGING, "any(self.term_at(at) == self.current_term and at > "
     "self.commit_index for at in self.configuration_indexes)"),
    ("inherited_change", "if len(configuration) > 1:", "if len(configuration) > 1 and "
     "self.term_at(max([self.first(), *self.configuration_indexes])) == self.current_term:"),
    ("leader_outside", "(nodes)) > len(nodes)", "(nodes)) + 2 * (self.id not in self.members()) "
     "> len(nodes)"),
    ("leader_outside", CONTINUES, CONTINUES[:-1] + ' or self.role == "leader" and '
     "self.id not in self.members():"),
    ("steps_down", LEAVES, "if False:"),
    ("steps_down", LEAVES, LEAVES[:-1] + " and self.commit_index in self.configuration_indexes:"),
    ("configuration_in_a_snapshot", '"configuration": self.configuration_at(index)',
     '"configuration": self.configuration_at(self.last())'),
    ("configuration_in_a_snapshot", "{name: event[name] for name in self.snapshot}",
     '{**{name: event[name] for name in self.snapshot}, "configuration": '
     'self.snapshot["configuration"]}'),
    ("configuration_in_a_snapshot", "if matches and later > index]", "if False]"),
]

# The choices that §6 leaves. Each is a list of texts in the correct node, and their replacements.
CAMPAIGNS = "elif self.id in self.members() or not self.is_configuration_committed():"
CHOICES = {
    "replicates to removed nodes": [
        ("in self.peers():\n            self.send_entries", "in self.next_index:\n"
         "            self.send_entries"),
        ("peer not in self.peers()", "peer not in self.next_index")],
    "steps down as late as it may": [
        (LEAVES, "self.outside = (self.id not in self.members()) * (self.outside + self.is_tick)\n"
         "        if self.outside >= self.election_ticks[1]:"),
        ("self.read_round = 0", "self.read_round = self.outside = 0"),
        ("self.sent = []\n", 'self.sent, self.is_tick = [], event["type"] == "tick"\n')],
    "commits at ticks, and an entry of its term before C_new": [
        ("            self.advance_commit_index()\n", ""),
        ("self.ticks_left -= 1", 'self.ticks_left -= 1\n        if self.role == "leader":\n'
         "            self.advance_commit_index()"),
        (CONTINUES, CONTINUES[:-1] + " and self.term_at(self.commit_index) == self.current_term:")],
    "starts next_index after its new entry": [
        ("setdefault(peer, self.last())", "setdefault(peer, self.last() + 1)")],
    "campaigns as a non-member": [(CAMPAIGNS, "else:")],
    "neither campaigns, votes nor takes commands as a non-member": [
        (CAMPAIGNS, "elif self.id in self.members():"),
        ("is_up_to_date and", "is_up_to_date and self.id in self.members() and"),
        ('return {}\n        self.append(command',
         'return {}\n        if self.id not in self.members():\n            return {}\n'
         "        self.append(command")],
    "knows no configuration as a new node": [
        ('[start["nodes"]]}', '[start["nodes"]] if self.id in start["nodes"] else []}')],
}

# Variants of the correct node that Raft also allows. Each replaces the text RETURN. In the first,
# the node defers its messages and its commit index to the next tick.
RETURN = '''return {"term": self.current_term, "commit_index": self.commit_index,
                "send": self.sent, **result}'''
LATER_RETURN = '''self.later = [*getattr(self, "later", []), *self.sent]
        answer = {"term": self.current_term, **result}
        if event["type"] == "tick":
            answer.update(commit_index=self.commit_index, send=self.later)
            self.later = []
        return answer'''
# A leader that gets no responses may step down (diss. §6.2).
RESIGN = '''self.silent = "result" not in event["type"] and (
            getattr(self, "silent", 0) + (event["type"] == "tick"))
        if self.silent > self.election_ticks[1] and self.role == "leader":
            self.become_follower()
        ''' + RETURN
# After a crash, a candidate may still count the votes of its term.
RESUME = '''if self.voted_for == self.id and not hasattr(self, "votes"):
            self.role, self.votes = "candidate", {self.id}
        ''' + RETURN


class InThisProcess:
    """Implements node.Program without a child process: it runs a node's source in the test."""

    def __init__(self, source: str, directory: str) -> None:
        self.code = compile(source, "node.py", "exec")
        self.directory = tempfile.mkdtemp(dir=directory)

    def start(self, _file_blocks_max: int = 0) -> None:
        names = {"__name__": "node"}
        exec(self.code, names)
        self.lines = []
        # The node's generator answers(lines) yields a line of output for each line of input.
        self.answers = names["answers"](iter(self.lines.pop, None))

    def kill(self) -> None:
        self.answers = None

    def write(self, line: str) -> None:
        self.lines.append(line)

    def read(self) -> str:
        return next(self.answers)


def examine(source: str) -> str:
    """Returns the claim, the name and the report of the first failure, or "" if none."""
    with tempfile.TemporaryDirectory() as directory:
        for verdict in examiner.examine(lambda: InThisProcess(source, directory), exam.read):
            if verdict.report:
                return f"{verdict.claim} ({verdict.name})\n{verdict.report}"
    return ""


def edited(*replacements: tuple[str, str]) -> str:
    """Returns the source of the correct node, in which each text is replaced."""
    source = RIGHT
    for old, new in replacements:
        assert source.count(old) == 1, old
        source = source.replace(old, new)
    return source


@unittest.mock.patch("os.fsync")  # No test cuts the power, so fsync would only cost time.
class ExamTest(unittest.TestCase):
    def test_a_correct_node_passes(self, _fsync: object) -> None:
        self.assertEqual(RIGHT.count(RETURN), 1)
        # To save time, the last round of fuzzing has 60 random cases instead of 250.
        for answer in RETURN, LATER_RETURN, RESIGN, RESUME:
            with self.subTest(answer), unittest.mock.patch.object(fuzz, "FINAL_CASES", 60):
                self.assertEqual("", examine(RIGHT.replace(RETURN, answer)))

    def test_the_report_names_the_rule_that_a_node_breaks(self, _fsync: object) -> None:
        for place, right, wrong in MISTAKES:
            with self.subTest(place, wrong=wrong):
                self.assertEqual(RIGHT.count(right), 1)
                self.assertRegex(examine(RIGHT.replace(right, wrong)),
                                 rf"^\d+\. {place}: ")

    def test_each_choice_in_joint_consensus_passes(self, _fsync: object) -> None:
        for choice, replacements in CHOICES.items():
            with self.subTest(choice), unittest.mock.patch.object(fuzz, "FINAL_CASES", 60):
                self.assertEqual("", examine(edited(*replacements)))

    def test_each_rule_of_joint_consensus_is_the_first_to_refuse_a_node(self, _: object) -> None:
        self.assertEqual({*SCRIPTS}, {name for name, _, _ in MEMBERSHIP_MISTAKES})
        for name, right, wrong in MEMBERSHIP_MISTAKES:
            # Without fuzzing, the rule's own scripts must find the mistake.
            with self.subTest(name, wrong=wrong), \
                    unittest.mock.patch.multiple(fuzz, EARLY_CASES=0, FINAL_CASES=0):
                self.assertRegex(examine(edited((right, wrong))), rf"^.* \({name}\)\n")

    def test_the_fuzzing_changes_the_members(self, _fsync: object) -> None:
        wrong = edited((IS_CHANGING, "len(configuration) > 1"))
        with unittest.mock.patch.dict(SCRIPTS, dict.fromkeys(SCRIPTS, [])):
            self.assertRegex(examine(wrong), r"^.* \(one_change\)\n")

    def test_the_complete_node_serves_as_a_cluster_of_one(self, _fsync: object) -> None:
        with tempfile.TemporaryDirectory() as directory:
            node = Node(InThisProcess(RIGHT, directory), nodes=[1])
            node.start()
            for _ in range(30):
                node.tell({"type": "tick"})

            answer = node.tell({"type": "command", "command": "x"})
            self.assertEqual((2, 2), (answer["index"], answer["commit_index"]))
            self.assertEqual([7], node.tell({"type": "read", "id": 7})["reads"])
            again = {"alone": [event for event, _ in node.transcript]}
            [verdict] = examiner.examine(lambda: InThisProcess(RIGHT, directory), exam.read, again)
            self.assertEqual("", verdict.report)
            self.assertIn("only node", verdict.skipped)
            self.assertIn("could not be examined: alone",
                          progress.conclusion([verdict], ["node"], is_again=True))

    def test_a_saved_change_of_members_is_skipped_for_a_node_without_it(
            self, _fsync: object) -> None:
        with tempfile.TemporaryDirectory() as directory, \
                unittest.mock.patch.object(examiner, "knows_joint_consensus", return_value=False):
            start = Node(InThisProcess(RIGHT, directory)).first_event
            again = {"repair": [start, {"type": "change_members", "nodes": [1, 2]}]}

            [verdict] = examiner.examine(lambda: InThisProcess(RIGHT, directory), exam.read, again)

            self.assertEqual(examiner.NO_JOINT_CONSENSUS, verdict.skipped)

    def test_saved_events_without_a_first_start_are_not_called_cured(self, _fsync: object) -> None:
        with tempfile.TemporaryDirectory() as directory:
            start = Node(InThisProcess(RIGHT, directory)).first_event
            for name, events, reason in [
                    ("node-1", [{**start, "restart": True}], "begin with a restart"),
                    ("one_vote", [{"type": "tick"}, start], 'begin with "start"'),
                    ("node-1", [], 'begin with "start"')]:
                [verdict] = examiner.examine(lambda: InThisProcess(RIGHT, directory), exam.read,
                                             {name: events})

                self.assertIn(reason, verdict.skipped)

    def test_a_program_that_did_not_start_is_examined_again(self, _fsync: object) -> None:
        with tempfile.TemporaryDirectory() as directory:
            [verdict] = examiner.examine(lambda: InThisProcess(RIGHT, directory), exam.read,
                                         {"late_candidate": []})

            self.assertEqual(("", ""), (verdict.report, verdict.skipped))

    def test_a_damaged_file_of_events_is_refused(self, _fsync: object) -> None:
        with tempfile.TemporaryDirectory() as directory:
            file = pathlib.Path(directory, "one_vote.jsonl")
            file.write_text('{"command": "a\u2028b"}\r\n \r\n', encoding="utf-8-sig")
            self.assertEqual([{"command": "a\u2028b"}], exam.events_of(file))

            for damaged in '{"type": "ti', '["tick"]':
                file.write_text(damaged, encoding="utf-8")
                with self.assertRaisesRegex(SystemExit, "one_vote.jsonl is not a file of events"):
                    exam.events_of(file)

    def test_a_replay_names_a_missing_field_or_does_without_it(self, _fsync: object) -> None:
        with tempfile.TemporaryDirectory() as directory:
            tried = set()
            for seed in range(40):
                case = fuzz.generate_case(InThisProcess(RIGHT, directory), seed, 80, fuzz.LAST_RULE)
                self.assertIsNone(case.run())
                events = [event for event, _ in case.node.transcript]
                self.assertNotIn("has no", replay.why_no_replay(events))
                for place, event in enumerate(events):
                    for field in [field for field in event if (event["type"], field) not in tried]:
                        tried.add((event["type"], field))
                        rest = {name: event[name] for name in event if name != field}
                        told = [*events[:place], rest, *events[place + 1:]]

                        if reason := replay.why_no_replay(told):
                            self.assertRegex(reason, f'"{field}"|begin with "start"')
                        else:
                            replay.replay(told, lambda: InThisProcess(RIGHT, directory), seed=0)
            self.assertEqual({*replay.NEEDED_FIELDS}, {kind for kind, _ in tried})

    def test_replayed_events_fail_only_a_broken_node(self, _fsync: object) -> None:
        with tempfile.TemporaryDirectory() as directory:
            wrong = RIGHT.replace("if match >= index}", "}")
            mistakes = []
            for seed in range(20):
                case = fuzz.generate_case(InThisProcess(RIGHT, directory), seed, 40, fuzz.LAST_RULE)
                self.assertIsNone(case.run())
                events = [event for event, _ in case.node.transcript]
                part = [event for event in events if random.random() < 0.7 or event is events[0]]
                for told in events, part:
                    self.assertIsNone(
                        replay.replay(told, lambda: InThisProcess(RIGHT, directory), seed=0))
                mistakes.append(
                    replay.replay(events, lambda: InThisProcess(wrong, directory), seed=0))
            self.assertIn('expected "commit_index": ', str(mistakes))

    def test_a_replay_skips_what_follows_a_no_op_that_was_never_sent(self, _fsync: object) -> None:
        with tempfile.TemporaryDirectory() as directory:
            test = ScriptedTest(Node(InThisProcess(RIGHT, directory)))
            test.run("lead, append +1 1:1")
            events = [event for event, _ in test.node.transcript]
            # This node would send its no-op at the next tick, which never comes.
            lazy = edited((RETURN, LATER_RETURN))
            events.insert(-3, {"type": "tick"})  # It also defers its RequestVotes.

            self.assertIsNone(replay.replay(events, lambda: InThisProcess(lazy, directory), seed=0))


def output_of_exam(source: str, *options: str) -> tuple[int, str]:
    """Runs the command in the current directory, with one test case in each round of fuzzing.
    Returns its exit status and its output."""
    output = io.StringIO()
    with contextlib.redirect_stdout(output), unittest.mock.patch("os.fsync"), \
            unittest.mock.patch.multiple(fuzz, EARLY_CASES=1, FINAL_CASES=1), \
            unittest.mock.patch.object(exam, "Process", lambda *_: InThisProcess(source, ".")):
        return exam.main([*options, "python3", "my_node.py"]), output.getvalue()


class OutputTest(unittest.TestCase):
    """The command shows its fuzzing, and ends with a verdict and the next step."""

    def setUp(self) -> None:
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    def test_a_correct_node_is_sent_to_a_real_cluster(self) -> None:
        status, output = output_of_exam(RIGHT)

        self.assertEqual(0, status)
        self.assertIn("Fuzzing rules 1 to 31 ", output)
        self.assertRegex(output, r"passes all \d+ rules.*\nNext: ")
        self.assertTrue(output.endswith("./play --node 3 'python3 my_node.py'\n"), output)
        self.assertNotIn("](", output)
        claims = re.findall(r"^ok +\d+\. (.*)", output, re.MULTILINE)
        self.assertEqual(len(claims), len(set(claims)))

    def test_a_node_with_fixed_members_passes_and_is_told_how_to_go_on(self) -> None:
        source = edited((', "joint_consensus": True', ""), ("def on_change_members", "def unused"),
                        ("event[name] for name in self.snapshot", "event.get(name, default) "
                         "for name, default in self.snapshot.items()"))

        status, output = output_of_exam(source, "--junit=verdicts.xml")

        self.assertEqual(0, status)
        self.assertEqual(36, len(re.findall("^ok ", output, re.MULTILINE)))
        self.assertRegex(output, 'passes all 36 rules.*\nNext: .* "joint_consensus": true')
        self.assertEqual(str(len(SCRIPTS)), xml.parse("verdicts.xml").getroot().get("skipped"))

    def test_a_broken_node_is_sent_to_its_saved_failure_and_back(self) -> None:
        status, output = output_of_exam(RIGHT.replace("is_up_to_date and", "True and"))
        self.assertEqual(1, status)
        self.assertRegex(output, "Your node fails better_log.\nNext: .*--again")

        status, output = output_of_exam(RIGHT, "--again")
        self.assertEqual(0, status)
        self.assertTrue(output.endswith("Next: run the whole exam, without --again.\n"), output)


class AnswerTest(unittest.TestCase):
    """Any output of a program is either parsed, or reported with an explanation."""

    def test_any_line_is_an_answer_or_a_mistake(self) -> None:
        rng = random.Random(1)
        values = [None, True, 0, -1, 2.0, 1.5, "x", "\ud800", [], {}, [1], [{}], {"term": 1},
                  [{**dict.fromkeys(fields, 1), "type": kind, "entries": None, "data": None}
                   for kind, fields in REQUESTS.items()],
                  [{"type": []}], float("nan"), 10 ** 30]
        answers = 0
        for _ in range(5000):
            fields = {name: rng.choice(values)
                      for name in rng.sample([*ANSWER, "other"], rng.randint(0, 3))}
            line = json.dumps(fields)
            if rng.random() < 0.2:
                cut = rng.randrange(len(line))
                line = line[:cut] + rng.choice(["", "[" * 9999, "\0", "}"]) + line[cut + 1:]
            try:
                answer = parse_answer(line)
            except BadResponse:
                continue
            answers += 1
            for name in answer.keys() & ANSWER.keys():
                self.assertIs(type(answer[name]), ANSWER[name])
            self.assertLessEqual({type(read) for read in answer["reads"]}, {int})
        self.assertGreater(answers, 500)

    def test_each_kind_of_missing_response_has_its_message(self) -> None:
        program.MEMORY_BYTES_MAX = 1 << 28
        for source, sentence in [
                ("", "exited with status 0"),
                ("import os; os.abort()", "was killed by signal 6"),
                ("input(); print('hello')", "that is not a JSON object"),
                ("import sys; input(); sys.stdout.buffer.write(b'\\xff\\0' * 9999999)",
                 "not UTF-8"),
                ("input(); print(*'{}', sep='\\0', flush=True); input()", "not UTF-8"),
                ("print('no room for the heap'); exit(1)", "status 1. It says: no room for the he"),
                ("x = b'x' * (1 << 29); input(); input()", "more than 0.25 GiB"),
                ("for _ in open(0): print('{}')", "flushes its output too late"),
                ("for _ in open(0): print('{}', end='', flush=True)", "not end with a newline"),
                ("import time; print('{}', end='\\r', flush=True); time.sleep(99)",
                 "not end with a newline"),
                ("print('{}\\n' * 9, flush=True); input(); input()", "an extra line"),
                ("input(); print('\\ufeff{}\\r', flush=True); input()", "exited with status 0"),
                ("import os; os.close(1); input(); input()", "has closed its output"),
                ("import os, time\nfor _ in range(250): os.fork() or time.sleep(9) or os._exit(0)",
                 "keeps starting processes"),
                ("input(); input()", "flushes its output")]:
            with self.subTest(source), tempfile.TemporaryDirectory() as directory:
                process = Process([sys.executable, "-EX", "utf8", "-c", source],
                                  pathlib.Path(directory, "files"))
                node = Node(process)
                Process.time_limit_s = 1 if "flushes" in sentence or "newline" in sentence else 60
                with self.assertRaisesRegex(NoAnswer, sentence):
                    node.start()
                    for _ in range(9):
                        node.tell({"type": "tick"})
                process.kill()

    def test_a_file_that_does_not_start_gets_its_cause_and_advice(self) -> None:
        for name, text, mode, sentence in [
                ("./a.py", "#!/no/python3\n", 0o755, "line #!/no/python3 .*: python3 ./a.py$"),
                ("./a.py", "#!/bin/sh\r\n", 0o755, "Windows line end.*: python3 ./a.py$"),
                ("./a.js", "1\n", 0o755, "no #! line.*: node ./a.js$"),
                ("./a.py", "#!/bin/sh\n", 0o644, "not executable.*: python3 ./a.py$"),
                ("./a", "#!/bin/sh\n", 0o644, r"not executable.*chmod \+x ./a$"),
                ("a.py", "", 0o644, "not in the PATH.*: python3 a.py$"),
                ("my_node", "#!/bin/sh\n", 0o755, "not in the PATH. Write ./my_node$"),
                ("./a.cc", "", 0o644, "Compile it"),
                ("./missing.py", None, 0, "No such file")]:
            with self.subTest(sentence), tempfile.TemporaryDirectory() as directory:
                if text is not None:
                    pathlib.Path(directory, name).write_bytes(text.encode())
                    pathlib.Path(directory, name).chmod(mode)
                with contextlib.chdir(directory), self.assertRaisesRegex(NoAnswer, sentence), \
                        unittest.mock.patch.dict(os.environ, PATH="/usr/bin"):  # Bazel's has ".".
                    program.Child([name]).spawn([name], errors=None)


class PackedTest(unittest.TestCase):
    def test_the_packed_file_writes_a_starter_and_examines_it(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            def run(*words: str, **options: object) -> str:
                return subprocess.run([sys.executable, *words], cwd=directory, text=True,
                                      stdout=subprocess.PIPE, check=False, **options).stdout
            pack.pack(f"{directory}/raft-exam.pyz")
            for suffix, tool in [("cc", "g++"), ("go", "go"), ("java", "javac"), ("js", "node"),
                                 ("rs", "rustc"), ("py", "python3")]:
                if shutil.which(tool):
                    # The indented lines are the commands that compile and examine the starter.
                    advice = run("raft-exam.pyz", "--new", f"my_node.{suffix}")
                    commands = " && ".join(re.findall("^    (.*)", advice, re.MULTILINE))
                    report = subprocess.run(
                        commands, cwd=directory, shell=True, text=True, stdout=subprocess.PIPE,
                        env={"GOCACHE": f"{directory}/go", **os.environ}, check=False).stdout
                    self.assertIn("ok  2. RequestVote 2: ", report)
                    self.assertIn("NO  3. State, persistent: ", report)
            run("raft-exam.pyz", "--again", "--junit", "verdicts.xml", sys.executable, "my_node.py")
            verdicts = pathlib.Path(directory, "verdicts.xml").read_text(encoding="utf-8")
            self.assertIn('tests="1" failures="1"', verdicts)
            failure = pathlib.Path(directory, "failures/vote_after_a_crash.jsonl")
            with open(failure, encoding="utf-8") as events:
                answers = run("my_node.py", stdin=events).split("\n")
            self.assertEqual('{"term": 2, "vote_granted": true}', answers[3])

    def test_without_the_systems_poco_the_compiler_is_that_of_conda_forge(self) -> None:
        header = "include/only_in_this_environment.h"
        with tempfile.TemporaryDirectory() as home, \
                unittest.mock.patch.dict(os.environ, HOME=home), \
                unittest.mock.patch.object(starter, "POCO_HEADER", header):
            advice = starter.write_starter(pathlib.Path(home, "a.cc"), exam.read, "exam")
            self.assertIn("libpoco-dev", advice)

            environment = pathlib.Path(home, ".cache/raft/conda-1")
            (environment / "include").mkdir(parents=True)
            (environment / header).touch()
            advice = starter.write_starter(pathlib.Path(home, "b.cpp"), exam.read, "exam")
            self.assertIn(f"    {environment}/bin/g++ -std=c++23 ", advice)
            self.assertNotIn("libpoco-dev", advice)


# A program that starts a copy of itself in a new session. Both keep running after stdin ends.
STUBBORN_PROGRAM = """
import subprocess, sys
if len(sys.argv) == 1:
    subprocess.Popen([sys.executable, __file__, "again"], start_new_session=True)
else:
    open("runs", "w").close()
while True:
    if sys.stdin.readline():
        print('{"term": 0, "vote_granted": false}', flush=True)
"""


class CleanupTest(unittest.TestCase):
    """However the examiner ends, it leaves its verdicts and none of the learner's processes."""

    def test_a_signal_ends_all_processes_and_keeps_the_verdicts(self) -> None:
        for end, status in ((signal.SIGINT, 1), (signal.SIGHUP, 129), (signal.SIGTERM, 143),
                            (signal.SIGKILL, -9)):
            with self.subTest(end), tempfile.TemporaryDirectory() as name:
                verdicts = pathlib.Path(name, "results/verdicts.xml")
                pack.pack(f"{name}/raft-exam.pyz")
                pathlib.Path(name, "my node.py").write_text(STUBBORN_PROGRAM, encoding="utf-8")
                with subprocess.Popen([sys.executable, "raft-exam.pyz", f"--junit={verdicts}",
                                       sys.executable, "my node.py"], cwd=name,
                                      stdout=subprocess.DEVNULL,
                                      stderr=subprocess.PIPE) as examiner:
                    while not (pathlib.Path(name, "runs").exists() and
                               len(xml.parse(verdicts).getroot()) > 0):
                        time.sleep(0.05)
                    examiner.send_signal(end)
                    # This waits for every process that shares the stderr.
                    examiner.communicate(timeout=50)
                self.assertEqual(status, examiner.returncode)
                self.assertGreater(len(xml.parse(verdicts).getroot()), 0)

    def test_the_verdicts_need_no_open_stream(self) -> None:
        for closed in ">&-", "2>&-", "<&- >&- 2>&-":
            with self.subTest(closed), tempfile.TemporaryDirectory() as name:
                pack.pack(f"{name}/raft-exam.pyz")
                command = f'exec "$0" raft-exam.pyz --junit=verdicts.xml echo {{}} {closed}'
                subprocess.run(["sh", "-c", command, sys.executable], cwd=name, check=False,
                               stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
                self.assertGreater(len(xml.parse(f"{name}/verdicts.xml").getroot()), 30)


if __name__ == "__main__":
    unittest.main(warnings="ignore")
