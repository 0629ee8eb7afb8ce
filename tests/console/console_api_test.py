#!/usr/bin/env python3
"""Tests the live console's HTTP API, and its access control.

Access control matters, because the console's page can kill processes and run a program.
"""
import concurrent.futures
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import tempfile
import unittest
import urllib.parse
import urllib.request

import console_process
from tests.support.servers import Process  # console_process has put the course on the path.


def has_applied_entry(events):
    return any(event["event"] == "apply" for event in events)


class ConsoleTest(unittest.TestCase):
    """A fixture: the tests of a class share one cluster of the latest stage available."""

    @classmethod
    def setUpClass(cls):
        cls.console = console_process.Console(console_process.STAGES[-1],
                                              "--nodes", "3")

    @classmethod
    def tearDownClass(cls):
        cls.console.stop()

    def ask(self, *arguments, **headers):
        return self.console.ask(*arguments, **headers)

    def status(self, *arguments, **headers):
        return self.ask(*arguments, **headers)[0]


class AccessTest(ConsoleTest):
    def test_it_listens_on_this_machine_only(self):
        port = self.console.port
        # In these files, state 0A is LISTEN, and 0100007F is 127.0.0.1.
        with open("/proc/net/tcp", encoding="ascii") as file:
            addresses = [line.split()[1] for line in file
                         if f":{port:04X} " in line and " 0A " in line]
        self.assertEqual(addresses, [f"0100007F:{port:04X}"])
        with open("/proc/net/tcp6", encoding="ascii") as file:
            self.assertNotIn(f":{port:04X} 0", file.read())

    def test_it_refuses_another_name_for_this_machine(self):
        port = self.console.port
        for host in (f"example.org:{port}", "localhost.x", f"127.0.0.2:{port}",
                     f"[::1]:{port}"):
            self.assertEqual(self.status("GET", "/api/cluster", Host=host), 403)
            self.assertEqual(self.status("GET", "/", Host=host), 403)
        for host in (None, f"127.0.0.1:{port}.x"):
            self.assertEqual(self.status("GET", "/", Host=host), 400)

    def test_each_request_needs_the_token(self):
        token = self.console.token
        for wrong in (None, "", "x", token[:-1], token + "x", token.upper()):
            for method, path in (
                    ("GET", "/api/cluster"), ("GET", "/api/trace"),
                    ("GET", "/api/scenes"), ("GET", "/api/events?after=0"),
                    ("GET", "/api/nothing"), ("POST", "/api/nodes/1/kill"),
                    ("POST", "/api/client"), ("POST", "/"),
                    ("GET", "/scenes/leader-dies.json")):
                self.assertEqual(
                    self.status(method, path, X_Console_Token=wrong), 401,
                    (method, path, wrong))

    def test_the_token_has_128_bits(self):
        self.assertRegex(self.console.token, r"^[0-9a-f]{32}$")

    def test_a_foreign_origin_is_refused_even_with_the_token(self):
        host = self.console.host
        for origin in ("http://example.org", "https://example.org", "null", "",
                       f"http://127.0.0.1:{self.console.port + 1}"):
            self.assertEqual(
                self.status("POST", "/api/nodes/1/kill", Origin=origin), 403)
        for own in (host, "localhost", "127.0.0.1:1"):  # as seen through a tunnel
            for scheme in "http", "https":
                self.assertEqual(self.status("GET", "/api/cluster", Host=own,
                                             Origin=f"{scheme}://{own}"), 200)

    def test_no_other_page_may_read_frame_or_script_it(self):
        for path in ("/", "/main.js", "/api/cluster", "/api/nothing"):
            headers = self.ask("GET", path,
                               Origin=f"http://{self.console.host}")[1]
            self.assertEqual([name for name in headers
                              if name.lower().startswith("access-control")], [])
            self.assertEqual(
                headers["Content-Security-Policy"],
                "default-src 'none'; script-src 'self'; style-src 'self'; "
                "connect-src 'self'; base-uri 'none'; form-action 'none'; "
                "frame-ancestors 'none'")
            self.assertEqual(headers["X-Content-Type-Options"], "nosniff")

    def test_the_page_needs_no_token_and_holds_none(self):
        page = self.ask("GET", "/", X_Console_Token=None)[2]
        paths = {"/"} | {f"/{name}" for name in
                         re.findall(r'(?:src|href)="([^"]+)"', page)}
        seen = set()
        while paths - seen:
            path = (paths - seen).pop()
            seen.add(path)
            status, _, text = self.ask("GET", path, X_Console_Token=None)
            self.assertEqual(status, 200, path)
            self.assertNotIn(self.console.token, text)
            paths |= {f"/{name}"
                      for name in re.findall(r'from "\./(\w+\.js)"', text)}
        self.assertGreater(len(seen), 10)

    def test_requests_are_limited(self):
        self.assertEqual(self.status("POST", "/api/cluster", "x" * 70000), 413)
        self.assertEqual(self.status("GET", "/api/" + "x" * 70000), 414)


