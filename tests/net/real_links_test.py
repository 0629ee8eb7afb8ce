#!/usr/bin/env python3
"""The experiments of ./practice break have the same effects on real links.

real_links_test.py stage3_log_repl/practice_server.json

learn/practice/link.py simulates slow, silent and Ethernet links on loopback. Here each
node has a network namespace, and the kernel's own TCP crosses a switch. The test has a
namespace too, without a way out, so its addresses mean nothing to any other machine.
"""
import os
import pathlib
import shlex
import signal
import socket
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
sys.path.insert(0, str(ROOT))

from learn.practice import breaking, given_kits, kits, play  # noqa: E402 (The path comes first.)
from learn.practice.cluster import NODES, Cluster, comes_true  # noqa: E402
from learn.practice.course import Course  # noqa: E402
from learn.practice.experiments import EXPERIMENTS, Effect, Experiment  # noqa: E402

COURSE = Course(ROOT)
NAMESPACES = ["unshare", "--map-root-user", "--net", "--mount"]
SWITCH = """
mount -t tmpfs none /run
ip link set lo up
ip link add name switch address 02:00:00:00:00:10 up type bridge
ip address add 10.9.0.10/24 dev switch
"""
# This script fails if the kernel can't create the links that the test needs.
PROBE = """
ip netns add probe
ip link add name probe type veth peer name eth0 netns probe
tc qdisc add dev probe root tbf rate 1mbit burst 4kb latency 50ms
"""


def shell(script: str) -> str:
    return subprocess.run(["sh", "-ec", script], check=True, text=True,
                          stdout=subprocess.PIPE).stdout


def sockets_of(node: int, options: str = "") -> str:
    return shell(f"nsenter --net=/run/netns/node{node} ss -tnH {options}")


class RealLink:
    """A node's machine, and its cable to the switch. It stands in for a Link."""

    def __init__(self, cluster: Cluster, node: int, megabits_per_second: float) -> None:
        self.address = (f"10.9.0.{node}", 7100)
        self._cluster = cluster
        self._node = node
        self._megabits_per_second = megabits_per_second or 1000
        self._power_on()

    def go_silent(self) -> None:
        """The power fails after the ACK of a request, and before the response."""
        os.kill(self._cluster.pid(self._node), signal.SIGSTOP)
        assert comes_true(self._has_acknowledged_a_request)
        shell(f"ip link set port{self._node} nomaster")

    def go_silent_before_the_ack(self, leader: int) -> None:
        """A response that is under way still arrives, but the next request does not."""
        shell(f"tc qdisc replace dev port{self._node} root pfifo limit 0")
        assert comes_true(lambda: "backoff:" in sockets_of(leader, f"-i dst {self.address[0]}"))
        shell(f"ip link set port{self._node} nomaster")

    def come_back(self) -> None:
        """A new namespace knows no connection of the old one."""
        self.close()
        self._power_on()

    def close(self) -> None:
        shell(f"ip link delete port{self._node}; ip netns delete node{self._node}")

    def _power_on(self) -> None:
        # As in a Link, only the way to a node is slow. The switch queues at most 50 ms
        # of packets for it, and drops the rest.
        node = self._node
        shell(f"""
            ip netns add node{node}
            ip link add name port{node} master switch up type veth \\
                peer name eth0 address 02:00:00:00:00:0{node} netns node{node}
            tc qdisc add dev port{node} root \\
                tbf rate {self._megabits_per_second}mbit burst 4kb latency 50ms
            nsenter --net=/run/netns/node{node} sh -ec '
                ip address add {self.address[0]}/24 dev eth0
                ip link set eth0 up'""")

    def _has_acknowledged_a_request(self) -> bool:
        """Whether this node has unread bytes, and no node has unacknowledged ones."""
        def queued(node: int, column: int) -> int:
            return sum(int(row.split()[column]) for row in sockets_of(node).splitlines())

        return queued(self._node, 1) > 0 and not any(queued(node, 2) for node in NODES)


