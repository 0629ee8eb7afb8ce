"""Tests learners' programs as nodes and relays of a real cluster. A program that breaks a rule
stops only its own node."""
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

TREE = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(TREE))
from learn.own_node.raft.replay import why_no_replay  # noqa: E402 (The path comes first.)
from learn.ports import Ports  # noqa: E402
from tests.support.servers import Process, wait_for  # noqa: E402

DEADLINE_S = 60

# A node that acts as the leader without any votes.
USURPER = """
import sys
for line in sys.stdin:
    print('{"term": 99, "success": false, "vote_granted": false, '
          '"send": [{"type": "append_entries", "to": 2, "term": 99, '
          '"prev_log_index": 0, "prev_log_term": 0, "leader_commit": 0}]}', flush=True)
"""

COMPLETE_NODE = TREE / "learn/own_node/solutions/raft.py"

# The complete node, with the unusual forms of a response that the examiner accepts: 2.0 for 2, null
# for an empty list or string, a byte order mark, a Windows line end, and a repeated unknown field.
UNUSUAL_FORMS = f"""
import json, runpy, sys
def unusual(value):
    if isinstance(value, dict):
        return {{name: unusual(part) for name, part in value.items()}}
    if isinstance(value, list):
        return [unusual(part) for part in value] or None
    return float(value) if type(value) is int else None if value == "" else value
for answer in runpy.run_path("{COMPLETE_NODE}")["answers"](sys.stdin):
    line = json.dumps(unusual(json.loads(answer)))
    sys.stdout.buffer.write(('\\ufeff{{"x": 1, "x": NaN, ' + line[1:] + "\\r\\n").encode())
    sys.stdout.flush()
"""

# A program that drops the variable by which learn/processes.py recognizes a learner's processes.
# `timeout` also leaves the program's process group.
UNMARKED = """
import os
os.execve("/bin/sh", ["sh", "-c", "timeout 99 sh -c 'echo I have no mark >&2; sleep 99'"], {})
"""

PRINTS_ITS_START = '#!/bin/sh\necho "$RAFT_OWN_NODE, $RAFT_OWN_PROGRAM, $*"\n'

# A server that signals ./play. When it is stopped, it prints its data directory if that exists.
SIGNALS_PLAY = """#!/usr/bin/env python3
import os, signal, sys
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
os.kill(os.getppid(), signal.SIGTERM)
if signal.sigtimedwait([signal.SIGTERM], 30) and os.path.isdir(sys.argv[-1]):
    print(sys.argv[-1])
"""


