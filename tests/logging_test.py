#!/usr/bin/env python3
"""Real clusters, as a reader meets them: what the nodes log, and how a dead one is restarted."""
import concurrent.futures
import contextlib
import http.client
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.append(str(ROOT))
from learn.bzl_tables import STAGES, stages_with, what_has  # noqa: E402
from learn.ports import Ports  # noqa: E402
from tests.support.servers import DEADLINE_SECONDS, Process, wait_for  # noqa: E402


class Cluster(contextlib.ExitStack):
    """A stage's server without --id, in a directory whose name needs quotes."""

    def __init__(self, stage, *options, until="Try, in another terminal"):
        super().__init__()
        self.stage, self.has = stage, what_has(stage)
        self.directory = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory(" a'b")))
        self.alive = [1, 2, 3]
        self.ports = Ports()
        self.callback(self.ports.release)
        self.server = [os.path.abspath(f"{stage}/server"), "--base-port", str(self.ports.base),
                       *(["--nodes", "3"] if self.has["peers"] else [])]
        self.launcher = self.start([*self.server, *options])
        self.wait_for(until)

    def start(self, command, **options):
        """All processes print into one file."""
        return self.enter_context(Process(
            command, self.directory / "log", env={"TMPDIR": str(self.directory)},
            **{"cwd": self.directory, **options}))

    def log(self):
        return self.launcher.output()

    def wait_for(self, pattern):
        return self.launcher.wait_for_output(pattern)

    def wait_until(self, condition):
        return wait_for(lambda: f"a condition, with the log\n{self.log()}", condition)

    def client(self, node, *words):
        return subprocess.run(
            [f"{self.stage}/client", "--server", f"127.0.0.1:{self.ports.base + node}", *words],
            capture_output=True, text=True, check=False)

    def status(self, node):
        return json.loads(self.client(node, "status").stdout or "{}")

    def leader(self):
        return self.wait_until(lambda: next(
            (node for node in self.alive if self.status(node).get("role") == "leader"), None))

    def put(self, key, value):
        self.wait_until(lambda: self.client(
            self.leader() if self.has["peers"] else 1, "put", key, value).returncode == 0)

    def wait_for_value(self, node, key, value):
        self.wait_until(lambda: self.client(node, "get", key).stdout == value + "\n")

    def set_faults(self, node, **faults):
        connection = http.client.HTTPConnection("127.0.0.1", self.ports.base + node)
        with contextlib.closing(connection):
            connection.request("PUT", "/v1/faults", json.dumps(faults))
            assert connection.getresponse().status == 200

    def pid(self, node):
        return int(self.wait_for(rf"^{node} +\S+ +\S+ +\S+ +(\d+) ")[1])

    def pause(self, node):
        os.kill(self.pid(node), signal.SIGSTOP)
        threads = pathlib.Path(f"/proc/{self.pid(node)}/task")
        self.wait_until(lambda: all(
            ") T " in stat.read_text() for stat in threads.glob("*/stat")))

    def kill(self, node, how=signal.SIGKILL):
        """Returns the command that the launcher offers for a restart."""
        self.alive.remove(node)
        os.kill(self.pid(node), how)
        return self.wait_for(rf"^To restart it.*\n  (.* --id {node})$")[1]


def add_node_4(cluster):
    """Starts node 4, and returns its process when it has joined."""
    node_4 = cluster.start([*cluster.server, "--id", "4", "--join"])
    add_member = cluster.wait_for(":client -- .*(add-member.*)")[1].split()
    cluster.wait_until(lambda: cluster.client(1, *add_member).returncode == 0)
    cluster.put("color", "blue")
    cluster.wait_for_value(4, "color", "blue")
    return node_4


def start_again_beside_an_old_node_4(cluster, *options):
    """Adds node 4, and stops all nodes. Then starts a new cluster with `options`, and node 4."""
    node_4 = add_node_4(cluster)
    for process in (cluster.launcher, node_4):
        process.stop()
    cluster.start([*cluster.server, *options])
    cluster.put("color", "green")  # Nodes that have committed nothing would follow node 4.
    cluster.start([*cluster.server, "--id", "4", "--join"])


def for_each_stage_with(feature):
    """Runs the decorated test for each stage with `feature` (None: all), three at a time."""
    def decorate(test):
        def run_all(self):
            stages = stages_with(feature) if feature else STAGES
            with concurrent.futures.ThreadPoolExecutor(3) as pool:
                list(pool.map(lambda stage: test(self, stage), stages))
        return run_all
    return decorate