def client(*words):
    """Returns the API path that runs the stage's client with these arguments."""
    query = urllib.parse.urlencode([("word", word) for word in words])
    return f"/api/client?{query}"


class InstalledConsole(console_process.Console):
    server = "raft-server"


class PackageTest(unittest.TestCase):
    def test_the_console_finds_its_files_where_the_package_installs_them(self):
        self.check("node_server", "launcher", "page.packed")

    def test_a_server_that_is_copied_alone_contains_the_console(self):
        self.check("server")

    def check(self, server, *files):
        """Installs the server and these files as the package does, and uses the console."""
        with tempfile.TemporaryDirectory() as usr:
            for file, installed in (
                    (f"{console_process.STAGES[-1]}/{server}", "bin/raft-server"),
                    (f"{console_process.STAGES[-1]}/client", "bin/raft-client"),
                    *((f"learn/console/{file}", f"lib/raft-kv/console/{file}")
                      for file in files)):
                os.makedirs(os.path.dirname(f"{usr}/{installed}"), exist_ok=True)
                shutil.copy(file, f"{usr}/{installed}")
            with InstalledConsole(f"{usr}/bin", "--nodes", "3") as console:
                status, _, answer = console.ask("POST", client("put", "a", "1"))
                self.assertEqual((status, answer["status"]), (200, 0), answer)
                self.assertEqual(console.ask("GET", "/")[0], 200)


class RequestTest(ConsoleTest):
    def run_client(self, *words):
        status, _, answer = self.ask("POST", client(*words))
        self.assertEqual(status, 200, answer)
        return answer

    def test_the_client_has_a_fixed_list_of_commands(self):
        for words in ([], ["sh"], ["--help"], ["--config=x", "get", "n"],
                      ["set-members", "/etc/passwd"],
                      ["snapshot", "--output", "x"], ["put", "a", "b", "c"],
                      ["get"], ["bench", "x"], ["bench", "11"], ["bench", ""]):
            status, _, answer = self.ask("POST", client(*words))
            self.assertEqual(status, 400, words)
            self.assertTrue(answer["error"])

    def test_an_argument_is_never_an_option_and_no_shell_reads_it(self):
        self.console.wait_for("leader", has_applied_entry)
        for value in ("$(id); <b>", "--output", "'\"\\\n"):
            self.assertEqual(self.run_client("put", "--server", value)["status"],
                             0)
            got = json.loads(self.run_client("get", "--server")["output"])
            self.assertEqual(got["value"], value)

    def test_a_long_value_is_shortened(self):
        self.console.wait_for("leader", has_applied_entry)
        self.run_client("put", "long", "é" * 5000)
        got = json.loads(self.run_client("get", "long")["output"])
        self.assertRegex(got["value"], "^é+…$")
        self.assertLess(len(got["value"]), 300)

    def test_bad_input_is_refused(self):
        for method, path, body, status in (
                ("GET", "/api/events?after=-1", None, 400),
                ("GET", "/api/events?after=", None, 400),
                ("GET", "/api/events", None, 400),
                ("GET", "/../console.cc", None, 404),
                ("GET", "/main.js/../../console.cc", None, 404),
                ("DELETE", "/api/cluster", None, 404),
                ("GET", "/api/nodes/1/kill", None, 404),
                ("POST", "/api/nodes/9/kill", None, 404),
                ("POST", "/api/nodes/x/kill", None, 400),
                ("POST", "/api/nodes/1/explode", None, 404),
                ("POST", "/api/nodes/1/restart", None, 409),
                ("POST", "/api/nodes/1/join", None, 409),
                ("POST", "/api/nodes/77/join", None, 400),
                ("PUT", "/api/links/1-1", {"cut": True}, 400),
                ("PUT", "/api/links/1-9", {"cut": True}, 404),
                ("PUT", "/api/links/1", {"cut": True}, 400),
                ("PUT", "/api/links/1-2", {"cut": 1}, 400),
                ("PUT", "/api/nodes/1/faults", {"loss": 7}, 400),
                ("PUT", "/api/nodes/1/faults", {"drop_to": "2"}, 400),
                ("PUT", "/api/nodes/1/log", {"terms": []}, 400),
                ("PUT", "/api/nodes/1/log", {"terms": [1]}, 400),
                ("POST", "/api/cluster", {"nodes": 1000}, 400),
                ("POST", "/api/cluster", {"nodes": "5"}, 400),
                ("POST", "/api/cluster", {"election_timeout_ms": "1 --x"}, 400),
                ("POST", "/api/cluster", {"election_timeout_ms": "9:3"}, 400),
                ("POST", "/api/client", None, 400),
                ("POST", "/api/client?word=%zz", None, 400),
                ("POST", "/api/client?word=get&word=n", ["x"], 400)):
            got, _, answer = self.ask(method, path, body)
            self.assertEqual(got, status, (method, path, body, answer))
            self.assertTrue(answer["error"])

    def test_no_effect_comes_before_its_cause(self):
        self.console.wait_for("leader", has_applied_entry)
        self.run_client("put", "a", "1")
        sent = set()
        received = 0
        for event in self.console.events():
            # The trace omits the send of a message that repeats the previous one.
            if event.get("type", "").startswith("append_entries"):
                continue
            if event["event"] == "send":
                sent.add((event["node"], event["clock"]))
            elif event["event"] == "receive":
                self.assertIn((event["from"], event["sent"]), sent, event)
                received += 1
        self.assertGreater(received, 1)


