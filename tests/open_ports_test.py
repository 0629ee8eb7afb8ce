#!/usr/bin/env python3
"""A real server listens beyond loopback only with mutual TLS, or with --insecure.

The test runs in a network namespace without a way out, which has its own /etc/hosts.
"""
import itertools
import json
import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.append(str(ROOT))
from learn.bzl_tables import stages_with, what_has  # noqa: E402
from tests.support.servers import Process  # noqa: E402

NAMESPACES = ["unshare", "--map-root-user", "--net", "--mount"]
NETWORK = "ip link set lo up; ip address add 10.9.0.1/24 dev lo"
# "debian" is a machine's own name, as Debian's installer enters it.
HOSTS = "127.0.0.1 localhost\n127.0.1.1 debian\n10.9.0.1 kv localhost.example\n"
STAGES = stages_with("peers")
TLS = ["--tls-cert=../node.pem", "--tls-key=../node.key", "--tls-ca=../node.pem"]


class OpenPortsTest(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.numbers = itertools.count()
        subprocess.run(
            ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
             "-nodes", "-subj", "/CN=node", "-addext", "subjectAltName = IP:127.0.0.1",
             "-keyout", "node.key", "-out", "node.pem"],
            cwd=self.home, check=True, capture_output=True)

    def cluster(self, *nodes):
        """Returns the option for a cluster file. Each node is a client host and a peer host."""
        file = self.home / f"cluster-{next(self.numbers)}"
        file.write_text(json.dumps({"cluster_id": "open", "nodes": [
            {"id": n, "client": f"{client}:{7000 + n}", "peer": f"{peer}:{7100 + n}"}
            for n, (client, peer) in enumerate(nodes, 1)]}))
        return f"--cluster={file}"

    def run_server(self, stage, *options):
        """Runs a server until it serves or exits. Returns its error, or "" if it has served."""
        directory = self.home / str(next(self.numbers))
        directory.mkdir()
        with Process([pathlib.Path(stage, "server").absolute(), "--trace=trace", *options],
                     log=directory.with_suffix(".log"), cwd=directory,
                     env={"TMPDIR": str(directory)}) as server:
            if server.prints_before_exit("Try, in another terminal"):
                server.stop(signal.SIGINT)
                return ""
        lines = server.output().splitlines()
        self.assertEqual((1, []), (server.returncode, list(directory.iterdir())), lines)
        return lines[-1]

    def expect_refusal(self, stage, address, *options):
        with self.subTest(stage=stage, options=options):
            error = self.run_server(stage, *options)
            self.assertIn(f"will not listen on {address}", error)
            self.assertRegex(error, "mutual TLS.*--insecure")
            self.assertIn("--tls-cert" if what_has(stage)["tls"] else "stage 8", error)

    def test_each_stage_needs_insecure_as_a_node_and_as_a_local_cluster(self):
        for stage, node in itertools.product(STAGES, (["--id=1"], [])):
            options = ["--nodes=1", "--listen=0.0.0.0", *node]
            self.expect_refusal(stage, "0.0.0.0:7001", *options)
            self.assertEqual("", self.run_server(stage, *options, "--insecure"))

    def test_each_way_to_name_an_open_address_is_refused(self):
        for node, (address, option) in itertools.product((["--id=1"], [], ["--console"]), [
                ("[::]:7001", "--listen=[::]"),
                ("0.0.0.0:7001", "--listen=0"),
                ("10.9.0.1:7001", "--listen=kv,127.0.0.1"),
                ("10.9.0.1:7101", "--listen=127.0.0.1,10.9.0.1"),
                ("[::ffff:10.9.0.1]:7001", "--listen=[::ffff:10.9.0.1]"),
                ("0.0.0.0:7001", self.cluster(("0.0.0.0", "127.0.0.1"))),
                ("10.9.0.1:7101", self.cluster(("127.0.0.1", "kv"))),
                ("10.9.0.1:7001", self.cluster(("localhost.example", "localhost"))),
                ("0.0.0.0:7001", self.cluster(("debian", "debian"), ("kv", "kv")))]):
            self.expect_refusal(STAGES[-1], address, option, *node)
        for option in "--client-address=kv:1", "--peer-address=kv:1":
            self.expect_refusal(STAGES[-1], "10.9.0.1:1", "--id=6", "--join", option)

    def test_loopback_needs_no_option(self):
        for options in (["--listen=127.0.0.2,localhost"],
                        [self.cluster(("debian", "debian"))],
                        [self.cluster(("kv", "kv")), "--listen=127.0.0.1"]):
            self.assertEqual("", self.run_server(STAGES[-1], "--id=1", *options))

    def test_only_mutual_tls_replaces_insecure(self):
        node = ["--id=1", "--nodes=1", "--listen=0.0.0.0", *TLS]
        for options in [], ["--tls-optional"], ["--tls-optional", "--tls-client-auth"]:
            self.expect_refusal(STAGES[-1], "0.0.0.0:7001", *node, *options)
            self.assertEqual("", self.run_server(STAGES[-1], *node, *options, "--insecure"))
        for option in "--tls-client-auth", "--tls-client-names=a", "--tls-viewer-names=a":
            self.assertEqual("", self.run_server(STAGES[-1], *node, option))

    def test_a_config_file_says_insecure_only_by_the_bare_word(self):
        for line, error in ("insecure", "^$"), ("insecure = false", "insecure takes no value"):
            (self.home / "options").write_text(f"id = 1\nlisten = kv\n{line}\n")
            self.assertRegex(self.run_server(STAGES[-1], "--config=../options"), error)


if __name__ == "__main__":
    os.environ["PATH"] += ":/usr/sbin"  # for ip
    if "HAS_NAMESPACES" not in os.environ:
        if subprocess.run([*NAMESPACES, "sh", "-ec", f"{NETWORK}; openssl version"],
                          check=False).returncode:
            print("SKIPPED: this needs user and network namespaces, and the packages iproute2 "
                  "and openssl")
            sys.exit()
        os.execvpe("unshare", [*NAMESPACES, *sys.orig_argv], os.environ | {"HAS_NAMESPACES": "1"})
    with tempfile.NamedTemporaryFile("w") as hosts:
        print(HOSTS, file=hosts, flush=True)
        subprocess.run(["sh", "-ec", f'{NETWORK}; mount --bind "$0" /etc/hosts', hosts.name],
                       check=True)
        unittest.main()
