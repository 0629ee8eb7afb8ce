#!/usr/bin/env python3
"""Servers of the previous release and of this tree work together, as in a rolling upgrade.

The release comes from git's history, and is built by a Bazel of its own. Each test runs with
the old build in the majority, and then with the new one. Those without the guard also run for
stage 7.

`bazel test //tests:mixed_cluster_test` takes some minutes, most of them for the compiler. The
release needs Debian's libexpected-dev, which `./check --all builds` installs.
"""
import contextlib
import http.client
import pathlib
import shutil
import sys
import tempfile
import unittest

from course_by_git import TREE, CourseByGitTest, run

sys.path.insert(0, str(TREE))
from learn import processes  # noqa: E402 (The path comes first.)
from learn.practice.released import LAST_RELEASE  # noqa: E402
from tests.support.servers import (  # noqa: E402
    DEADLINE_SECONDS, Server, wait_for, write_cluster_file)

STAGES = {7: "stage7_compaction", 8: "stage8_membership"}
NODES = (1, 2, 3)


class MixedCluster(contextlib.ExitStack):
    """Nodes 1 and 2 run one program, and node 3 runs the other. All end with the `with` block."""

    def __init__(self, stage, majority_program, minority_program):
        super().__init__()
        self.directory = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.programs = {1: majority_program, 2: majority_program, 3: minority_program}
        self.servers = {node: Server(stage, node, self.directory) for node in NODES}
        for server in self.servers.values():
            self.callback(server.close)
        self.file = self.directory / "cluster.json"
        self.write_cluster_file("mixed")

    def write_cluster_file(self, cluster_id):
        write_cluster_file(self.file, cluster_id, self.servers.values())

    def start(self, nodes=NODES, options=()):
        for node in nodes:
            self.servers[node].start([str(self.programs[node]), f"--cluster={self.file}",
                                      "--election-timeout-ms=600:1200", *options])

    def kill(self, nodes=NODES):
        for node in nodes:
            self.servers[node].kill()

    def swap_programs(self):
        majority_program, minority_program = self.programs[1], self.programs[3]
        self.programs = {1: minority_program, 2: minority_program, 3: majority_program}

    def delete_data(self, nodes=NODES):
        for node in nodes:
            shutil.rmtree(self.servers[node].data)

    def wait_for(self, what, condition):
        wait_for(lambda: what + "".join(
            f"\n--- node {node}, {self.programs[node]}:\n{server.output()}"
            for node, server in self.servers.items()), condition)

    def leader(self):
        """The status of a node that leads; empty if none does."""
        statuses = (server.status() for server in self.servers.values())
        return next((status for status in statuses if status.get("role") == "leader"), {})

    def put(self, key):
        """Puts the key, with its name in capitals as the value, and waits until all store it."""
        def is_written():
            leader = self.leader()
            return leader and self.servers[leader["id"]].ask(
                "put", key, value=key.upper()).get("ok")

        def is_replicated():
            leader = self.leader()
            return leader and [peer["match_index"] for peer in leader["peers"]] == [
                leader["last_log_index"]] * (len(NODES) - 1)

        self.wait_for(f"the put of {key}", is_written)
        self.wait_for(f"all nodes to store {key}", is_replicated)

    def start_with_data(self):
        """With the second put, each node also stores what its guard has learned from the first:
        the log's origin, and how much of the log each member has."""
        self.start()
        self.put("a")
        self.put("b")

    def expect_values(self, *keys):
        """Reads are linearizable, so a follower must also ask the leader."""
        self.wait_for(f"all nodes to have {keys}", lambda: all(
            server.ask("get", key).get("value") == key.upper()
            for server in self.servers.values() for key in keys))

    def expect_stop(self, node, reason):
        server = self.servers[node]
        self.wait_for(f'node {node} to stop with "{reason}"',
                      lambda: server.has_ended() and reason in server.output())

    def origins(self):
        return [server.status()["log_origin"] for server in self.servers.values()]

    def take_snapshot(self, node):
        self.wait_for(f"a snapshot of node {node}",
                      lambda: self.servers[node].http("POST", "/v1/snapshot").get("ok"))

    def save_backup(self, node):
        """Downloads a new snapshot of the node, and returns the file's path."""
        self.take_snapshot(node)
        connection = http.client.HTTPConnection(self.servers[node].member["client"],
                                                timeout=DEADLINE_SECONDS)
        backup = self.directory / "backup"
        with contextlib.closing(connection):
            connection.request("GET", "/v1/snapshot")
            backup.write_bytes(connection.getresponse().read())
        return backup