class ActionsTest(ConsoleTest):
    """Each test starts a new cluster, because it injects faults."""

    def setUp(self):
        self.ask("POST", "/api/cluster", {"nodes": 3})
        self.console.wait_for("leader", has_applied_entry)

    def states_of(self, node):
        events = self.console.events()
        last = max(i for i, event in enumerate(events)
                   if event["event"] == "cluster")
        return [event["state"] for event in events[last:]
                if event["event"] == "process" and event["node"] == node]

    def act(self, node, what):
        status, _, answer = self.ask("POST", f"/api/nodes/{node}/{what}")
        self.assertEqual(status, 200, answer)
        return answer["command"]

    def test_a_node_is_killed_and_restarted(self):
        self.assertRegex(self.act(3, "kill"), r"^kill -9 \d+$")
        self.assertEqual(self.status("POST", "/api/nodes/3/kill"), 409)
        self.assertRegex(self.act(3, "restart"), r"^server .*--id 3$")
        self.console.wait_for("restart", lambda _: self.states_of(3) == [
            "running", "killed", "running"])

    def test_a_node_is_paused_and_goes_on(self):
        pid = int(self.act(2, "pause").split()[-1])

        def is_stopped(_):
            with open(f"/proc/{pid}/stat", encoding="ascii") as file:
                return ") T " in file.read()
        self.console.wait_for("pause", is_stopped)
        self.act(2, "continue")
        self.console.wait_for("end of the pause", lambda _: self.states_of(
            2) == ["running", "paused", "running"])

    def test_a_cut_link_outlives_a_restart(self):
        self.ask("PUT", "/api/nodes/1/faults", {"delay_ms": 1})
        self.ask("PUT", "/api/links/1-2", {"cut": True})
        self.act(1, "kill")
        self.act(1, "restart")
        cut = {"drop_to": [2], "drop_from": [2], "loss": 0, "delay_ms": 1}

        def is_cut(_):
            return self.faults_of(1) == cut
        self.console.wait_for("faults", is_cut)
        self.ask("PUT", "/api/links/2-1", {"cut": False})
        self.assertEqual(self.faults_of(1), {
            "drop_to": [], "drop_from": [], "loss": 0, "delay_ms": 1})

    def faults_of(self, node):
        """Returns the injected faults as the node itself reports them."""
        with urllib.request.urlopen(
                f"http://127.0.0.1:{self.console.base + node}/v1/faults",
                timeout=10) as response:
            return json.load(response)

    def test_at_most_eight_clients_wait(self):
        for node in (1, 2, 3):
            self.act(node, "pause")
        with concurrent.futures.ThreadPoolExecutor(9) as threads:
            asked = [threads.submit(self.ask, "POST", client("put", "a", "1"))
                     for _ in range(9)]
            first = next(concurrent.futures.as_completed(asked)).result()
            for node in (1, 2, 3):
                self.act(node, "continue")
            statuses = sorted(future.result()[0] for future in asked)
        self.assertEqual(first[0], 503)
        self.assertEqual(statuses, [200] * 8 + [503])