class RealCluster(Cluster):
    """Starts each server in the namespace of its node."""

    def __init__(self, server: pathlib.Path, experiment: Experiment) -> None:
        super().__init__(server, [*experiment.options, "--insecure"], megabits_per_second=0)
        self.server = self.directory / "server"
        self.server.write_text('#!/bin/sh\nexec nsenter --net="/run/netns/node$2" '
                               f'{shlex.quote(str(server))} "$@"\n')
        self.server.chmod(0o700)
        self.server.with_name("client").symlink_to(server.with_name("client"))
        self.real_links = {node: RealLink(self, node, experiment.megabits_per_second)
                           for node in NODES}
        for node, link in self.real_links.items():
            self.callback(link.close)
            self.clients[node] = (link.address[0], 7000)
            self.peers[node] = link.address
        self.links = self.real_links  # type: ignore[assignment]

    def connect(self, node: int, by_ethernet: bool = False) -> socket.socket:
        """The link is Ethernet, so the socket needs no options."""
        return super().connect(node)


class Notes(list[str]):
    def note(self, step: str, result: object) -> None:
        self.append(f"{step}: {result}")

    def suggest_command(self, command: str, remark: str) -> None:
        pass


def experiment_named(name: str) -> Experiment:
    return next(one for one in EXPERIMENTS if one.name == name)


class RealLinksTest(unittest.TestCase):

    def cluster(self, experiment: Experiment, is_broken: bool) -> RealCluster:
        stage = play.stage_of(COURSE, str(experiment.stage))
        built = kits.load_kits((KITS.parent.parent / stage / KITS.name).resolve(), stage)
        files = breaking.changed_files(COURSE, experiment.changes if is_broken else [])
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        server = breaking.build(kits.Workbench(COURSE, work), built, files, experiment.name)
        return RealCluster(server, experiment)

    def expect(self, effect: Effect, name: str, is_broken: bool) -> None:
        experiment = experiment_named(name)
        notes = Notes()
        with self.cluster(experiment, is_broken) as cluster:
            leader = cluster.start_all()
            if is_broken:
                cluster.timeout_seconds = 10
            self.assertEqual(effect, experiment.scenario(cluster, leader, notes), notes)

    def expect_harm_only_with_the_mistake(self, name: str) -> None:
        self.expect(Effect.HEALTHY, name, is_broken=False)
        self.expect(Effect.HARMED, name, is_broken=True)

    def test_ethernet_causes_a_short_write(self) -> None:
        self.expect_harm_only_with_the_mistake("short-write")

    def test_a_client_that_does_not_read_blocks_a_blocking_socket(self) -> None:
        self.expect_harm_only_with_the_mistake("blocking-socket")

    def test_a_heartbeat_overtakes_an_entry_only_on_its_own_connection(self) -> None:
        self.expect_harm_only_with_the_mistake("head-of-line")

    def test_a_power_cut_after_the_ack_leaves_the_leader_waiting(self) -> None:
        self.expect_harm_only_with_the_mistake("no-deadline")

    def test_a_power_cut_before_the_ack_ends_with_a_reset(self) -> None:
        with self.cluster(experiment_named("no-deadline"), is_broken=True) as cluster:
            leader = cluster.start_all()
            link = cluster.real_links[3]

            link.go_silent_before_the_ack(leader)
            cluster.kill(3)
            link.come_back()
            cluster.start(3)

            self.assertEqual("ok", cluster.put(leader, "color", "blue"))


if __name__ == "__main__":
    if "HAS_NAMESPACES" not in os.environ:
        os.environ["PATH"] += ":/usr/sbin"  # for tc
        if subprocess.run([*NAMESPACES, "sh", "-ec", SWITCH + PROBE], check=False).returncode:
            print("SKIPPED: this needs user and network namespaces with veth, bridge and "
                  "tbf, and the package iproute2")
            sys.exit()
        os.execvpe("unshare", [*NAMESPACES, *sys.orig_argv],
                   os.environ | {"HAS_NAMESPACES": "1"})
    KITS = given_kits.take("a kit is linked without a sanitizer's library")
    shell(SWITCH)
    unittest.main()
