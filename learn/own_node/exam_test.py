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
from learn.own_node.raft import examiner, fuzz, replay
from learn.own_node.raft.fuzz import FuzzCase, generate_moves
from learn.own_node.raft.node import Node
from learn.own_node.raft.process import Process
from learn.own_node.raft.response import ANSWER, REQUESTS, BadResponse, parse_answer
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
    ("Leaders 4", "copies = 1 +", "copies = 2 +"),
    ("Leaders 4", "match_index = {", "match_index = getattr(self, 'match_index', 0) or {"),
    ("§5.4.2, Fig. 8", "and self.term_at(index) == self.current_term", ""),
    ("§8, a new leader", 'self.append("")', "pass"),
    ("All servers 2", "> self.current_term:",
     "> self.current_term and 'result' not in event['type']:"),
    ("§8, reads", "other >= read_round for", "other >= 0 for"),
    ("InstallSnapshot 7", "if matches else []", "if index <= self.last() else []"),
    ("InstallSnapshot 6", "if matches else []", "if False else []"),
    ("§7, slow followers", "if index < self.first():\n            self",
     "index = max(index, self.first())\n        if False:\n            self"),
    ("Candidates 2", "2 * nodes > len(self.peers) + 1", "2 * nodes > len(self.peers) + 2"),
    # In Java, == compares boxed integers from 128 on by identity.
    ("§7, Fig. 12", "if index == self.first():", "if index == self.first() < 128:"),
]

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
    """Returns the claim and the report of the node's first failure, or "" if it passes."""
    with tempfile.TemporaryDirectory() as directory:
        for verdict in examiner.examine(lambda: InThisProcess(source, directory), exam.read):
            if verdict.report:
                return f"{verdict.claim}\n{verdict.report}"
    return ""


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

    def test_the_complete_node_serves_as_a_cluster_of_one(self, _fsync: object) -> None:
        with tempfile.TemporaryDirectory() as directory:
            node = Node(InThisProcess(RIGHT, directory), size=1)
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

    def test_replayed_events_fail_only_a_broken_node(self, _fsync: object) -> None:
        with tempfile.TemporaryDirectory() as directory:
            wrong = RIGHT.replace("match >= index for", "True for")
            mistakes = []
            for seed in range(20):
                moves = generate_moves(seed, length=40)
                case = FuzzCase(InThisProcess(RIGHT, directory), seed, moves)
                self.assertIsNone(case.run())
                events = [event for event, _ in case.node.transcript]
                part = [event for event in events if random.random() < 0.7 or event is events[0]]
                for told in events, part:
                    self.assertIsNone(
                        replay.replay(told, lambda: InThisProcess(RIGHT, directory), seed=0))
                mistakes.append(
                    replay.replay(events, lambda: InThisProcess(wrong, directory), seed=0))
            self.assertIn('expected "commit_index": ', str(mistakes))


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
                with contextlib.chdir(directory), self.assertRaisesRegex(NoAnswer, sentence):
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
            self.assertIn(f"    {environment}/bin/g++ -std=c++20 ", advice)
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