class LauncherTest(unittest.TestCase):
    def test_a_cluster_with_paused_and_killed_nodes_ends_in_order(self):
        with console_process.Console(console_process.STAGES[-1],
                                     "--nodes", "3") as console:
            console.ask("POST", "/api/nodes/1/pause")
            console.ask("POST", "/api/nodes/2/kill")
            self.assertEqual(console.stop(), 0)

    def test_the_data_that_a_learner_keeps_is_never_removed(self):
        directory = os.path.join(os.environ["TEST_TMPDIR"], "kept")
        with console_process.Console(console_process.STAGES[-1], "--nodes", "3",
                                     "--data-dir", directory) as console:
            status, _, answer = console.ask("POST", "/api/cluster")
            self.assertEqual(status, 409)
            self.assertIn("--data-dir", answer["error"])
            self.assertFalse(
                console.ask("GET", "/api/cluster")[2]["can"]["renew"])
        self.assertEqual(sorted(os.listdir(directory)),
                         ["node-1", "node-2", "node-3"])

    def test_the_data_of_a_node_that_was_restarted_by_hand_is_never_removed(self):
        with console_process.Console(console_process.STAGES[-1], "--nodes", "3") as console:
            console.ask("POST", "/api/nodes/3/kill")
            words = shlex.split(console.ask("POST", "/api/nodes/3/restart")[2]["command"])
            if "--data-dir" not in words:
                self.skipTest("this stage has no data directory")
            data = words[words.index("--data-dir") + 1]
            console.ask("POST", "/api/nodes/3/kill")
            node = self.enterContext(
                Process([f"{console.stage}/server", *words[1:]], stdout=subprocess.PIPE))
            self.assertIn(b"serves clients", node.stdout.readline())

            self.assertEqual(console.ask("POST", "/api/cluster", {"nodes": 2})[0], 409)
            console.stop()

            self.assertIn("00000001.log", os.listdir(f"{data}/node-3"))

    def test_each_new_cluster_leaves_the_writes_to_the_one_before(self):
        values = "before-a-scene", "after-a-scene"
        with console_process.Console(console_process.STAGES[-1], "--nodes", "3") as console:
            for value in values:
                self.assertEqual(console.ask("POST", client("put", "k", value))[2]["status"], 0)
                self.assertEqual(console.ask("POST", "/api/cluster", {"nodes": 3})[0], 200)
            console.stop()

            logs = list(pathlib.Path(console.temporary.name).rglob("*.log"))
            for value in values:
                self.assertTrue(any(value.encode() in log.read_bytes() for log in logs), value)
            self.assertLess(sum(log.stat().st_blocks * 512 for log in logs), 16 << 20)

    def test_without_elections_a_dead_leader_stays_the_leader(self):
        with console_process.Console(console_process.STAGES[0],
                                     "--nodes", "3") as console:
            cluster = console.ask("GET", "/api/cluster")[2]
            self.assertEqual(cluster["leader"], 1)
            self.assertFalse(cluster["can"]["elect"])
            console.wait_for("nodes", lambda events: len(events) > 3)
            put = console.ask("POST", client("put", "a", "1"))[2]
            self.assertEqual(put["status"], 0, put)

    def test_at_a_terminal_enter_opens_the_page_and_ctrl_c_ends_quietly(self):
        """The browser's command line, which others can read, has no token."""
        home = os.environ["TEST_TMPDIR"]
        os.mkfifo(f"{home}/opened")
        with open(f"{home}/xdg-open", "w", encoding="ascii") as file:
            file.write('#!/bin/sh\n(ls -l "$@"; cat "$1") >"$HOME/opened"\n')
        os.chmod(file.name, 0o700)
        ports = console_process.Ports()
        self.addCleanup(ports.release)
        process = Process(
            ["script", "-qec", f"exec {console_process.STAGES[-1]}/server --console "
             f"--log-level none --base-port {ports.base}", "/dev/null"],
            env={"HOME": home, "PATH": f"{home}:/usr/bin:/bin", "DISPLAY": ":",
                 "CODESPACE_NAME": "x", "GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN": "ports.test"},
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
        self.addCleanup(process.end)
        address = f"https://x-{ports.base}.ports.test/#"
        while not process.stdout.readline().startswith(address.encode()):
            self.assertIsNone(process.poll())
        process.stdin.write(b"\n")
        with open(f"{home}/opened", encoding="ascii") as file:
            self.assertRegex(file.read(),
                             rf"^-rw------- .*html\n.*url={address}\w{{32}}'")
        self.assertEqual(process.communicate(b"\3")[0], b"\r\n^C")
        self.assertEqual(process.returncode, 0)


if __name__ == "__main__":
    unittest.main()