class LoggingTest(unittest.TestCase):
    @for_each_stage_with("log")
    def test_the_printed_command_restarts_a_node_which_then_catches_up(self, stage):
        with Cluster(stage) as cluster:
            cluster.put("color", "blue")
            cluster.wait_for_value(3, "color", "blue")
            command = cluster.kill(3)
            cluster.put("color", "green")

            cluster.start(["/bin/sh", "-c", command], cwd="/")

            cluster.wait_for_value(3, "color", "green")
            self.assertRegex(cluster.log(), r"node 3 starts with an empty log; .*/node-3\n")
            self.assertRegex(cluster.log(), r"node 3 starts with a log up to entry \d+")

    @for_each_stage_with("log")
    def test_a_rolling_restart_by_the_printed_commands_keeps_the_data(self, stage):
        with Cluster(stage) as cluster:
            cluster.put("color", "blue")
            for node in (3, 2, 1):
                cluster.wait_for_value(node, "color", "blue")

            for node in (3, 2, 1):
                command = cluster.kill(node, signal.SIGTERM)
                if not cluster.alive:
                    cluster.wait_for("no node is left in this terminal")
                cluster.start(["/bin/sh", "-c", command])
                cluster.wait_for(f"node {node} serves clients")

            logs = cluster.directory.glob("stage*/node-*/*.log")
            self.assertEqual({log.parent.name for log in logs}, {"node-1", "node-2", "node-3"})
            cluster.wait_for_value(1, "color", "blue")

    def test_no_put_is_suggested_without_the_fixed_leader_or_a_majority(self):
        for broken in ([1], [2, 3]):
            with tempfile.TemporaryDirectory() as data:
                for node in broken:
                    pathlib.Path(data, f"node-{node}").write_text("no directory")

                with Cluster("stage3_log_repl", "--data-dir", data, until="not ready") as cluster:
                    self.assertNotIn("put greeting", cluster.log())

    @for_each_stage_with("peers")
    def test_the_command_that_a_restarted_node_suggests_succeeds(self, stage):
        with Cluster(stage) as cluster:
            cluster.start(["/bin/sh", "-c", cluster.kill(3)])

            words = cluster.wait_for(r"node 3 serves clients.*\n.*:client -- (.*)")[1].split()

            subprocess.run([f"{stage}/client", "--timeout-ms", str(DEADLINE_SECONDS * 1000),
                            *words], stdout=subprocess.DEVNULL, check=True)

    @for_each_stage_with("log")
    def test_a_follower_that_has_lost_its_entries_is_named_with_the_remedy(self, stage):
        # A new leader would repair the follower, so this one must stay.
        lasting = ["--election-timeout-ms", "2000:3000"]
        options = lasting if what_has(stage)["elections"] else []
        with Cluster(stage, *options) as cluster:
            cluster.put("color", "blue")
            follower = 2 if cluster.leader() == 3 else 3
            cluster.wait_for_value(follower, "color", "blue")
            cluster.put("color", "green")
            cluster.wait_for_value(follower, "color", "green")
            cluster.kill(follower)

            cluster.start([*cluster.server, *options, "--id", str(follower)])

            if cluster.has["members"]:  # The guard stops a node that has lost data.
                cluster.wait_for(f"node {follower} has lost data.*its latest data directory")
                return
            cluster.wait_for(rf"node {follower} has lost entries 1 to \d+.*former --data-dir")
            cluster.wait_for(f"node {follower} waits for entry 1: .*the leader's log output")
            if cluster.has["elections"]:
                read = cluster.client(follower, "--timeout-ms", "2500", "get", "color")
                self.assertIn("has not caught up with its leader", read.stderr)

    def test_a_node_that_has_outlived_its_local_cluster_is_named_with_its_directory(self):
        with Cluster("stage8_membership") as cluster:
            start_again_beside_an_old_node_4(cluster)

            directory = "raft-data/stage8_membership/node-4"
            cluster.wait_for(f"node 4 is already a member.*delete .*{directory}$")
            cluster.wait_for(":client -- .* members$")
            cluster.wait_for(f"node 4 is no member here.*an earlier cluster.*{directory}")
            self.assertNotIn("Lose a majority", cluster.log())

    def test_a_cluster_with_a_data_dir_gets_no_advice_to_start_over(self):
        with Cluster("stage8_membership") as cluster:
            start_again_beside_an_old_node_4(cluster, "--data-dir", "data")

            objection = cluster.wait_for("another cluster than node 4.*\n")[0]

            self.assertNotIn("start over", objection)

    @for_each_stage_with("elections")
    def test_a_failover_tells_the_candidacy_the_vote_and_the_win(self, stage):
        with Cluster(stage) as cluster:
            cluster.put("color", "blue")
            cluster.kill(cluster.leader())

            cluster.put("color", "green")

            survivors = " and ".join(map(str, cluster.alive))
            winner, term = cluster.wait_for(
                rf"node (\d) wins the election of term (\d+): .* of nodes {survivors}$").groups()
            cluster.wait_for(rf"node {winner} becomes a candidate in term {term} .*itself: \w")
            cluster.wait_for(rf"node \d votes for node {winner} in term {term}: its vote was")

    def test_a_healthy_cluster_logs_nothing_about_its_guard(self):
        options = ["--data-dir", "data"]
        with Cluster("stage8_membership", *options) as cluster:
            cluster.put("color", "blue")
            leader = cluster.leader()
            command = cluster.kill(leader)
            cluster.put("color", "green")
            restarted = cluster.start(["/bin/sh", "-c", command.replace(" && ", " && exec ")])
            cluster.wait_for_value(leader, "color", "green")
            cluster.alive.append(leader)
            for process in (restarted, cluster.launcher):
                process.stop()

            cluster.start([*cluster.server, *options])
            add_node_4(cluster)

            self.assertNotRegex(cluster.log(), r"guard|another process|origin|ignoring node")

    def test_a_clone_of_a_node_is_reported_and_stops(self):
        with Cluster("stage8_membership", "--data-dir", "data") as cluster:
            cluster.put("color", "blue")
            follower = cluster.leader() % 3 + 1
            cluster.wait_for_value(follower, "color", "blue")
            cluster.pause(follower)
            shutil.copytree(cluster.directory / f"data/node-{follower}",
                            cluster.directory / f"copy/node-{follower}")
            os.kill(cluster.pid(follower), signal.SIGCONT)
            ports = ",".join(f"127.0.0.1:{cluster.ports.base + n}" for n in (4, 104))

            cluster.start([*cluster.server, "--id", str(follower), "--data-dir", "copy",
                           "--listen", ports])

            cluster.wait_for(f"Warning ignoring node {follower}: two machines run as node")
            cluster.wait_for(f"another machine runs as node {follower}.* its own --id and data")

    def test_a_node_that_is_left_alone_does_not_log_each_election(self):
        with Cluster("stage6_election", "--election-timeout-ms", "60:120") as cluster:
            cluster.put("color", "blue")
            cluster.kill(cluster.leader())
            cluster.kill(cluster.leader())
            (node,) = cluster.alive
            term = cluster.status(node)["term"]

            cluster.wait_until(lambda: cluster.status(node)["term"] > term + 10)

            logged = re.findall(r"becomes a candidate in term (\d+)", cluster.log())
            self.assertLessEqual(max(map(int, logged)), term + 3)

    @for_each_stage_with("elections")
    def test_a_peer_that_has_led_since_its_first_death_is_named_at_its_second(self, stage):
        with Cluster(stage, "--id", "1", "--election-timeout-ms", "2000:2100",
                     until="node 2 does not respond") as cluster:
            hasty = cluster.start(
                [*cluster.server, "--id", "2", "--election-timeout-ms", "200:300"])
            cluster.wait_for(r"node \d leads term")
            before = len(cluster.log())

            hasty.end()

            wait_for("a second line", lambda: "node 2 does not respond" in cluster.log()[before:],
                     seconds=50)  # After a minute, any failure is logged again.

    @for_each_stage_with("snapshots")
    def test_a_node_that_starts_from_a_snapshot_says_so(self, stage):
        with Cluster(stage) as cluster:
            cluster.put("color", "blue")
            cluster.wait_for_value(3, "color", "blue")
            cluster.wait_until(lambda: cluster.client(3, "snapshot").returncode == 0)
            # Until the node has deleted its old log, it may still start from that.
            cluster.wait_until(lambda: not any(cluster.directory.glob("*/node-3/00000001.log")))

            cluster.start(["/bin/sh", "-c", cluster.kill(3)])

            cluster.wait_for(r"node 3 starts with a snapshot up to entry [2-9]")

    def test_a_write_that_times_out_is_called_unconfirmed_because_it_may_arrive(self):
        with Cluster("stage2_naive_repl") as cluster:
            for node in (2, 3):
                cluster.pause(node)

            cluster.client(1, "put", "color", "blue")
            cluster.wait_for("write 1 was confirmed by 1 of 3 nodes")
            os.kill(cluster.pid(2), signal.SIGCONT)

            cluster.wait_for_value(2, "color", "blue")
            cluster.wait_for("node 2 does not respond as expected: no response: timed out")

    def test_unconfirmed_writes_cause_at_most_one_warning_a_second(self):
        with Cluster("stage2_naive_repl", "--log-level", "debug") as cluster:
            cluster.kill(2)
            cluster.kill(3)
            start = time.monotonic()

            cluster.client(1, "bench", "--seconds", "1", "--connections", "20")

            cluster.wait_for("write 10 was confirmed by 1 of 3 nodes")
            self.assertLessEqual(cluster.log().count("Warning write"), 1 + time.monotonic() - start)

    def test_a_flaky_link_is_named_once_and_hides_no_real_outage(self):
        with Cluster("stage5_rpc", "--enable-faults") as cluster:
            cluster.set_faults(3, loss=0.3)
            flaky = r"calls to node 3 fail now and then[\s\S]*"
            cluster.wait_for(flaky)

            command = cluster.kill(3)
            cluster.wait_for(flaky + "node 3 does not respond")
            cluster.start(["/bin/sh", "-c", command])

            cluster.wait_for(flaky + "node 3 responds again")
            self.assertEqual(cluster.log().count("node 3 fail now and then"), 1)

    def test_a_follower_that_was_cut_off_logs_that_its_leader_is_back(self):
        options = ["--enable-faults", "--election-timeout-ms", "2000:3000"]
        with Cluster("stage8_membership", *options) as cluster:
            leader = cluster.leader()
            follower = leader % 3 + 1
            cluster.wait_for(f"^{follower} .* node {leader} leads term")
            cluster.set_faults(follower, drop_from=[leader])
            outage = rf"^{follower} .* node {leader} does not respond[\s\S]*"
            cluster.wait_for(outage)

            cluster.set_faults(follower)

            cluster.wait_for(f"{outage}this node follows node {leader} again")

    def test_a_call_that_times_out_names_a_pause_of_the_caller_as_a_possible_cause(self):
        with Cluster("stage5_rpc") as cluster:
            cluster.put("color", "blue")
            cluster.wait_for_value(3, "color", "blue")
            cluster.put("color", "green")
            cluster.wait_for_value(3, "color", "green")  # Node 1 has had a result of node 3.

            cluster.pause(3)

            cluster.wait_for("node 3 does not respond.*timed out.*this process was paused")

    @for_each_stage_with(None)
    def test_the_advice_on_a_port_in_use_names_only_options_of_the_stage(self, stage):
        with Cluster(stage) as cluster:
            cluster.start(cluster.server)

            options = cluster.wait_for(r"the port is in use.*choose other ports \((.*)\)")[1]

            self.assertEqual(
                options, "--base-port, --cluster" if cluster.has["peers"] else "--base-port")

    @for_each_stage_with(None)
    def test_debug_and_trace_show_a_write_whose_value_forges_no_line(self, stage):
        with Cluster(stage, "--log-level", "trace") as cluster:
            cluster.put("color", 'blue"\n1 | Error forged')

            write = re.escape(r'put "color" "blue\"\n1 | Error forged"')
            cluster.wait_for(rf"Debug node \d applies entry \d+: {write}$" if cluster.has["log"]
                             else f"Debug a client sends {write}, and the response is ok$")
            if cluster.has["log"]:
                cluster.wait_for(r"Debug node \d appends entr.* to its log$")
                cluster.wait_for(r"Debug node \d knows that the log is committed up to entry")
            if cluster.has["peers"]:
                cluster.wait_for(r"Trace node \d receives AppendEntries \(.*\) from node \d$")
            self.assertNotRegex(cluster.log(), re.compile(r"^1 \| Error forged", re.MULTILINE))


if __name__ == "__main__":
    unittest.main()