class OwnServerTest(unittest.TestCase):
    def setUp(self) -> None:
        self.ports = Ports()
        self.addCleanup(self.ports.release)
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)
        self.log = self.directory / "log"

    def start(self, node: str, program: pathlib.Path, nodes: int = 3) -> Process:
        """Starts a cluster. `program` replaces the Raft code of `node`, an id or "all". With
        "relay", it is a TCP relay in front of each node's peer port instead."""
        self.log.write_text("")
        server = self.enterContext(Process(
            [os.path.abspath("stage6_election/own_server"), f"--nodes={nodes}",
             f"--base-port={self.ports.base}"], self.log, cwd=self.directory,
            env={**os.environ, "TMPDIR": str(self.directory), "RAFT_OWN_NODE": node,
                 "RAFT_OWN_PROGRAM": f"{sys.executable} {program}"}))
        self.addCleanup(server.stop)
        return server

    def wait_for_log(self, text: str) -> None:
        wait_for(lambda: f"{text!r} in\n{self.log.read_text()}",
                 lambda: text in self.log.read_text(), DEADLINE_S)

    def ask(self, *words: str, timeout_ms: int = 60_000) -> str:
        """Runs the stage's client, and returns its output."""
        return subprocess.run(
            ["stage6_election/client", f"--base-port={self.ports.base}",
             f"--timeout-ms={timeout_ms}", *words],
            text=True, stdout=subprocess.PIPE, check=True).stdout

    def test_programs_in_another_language_elect_store_and_read(self) -> None:
        (self.directory / "signal.py").touch()  # It must not shadow Python's module.
        self.start("all", COMPLETE_NODE)
        self.ask("put", "greeting", "hello")
        self.assertEqual("hello\n", self.ask("get", "greeting"))

    def test_the_examiner_can_replay_a_cluster_s_events(self) -> None:
        self.start("all", COMPLETE_NODE)
        self.ask("put", "greeting", "hello")
        self.ask("get", "greeting")

        files = [*self.directory.rglob("told")]
        self.assertEqual(3, len(files))
        for file in files:
            whole_lines = file.read_text(encoding="utf-8").split("\n")[:-1]
            self.assertEqual("", why_no_replay([json.loads(line) for line in whole_lines]))

    def test_a_program_serves_as_a_cluster_of_one(self) -> None:
        self.start("all", COMPLETE_NODE, nodes=1)
        self.ask("--nodes=1", "put", "greeting", "hello")
        self.assertEqual("hello\n", self.ask("--nodes=1", "get", "greeting"))

    def test_a_cluster_accepts_the_forms_that_the_examiner_accepts(self) -> None:
        program = self.directory / "unusual.py"
        program.write_text(UNUSUAL_FORMS, encoding="utf-8")
        self.start("all", program)
        self.ask("put", "greeting", "hello")
        self.assertEqual("hello\n", self.ask("get", "greeting"))

    def test_a_cluster_refuses_the_forms_that_the_examiner_refuses(self) -> None:
        program = self.directory / "malformed.py"
        for response, reason in [('{"term": "0"}', 'a "term" that is not a whole number'),
                                 ('{"send": [{"type": "request_vote"}]}', 'has no "to"'),
                                 ("{}", 'responds to an RPC without "term"')]:
            program.write_text(f"for _ in open(0): print({response!r}, flush=True)")
            server = self.start("1", program)
            self.wait_for_log(reason)
            server.stop()

    def test_nodes_talk_through_relays_and_only_through_them(self) -> None:
        server = self.start("relay", TREE / "learn/own_node/solutions/relay.py")
        self.ask("put", "greeting", "hello")
        self.assertEqual(0, server.stop(seconds=DEADLINE_S))

        program = self.directory / "no_relay.py"
        program.write_text("import sys; print('ports', *sys.argv[1:])", encoding="utf-8")
        self.start("relay", program)
        # Node 1's relay gets two ports: the node's peer port, and the one behind it.
        base = self.ports.base
        self.wait_for_log(f"1 | ports {base + 101} {base + 201}")
        with self.assertRaises(subprocess.CalledProcessError):
            self.ask("put", "greeting", "hello", timeout_ms=2000)

    def test_a_broken_rule_is_reported_and_stops_only_that_node(self) -> None:
        program = self.directory / "usurper.py"
        program.write_text(USURPER, encoding="utf-8")
        self.start("1", program)
        self.wait_for_log("your program")
        # "Candidates 2" is the second rule for candidates in Figure 2.
        self.assertIn("without the votes of a majority (Candidates 2)", self.log.read_text())
        # The events that the program has got, saved for the learner.
        told = (self.directory / "failures/node-1.jsonl").read_text(encoding="utf-8")
        self.assertTrue(told.startswith('{"type":"start"'), told)
        self.ask("put", "greeting", "hello")

    def test_ctrl_c_ends_the_cluster_without_a_traceback(self) -> None:
        server = self.start("all", COMPLETE_NODE, nodes=1)
        self.ask("--nodes=1", "put", "greeting", "hello")

        os.killpg(server.pid, signal.SIGINT)  # as a terminal does

        self.assertEqual(0, server.wait(DEADLINE_S))
        self.assertNotIn("KeyboardInterrupt", self.log.read_text())

    def test_the_cluster_ends_at_once_when_a_program_hangs(self) -> None:
        program = self.directory / "hangs.py"
        program.write_text("import sys, time; print('I hang', file=sys.stderr); time.sleep(99)")
        server = self.start("1", program)
        self.wait_for_log("I hang")
        self.assertEqual(0, server.stop(seconds=9))  # After 10 s, the launcher would kill the node.

    def test_a_program_without_the_mark_ends_with_its_node(self) -> None:
        # Every program lacks the mark for a moment while it starts. The launcher waits for a
        # program that survives, because it copies the program's output.
        program = self.directory / "unmarked.py"
        program.write_text(UNMARKED, encoding="utf-8")
        for node in "1", "relay":
            server = self.start(node, program)
            self.wait_for_log("1 | I have no mark")
            self.assertEqual(0, server.stop(seconds=DEADLINE_S))


class PlayTest(unittest.TestCase):
    """./play, in a tree where nothing is built and the server prints how it was started."""

    def play(self, *words: str, program: str = PRINTS_ITS_START) -> str:
        with tempfile.TemporaryDirectory() as directory:
            tree = pathlib.Path(directory)
            shutil.copy(TREE / "play", tree)
            (tree / "tools").mkdir()
            (tree / "tools/setup.sh").write_text(
                "tree=$PWD; stages() { echo stage6_election; }\n" + "".join(
                    f"{name}() {{ :; }}\n"
                    for name in ("install_packages", "enter_tree", "say", "bazel")))
            server = tree / "bazel-bin/stage6_election/own_server"
            server.parent.mkdir(parents=True)
            server.write_text(program)
            server.chmod(0o755)
            server.with_name("server").symlink_to(server)
            server.with_name("client").write_text("#!/bin/sh\n")
            server.with_name("client").chmod(0o755)
            return subprocess.run(["bash", "play", *words], cwd=tree, text=True,
                                  stdout=subprocess.PIPE, check=True).stdout.strip()

    def test_a_program_may_follow_the_options_of_the_server(self) -> None:
        self.assertEqual(self.play("--relay", "cat -u", "--console"),
                         self.play("--console", "--relay", "cat -u"))
        self.assertEqual("3, cat, --nodes 3 --console",
                         self.play("--nodes", "3", "--node", "3", "cat", "--console"))

    def test_an_added_node_is_stopped_before_its_empty_directory_is_removed(self) -> None:
        data = self.play("--add", "6", program=SIGNALS_PLAY)

        self.assertTrue(data)
        self.assertFalse(os.path.exists(data))

    def test_an_added_node_keeps_what_it_has_stored(self) -> None:
        data = self.play("--add", "6", program='#!/bin/bash\ntouch "${!#}/log"; echo "${!#}"\n')
        self.addCleanup(shutil.rmtree, data)

        self.assertEqual(["log"], os.listdir(data))

    def test_relays_get_the_election_timeout_of_the_page_without_a_terminal(self) -> None:
        # The delays in docs/own_network.md assume the timeouts of the console's page, which does
        # not open here.
        self.assertEqual("relay, cat, --election-timeout-ms 300:600", self.play("--relay", "cat"))
        self.assertEqual("relay, cat, --election-timeout-ms=60:90",
                         self.play("--relay", "cat", "--election-timeout-ms=60:90"))


if __name__ == "__main__":
    unittest.main()