class MixedClusterTest(CourseByGitTest):
    @classmethod
    def setUpClass(cls):
        if not pathlib.Path("/usr/include/tl/expected.hpp").exists():
            raise unittest.SkipTest("the release needs libexpected-dev, which is not installed")
        super().setUpClass()
        cls.workspace = cls.scratch / "release"
        cls.workspace.mkdir()
        archive = cls.scratch / "release.tar"
        # A shallow clone fails here, because it lacks the release: run git fetch --unshallow.
        run("git", "-c", "safe.directory=*", "archive", f"--output={archive}", LAST_RELEASE,
            cwd=TREE)
        run("tar", "--extract", f"--file={archive}", cwd=cls.workspace)
        # The release's build uses this machine's Bazel options, such as its cache.
        (cls.workspace / "user.bazelrc").write_text(f"try-import {TREE}/user.bazelrc\n")
        cls.bazel("build", *(f"//{name}:node_server" for name in STAGES.values()))

    def for_each_cluster(self, check, stages=STAGES):
        for stage in stages:
            old = self.workspace / "bazel-bin" / STAGES[stage] / "node_server"
            new = pathlib.Path(STAGES[stage], "node_server").absolute()
            for majority, programs in {"old": (old, new), "new": (new, old)}.items():
                with self.subTest(stage=stage, majority=majority), \
                        MixedCluster(stage, *programs) as cluster:
                    check(cluster)

    def test_old_and_new_servers_form_one_cluster(self):
        def check(cluster):
            cluster.start_with_data()

            cluster.expect_values("a", "b")

        self.for_each_cluster(check)

    def test_old_and_new_servers_agree_on_the_origin(self):
        def check(cluster):
            cluster.start_with_data()
            origins = cluster.origins()
            self.assertNotEqual("", origins[0])
            self.assertEqual([origins[0]] * len(NODES), origins)
            for node in NODES:
                cluster.take_snapshot(node)
            cluster.put("c")
            cluster.kill()

            cluster.swap_programs()
            for node in NODES:  # Alone, a node can't learn the origin from a leader.
                cluster.start([node])
                cluster.wait_for(f"node {node} to have its stored origin", lambda: (
                    cluster.servers[node].status().get("log_origin") == origins[node - 1]))
                cluster.kill([node])
            cluster.start()
            cluster.put("d")

            self.assertEqual(origins, cluster.origins())

        self.for_each_cluster(check, stages=[8])

    def test_each_build_reads_the_snapshot_and_log_of_the_other(self):
        def check(cluster):
            cluster.start_with_data()
            for node in NODES:
                cluster.take_snapshot(node)
            cluster.put("c")
            cluster.kill()

            cluster.swap_programs()
            cluster.start()
            cluster.put("d")

            cluster.expect_values("a", "b", "c", "d")

        self.for_each_cluster(check)

    def test_cluster_that_the_release_has_restored_is_upgraded_node_by_node(self):
        old = self.workspace / "bazel-bin" / STAGES[8] / "node_server"
        with MixedCluster(8, old, old) as cluster:
            cluster.start_with_data()
            backup = cluster.save_backup(3)
            cluster.kill()
            cluster.delete_data()
            cluster.write_cluster_file("restored")
            cluster.start(options=[f"--restore={backup}"])
            cluster.put("c")

            for node in NODES:
                cluster.kill([node])
                cluster.programs[node] = pathlib.Path(STAGES[8], "node_server").absolute()
                cluster.start([node])
                cluster.put(f"k{node}")

            cluster.expect_values("a", "b", "c", "k1", "k2", "k3")

    def test_node_with_the_data_of_another_cluster_is_stopped(self):
        def check(cluster):
            cluster.start_with_data()
            cluster.kill()
            foreign_data = cluster.servers[3].data.rename(cluster.directory / "foreign")
            cluster.delete_data([1, 2])
            cluster.start_with_data()  # a new cluster, with the same name and addresses

            cluster.kill([3])
            cluster.delete_data([3])
            foreign_data.rename(cluster.servers[3].data)
            cluster.start([3])

            cluster.expect_stop(3, "has the data of another cluster")

        self.for_each_cluster(check, stages=[8])

    def test_node_that_has_lost_its_disk_is_stopped(self):
        def check(cluster):
            cluster.start_with_data()

            cluster.kill([3])
            cluster.delete_data([3])
            cluster.start([3])

            cluster.expect_stop(3, "has lost data")

        self.for_each_cluster(check, stages=[8])


if __name__ == "__main__":
    processes.exit_on_signals()
    unittest.main()
