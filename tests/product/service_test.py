#!/usr/bin/env python3
"""Tests the server as a systemd service, and the alerts and the dashboard in packaging/.

No real systemd runs. The server recognizes it by $SYSTEMD_EXEC_PID and $JOURNAL_STREAM, which
this test sets as systemd does.
"""
import contextlib
import http.client
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import unittest
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2]))
from learn.ports import reserve_port  # noqa: E402 (The path comes first.)
from tests.support.servers import Process, wait_for  # noqa: E402

SERVER = pathlib.Path("stage8_membership/server").absolute()
CLIENT = pathlib.Path("stage8_membership/client").absolute()
PACKAGING = pathlib.Path("packaging").absolute()
PAGE = pathlib.Path("docs/operating.md").absolute()
SYSTEMD = ["sh", "-c", 'SYSTEMD_EXEC_PID=$$ exec "$@"', "sh"]
STATUS_NO_RESTART = 78  # the exit status for a problem that only an operator can fix
START_S = 20


class ServiceTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)
        self.journal = self.directory / "journal"
        self.address = self.reserve_address()
        self.name_cluster("first")
        self.configure()

    def reserve_address(self):
        return "%s:%d" % self.enterContext(reserve_port()).getsockname()

    def name_cluster(self, name):
        (self.directory / "cluster.json").write_text(json.dumps({
            "cluster_id": name,
            "nodes": [{"id": 1, "client": self.address, "peer": self.reserve_address()}]}))

    def configure(self, data="data", *lines):
        (self.directory / "server.conf").write_text("\n".join([
            "id = 1", f"cluster = {self.directory / 'cluster.json'}",
            f"data-dir = {self.directory / data}", *lines]) + "\n")

    def start(self, launcher=SYSTEMD, **environment):
        """Starts the server, with self.journal as its stderr. launcher=[] is without systemd."""
        self.journal.write_text("")
        file = self.journal.stat()
        return self.enterContext(Process(
            [*launcher, SERVER, "--config", self.directory / "server.conf"], self.journal,
            env={**os.environ, **environment, "JOURNAL_STREAM": f"{file.st_dev}:{file.st_ino}"},
            stdout=subprocess.DEVNULL))

    def wait_until_ready(self, server):
        def is_ready():
            self.assertIsNone(server.poll(), self.journal.read_text())
            with contextlib.suppress(OSError):
                return self.get("/readyz")

        wait_for("a ready server", is_ready, START_S)

    def get(self, path):
        with urllib.request.urlopen(f"http://{self.address}{path}") as answer:
            return answer.read().decode()

    def client(self, *command):
        return subprocess.run(
            [CLIENT, "--server", self.address, *command], check=True, text=True,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE).stdout

    def stop(self, server):
        self.assertEqual(0, server.stop())

    def test_the_version_is_the_stage_for_scripts_and_more_for_people(self):
        def git(*arguments):
            return subprocess.run(
                ["git", "-c", "user.name=test", "-c", "user.email=test@localhost",
                 *arguments], cwd=self.directory, check=True, text=True,
                stdout=subprocess.PIPE).stdout.strip()

        git("init", "--quiet")
        git("commit", "--quiet", "--allow-empty", "--message=A commit")
        commit = git("rev-parse", "HEAD")
        for program in SERVER, CLIENT:
            # `bazel run` sets BUILD_WORKSPACE_DIRECTORY.
            done = subprocess.run(
                [program, "--version"], check=True, text=True,
                env={**os.environ, "BUILD_WORKSPACE_DIRECTORY": self.directory},
                capture_output=True)
            self.assertEqual("stage8_membership\n", done.stdout)
            self.assertRegex(done.stderr,
                             rf"^version \d+\.\d+\.\d+, commit {commit}\n$")

    def test_wrong_options_have_a_status_that_the_unit_knows(self):
        self.configure("data", "heartbeat-ms = often")
        self.assertEqual(STATUS_NO_RESTART, self.start().wait())
        self.assertIn("error: --heartbeat-ms must be", self.journal.read_text())
        # Outside systemd the status is 1, as in all releases.
        self.assertEqual(1, self.start(launcher=[]).wait())
        unit = (PACKAGING / "raft-kv.service").read_text()
        self.assertIn(f"\nRestartPreventExitStatus={STATUS_NO_RESTART}\n", unit)
        # After any other failure, systemd restarts the service without a limit.
        self.assertIn("\nStartLimitIntervalSec=0\n", unit)

    def test_a_lack_of_threads_is_named(self):
        # With this stack size, no thread can be created.
        server = self.start(["sh", "-c", 'ulimit -s 1000000000000; exec "$@"', "sh"])
        server.wait()
        if "ThreadSanitizer: memory layout is incompatible" in self.journal.read_text():
            print("SKIPPED: a sanitizer can't start with so large a stack")
            return
        self.assertEqual(1, server.returncode)
        self.assertIn("error: this process cannot start a thread",
                      self.journal.read_text())

    def expect_failed_start(self, status, message):
        """Checks that a start fails with `status` under systemd, and with 1 outside it."""
        self.assertEqual(status, self.start().wait(), self.journal.read_text())
        self.assertIn(message, self.journal.read_text())
        self.assertEqual(1, self.start(launcher=[]).wait())

    def test_systemd_restarts_only_after_transient_failures(self):
        cluster = self.directory / "cluster.json"
        cluster.rename(self.directory / "late")
        self.expect_failed_start(1, "cannot read the cluster file")
        (self.directory / "late").rename(cluster)
        self.configure("data", f"restore = {self.directory / 'absent'}")
        self.expect_failed_start(STATUS_NO_RESTART, "cannot restore: cannot read")
        self.configure()
        server = self.start()
        self.wait_until_ready(server)
        self.expect_failed_start(1, f"cannot listen on {self.address}")
        self.stop(server)

        self.name_cluster("second")
        self.expect_failed_start(STATUS_NO_RESTART, "belongs to node 1 of cluster first")
        self.name_cluster("first")
        [log] = self.directory.glob("data/node-1/*.log")
        log.write_bytes(b"damaged" + log.read_bytes()[7:])
        self.expect_failed_start(STATUS_NO_RESTART, str(log))

    def test_systemd_learns_that_the_service_has_started_and_who_leads(self):
        self.assertIn("\nType=notify\n",
                      (PACKAGING / "raft-kv.service").read_text())
        # A name that begins with @ is an abstract socket, without a file.
        name = self.directory.name
        for variable, address in [(f"@{name}", f"\0{name}"),
                                  (str(self.directory / "notify"),) * 2]:
            with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
                systemd.bind(address)
                systemd.settimeout(START_S)
                server = self.start(NOTIFY_SOCKET=variable)
                notifications = {systemd.recv(100).decode() for _ in range(2)}
                [term] = re.findall(r"^raft_term.* (\d+)$", self.get("/metrics"),
                                    re.MULTILINE)
                self.assertEqual({"READY=1", f"STATUS=leads term {term}"}, notifications)
                self.stop(server)

    def test_a_disk_that_the_unit_keeps_read_only_leads_to_the_unit(self):
        disk = self.directory / "disk"
        disk.mkdir()
        # Mount the disk read-only, as systemd's ProtectSystem does.
        launcher = ["unshare", "--map-root-user", "--mount", "sh", "-c",
                    'mount --bind "$0" "$0" && mount -o remount,bind,ro "$0" && '
                    'SYSTEMD_EXEC_PID=$$ exec "$@"', disk]
        if subprocess.run([*launcher, "true"], check=False).returncode != 0:
            self.skipTest("needs namespaces")
        for data in "disk", "disk/new":
            self.configure(data)
            self.assertEqual(STATUS_NO_RESTART, self.start(launcher).wait())
            self.assertIn("Read-only file system; nothing was changed. If the disk "
                          "has failed", self.journal.read_text())

    def test_a_server_without_room_for_one_more_client_says_so(self):
        server = self.start(["sh", "-c", 'ulimit -n 200; exec "$@"', "sh"])
        self.wait_until_ready(server)
        prometheus = http.client.HTTPConnection(self.address)
        prometheus.connect()
        host, port = self.address.split(":")
        with contextlib.ExitStack() as clients:
            for _ in range(60):
                clients.enter_context(socket.create_connection((host, int(port))))
            # Prometheus connected first, and asks after the limit is reached.
            prometheus.request("GET", "/metrics")
            metrics = prometheus.getresponse().read().decode()
        self.assertRegex(metrics, r"raft_refused_connections_total{.*} [1-9]")
        self.assertIn("refused a connection from 127.0.0.1: 50 are open",
                      self.journal.read_text())

    def test_a_hangup_stops_a_program_but_no_service(self):
        program = self.start(launcher=[])
        self.wait_until_ready(program)
        program.send_signal(signal.SIGHUP)
        self.assertEqual(0, program.wait())

        service = self.start()
        self.wait_until_ready(service)
        service.send_signal(signal.SIGHUP)
        self.client("put", "k", "v")
        self.stop(service)

    def test_the_journal_gets_priorities_and_no_time(self):
        server = self.start()
        self.wait_until_ready(server)
        self.stop(server)
        lines = self.journal.read_text().splitlines()
        self.assertRegex(lines[0], r"^<6>node 1 starts, version \d+\.\d+\.\d+")
        self.assertIn(f"<6>serving clients at {self.address}", lines)
        self.assertEqual([], [line for line in lines
                              if not re.match(r"<[3-6]>\D", line)])

    def test_a_client_with_the_file_of_another_cluster_changes_nothing(self):
        server = self.start()
        self.wait_until_ready(server)
        file = self.directory / "cluster.json"
        self.name_cluster("shop")  # an outdated file: another cluster has this address now
        for words, status in ("put k v", 3), ("status", 3), ("status --table", 0):
            done = subprocess.run([CLIENT, "--cluster", file, "--timeout-ms=1000", *words.split()],
                                  check=False, text=True, capture_output=True)
            self.assertEqual(status, done.returncode)
            self.assertIn("belongs to the other cluster first", done.stderr + done.stdout)
        self.name_cluster("first")
        subprocess.run([CLIENT, "--cluster", file, "put", "k", "v"], check=True)
        self.stop(server)

    def test_restore_may_stay_in_the_configuration(self):
        server = self.start()
        self.wait_until_ready(server)
        self.client("put", "k", "old")
        backup = self.directory / "backup"
        self.client("snapshot", "--output", backup)
        self.stop(server)

        self.name_cluster("second")
        self.configure("restored", f"restore = {backup}")
        server = self.start()
        self.wait_until_ready(server)
        self.assertEqual("old\n", self.client("get", "k"))
        self.client("put", "k", "new")
        self.stop(server)

        # Nobody needs the backup any more.
        backup.unlink()
        server = self.start()
        self.wait_until_ready(server)
        self.assertEqual("new\n", self.client("get", "k"))
        self.assertIn("<6>restoring nothing: ", self.journal.read_text())
        self.stop(server)

    def test_a_data_disk_that_is_not_mounted_is_noticed(self):
        unit = (PACKAGING / "raft-kv.service").read_text()
        self.assertIn("\nStateDirectory=raft-kv raft-kv-seen\n", unit)
        system = self.directory / "seen"
        system.mkdir()
        state = {"STATE_DIRECTORY": f"{self.directory / 'data'}:{system}"}
        server = self.start(**state)
        self.wait_until_ready(server)
        self.client("put", "k", "v")
        self.stop(server)
        # Keep an old copy of the data, as an operator does who moves it to a larger disk.
        shutil.copytree(self.directory / "data", self.directory / "old")
        server = self.start(**state)
        self.wait_until_ready(server)
        [seen] = (file for file in system.iterdir() if file.suffix != ".part")
        before = int(seen.read_text())
        self.client("put", "k", "v")
        wait_for("a later mark", lambda: int(seen.read_text() or 0) > before, START_S)
        self.stop(server)

        for data, found in ("empty", "none"), ("old", "an older copy"):
            self.configure(data)
            self.assertEqual(STATUS_NO_RESTART, self.start(**state).wait())
            self.assertRegex(self.journal.read_text(),
                             f"had data .* has {found}.* Is its disk mounted?")

    def test_the_marker_from_the_manual_keeps_a_server_off_the_old_disk(self):
        server = self.start()
        self.wait_until_ready(server)
        self.stop(server)
        command, = re.findall(r"sudo (sh -c .*/moved.*)", PAGE.read_text())

        subprocess.run(command.replace("/var/lib/raft-kv", "data"), shell=True,
                       cwd=self.directory, check=True)

        self.expect_failed_start(STATUS_NO_RESTART, "was moved to another disk")

    def test_a_service_refuses_the_disk_of_another_node(self):
        server = self.start()
        self.wait_until_ready(server)
        self.stop(server)
        for name, old, new in ("cluster.json", '"id": 1', '"id": 2'), \
                              ("server.conf", "id = 1", "id = 2"):
            file = self.directory / name
            file.write_text(file.read_text().replace(old, new))

        self.assertEqual(STATUS_NO_RESTART, self.start().wait(START_S))
        self.assertIn("runs as node 2, and its disk has the data of node 1",
                      self.journal.read_text())

    def test_a_mounted_backup_survives_a_full_disk(self):
        (self.directory / "disk").mkdir()
        (self.directory / "backup").touch()
        # A mounted file can't be replaced by a rename, only overwritten.
        launcher = ["unshare", "--map-root-user", "--mount", "sh", "-c",
                    "mount -t tmpfs -o size=64k none disk && echo old >disk/backup && "
                    'mount --bind disk/backup backup && { "$@"; cat backup; }', "sh"]
        if subprocess.run([*launcher, "true"], cwd=self.directory,
                          check=False).returncode != 0:
            self.skipTest("needs namespaces")
        self.wait_until_ready(self.start())
        self.client("put", "k", "v" * 100_000)

        done = subprocess.run(
            [*launcher, CLIENT, "--server", self.address, "snapshot", "--output", "backup"],
            cwd=self.directory, check=True, capture_output=True)

        self.assertIn(b"backup: No space left on device", done.stderr)
        self.assertEqual(b"old\n", done.stdout)

    def test_a_server_that_was_copied_alone_names_the_missing_launcher(self):
        (self.directory / "bin").mkdir()
        done = subprocess.run(
            [shutil.copy(SERVER, self.directory / "bin"), "--cluster", "cluster.json",
             "--data-dir", "data"],
            cwd=self.directory, check=False, text=True, capture_output=True, timeout=START_S)
        self.assertEqual(1, done.returncode)
        self.assertRegex(done.stderr, "a local cluster needs .*/launcher, which is missing")

    def test_the_nightly_backup_replaces_only_what_is_older(self):
        server = self.start()
        self.wait_until_ready(server)
        # The line for cron, as the manual has it.
        [command] = re.findall(r"^    0 3 \* \* \* (.*)", PAGE.read_text(), re.MULTILINE)
        backups, programs = self.directory / "backups", self.directory / "programs"
        backups.mkdir()
        programs.mkdir()
        (programs / "raft-client").symlink_to(CLIENT)
        command = command.replace("30", "2").replace("/var/backups", str(backups))

        def run_cron_job():
            return subprocess.run(
                command, shell=True, check=False, text=True, capture_output=True,
                env={"PATH": str(programs), "RAFT_CLUSTER":
                     str(self.directory / "cluster.json")})

        for _ in range(3):
            done = run_cron_job()
            self.assertEqual((0, "", ""), (done.returncode, done.stdout, done.stderr))
        self.assertRegex(self.get("/metrics"), r"raft_backups_total\{.*\} 3\n")
        kept = sorted(backups.iterdir())
        self.assertEqual(2, len(kept))

        self.stop(server)
        self.assertIn("error: ", run_cron_job().stderr)
        self.assertEqual(kept, sorted(backups.iterdir()))

    def test_alerts_and_dashboard_use_only_existing_metrics(self):
        server = self.start()
        self.wait_until_ready(server)
        self.client("put", "k", "v")
        existing = set(re.findall(r"^(raft_\w+)", self.get("/metrics"), re.MULTILINE))
        existing.add("raft_certificate_expiry_timestamp_seconds")  # with TLS
        existing.add("raft_program_healthy")  # with --state-machine
        self.stop(server)
        dashboard = json.loads((PACKAGING / "dashboard.json").read_text())
        expressions = [target["expr"] for panel in dashboard["panels"]
                       for target in panel["targets"]]
        alerts = (PACKAGING / "alerts.yml").read_text()
        existing.update(re.findall(r"- record: (\w+)", alerts))
        for text in ("\n".join(expressions), alerts):
            names = set(re.findall(r"\braft_\w+", text))
            self.assertGreater(len(names), 5)
            self.assertEqual(set(), names - existing)
        # Without "instant", a panel would show each leader of the last hour.
        for panel in dashboard["panels"]:
            if panel["type"] == "stat":
                self.assertTrue(all(target["instant"] for target in panel["targets"]))

    @unittest.skipUnless(shutil.which("promtool"), "prometheus is missing")
    def test_the_dashboard_keeps_two_clusters_of_one_job_apart(self):
        panels = json.loads((PACKAGING / "dashboard.json").read_text())["panels"]
        queries = [target["expr"].replace("$job", "raft-kv").replace("$cluster", ".*")
                   for panel in panels for target in panel["targets"]]
        names = set(re.findall(r"(\w+)\{", " ".join(queries)))
        # Each cluster has two nodes. Their label need not be `cluster`.
        series = [{"series": f'{name}{{job="raft-kv", env="{env}", node="{node}"{bucket}}}',
                   "values": "1x5" if name == "raft_is_leader" else f"0+{step}x5"}
                  for name in names for env, step in (("busy", 9000), ("idle", 1))
                  for node in (1, 2) for bucket in (
                      (', le="1"', ', le="+Inf"') if name.endswith("_bucket") else ("",))]
        both = [{"labels": f'{{env="{env}"}}', "value": 1} for env in ("busy", "idle")]
        cases = [(f"group by (env) ({query})", both) for query in queries]
        [lag] = [query for query in queries if "raft_last_applied" in query]
        cases.append((f"{lag} > 0", []))
        file = self.directory / "tests.json"
        file.write_text(json.dumps({"tests": [{
            "interval": "30s", "input_series": series,
            "promql_expr_test": [{"expr": query, "eval_time": "2m", "exp_samples": samples}
                                 for query, samples in cases]}]}))

        subprocess.run(["promtool", "test", "rules", file], check=True)

    @unittest.skipUnless(shutil.which("promtool"), "prometheus is missing")
    def test_each_alert_fires_for_its_cause(self):
        # The metrics of a healthy node that takes 15,000 writes a second. In promtool's notation,
        # "A+B" starts at A, and grows by B with each sample. Prometheus scrapes the third node
        # two seconds after the others. Each case is a list of nodes, and the alerts that must
        # fire.
        healthy = {"up": "1", "raft_has_leader": "1", "raft_is_leader": "0",
                "raft_members": "3", "raft_joint": "0", "raft_term": "7",
                "raft_commit_index": "0+450000", "raft_last_applied": "0+450000",
                "raft_data_bytes": "7", "raft_data_bytes_max": "10",
                "raft_refused_connections_total": "5",
                "raft_snapshot_failures_total": "1", "raft_disk_free_bytes": "3e9",
                "raft_backups_total": "7", "raft_unheard_member": "0",
                "raft_other_cluster_calls_total": "3",
                "raft_certificate_expiry_timestamp_seconds": "2e6",
                'raft_http_requests_total{status="200"}': "0+1000",
                'raft_http_requests_total{status="503"}': "0+9",
                'raft_build_info{version="1"}': "1"}
        nodes = [{**healthy, "raft_is_leader": "1"}, healthy,
                 {**healthy, "raft_commit_index": "30000+450000",
                  "raft_last_applied": "30000+450000"}]
        leader, follower, _ = nodes
        dead = {"up": "0"}
        leaderless = {**healthy, "raft_has_leader": "0"}
        cases = [
            (nodes, ""),
            ([leader, follower, dead], "NoSpareNode NodeDown"),
            # It may be that only Prometheus can't reach the leader.
            ([dead, follower, follower], "NoSpareNode NodeDown"),
            ([leader, follower, leaderless], "NoSpareNode NodeCutOff"),
            ([leaderless, dead, dead], "NoLeader NoSpareNode NodeDown"),
            # All nodes also seem dead if they require TLS, and Prometheus does not use it.
            ([dead] * 3, "NodeDown NothingKnown")]
        for changes, alert in [
                ({"raft_last_applied": "-2000000+450000"}, "NodeBehind"),
                ({"raft_data_bytes": "9"}, "DataAlmostFull"),
                ({"raft_refused_connections_total": "0+1"}, "NoRoomForClients"),
                ({"raft_term": "0+1"}, "ManyElections"),
                ({'raft_http_requests_total{status="503"}': "0+100"}, "RequestsFail"),
                ({"raft_disk_free_bytes": "1e9"}, "DiskNearlyFull"),
                ({"raft_snapshot_failures_total": "0+1"}, "SnapshotFails"),
                ({"raft_program_healthy": "0"}, "ProgramUnhealthy"),
                ({"raft_joint": "1"}, "ChangeStuck"),
                ({"raft_unheard_member": "3"}, "KeysMayBeMissing"),
                ({"raft_other_cluster_calls_total": "0+60"}, "TwoClusters"),
                ({'raft_build_info{version="1"}': "_",
                  'raft_build_info{version="2"}': "1"}, "VersionsDiffer"),
                ({"raft_certificate_expiry_timestamp_seconds": "1e6"},
                 "CertificateExpires")]:
            cases.append(([leader, follower, {**healthy, **changes}], alert))
        # An operator has run set-members with a file that lists only one node.
        cases.append(([{**node, "raft_members": "1"} for node in (leader, leaderless, leaderless)],
                      "MembersMissing NodeCutOff"))
        # A second cluster, with a label or a job of its own, must not hide an alert.
        for labels in 'job="raft-kv", env="new"', 'job="new"':
            other = [{**node, "labels": labels} for node in nodes]
            cases += [
                (nodes + other, ""),
                ([leaderless] * 3 + other, "NoLeader NoSpareNode"),
                (nodes + [*other[:2], {**dead, "labels": labels}],
                 "NoSpareNode NodeDown"),
                ([dead] * 3 + other, "NodeDown NothingKnown")]
        # Large packets are lost, and heartbeats arrive.
        cases.append(([{**node, "raft_commit_index": "7", "raft_last_applied": "7",
                        "raft_last_log_index": "8"} for node in nodes],
                      "NothingCommits"))
        # Machines of the old cluster are back, beside a restored cluster.
        cases.append(([leader, follower, leader], "TwoClusters"))
        # The last backup was saved more than two days ago, and just now.
        for backups, alert in ("7", "BackupTooOld"), ("0+0.001", ""):
            cases.append(([{"up": "1", "raft_is_leader": "1", "hours": 50,
                            "raft_backups_total": backups}], alert))

        def samples(node, number, minutes):
            labels = node.get("labels", 'job="raft-kv"')
            for name, value in node.items():
                if name in ("labels", "hours"):
                    continue
                name, _, more = name.partition("{")
                yield {"series": f'{name}{{{labels}, instance="{number}", {more or "}"}',
                       "values": f"{value}x{2 * minutes}"}

        tests = []
        for series, alerts in cases:
            minutes = 60 * series[0].get("hours", 1) + 10
            tests.append({
                "interval": "30s",
                "input_series": [sample for number, node in enumerate(series)
                                 for sample in samples(node, number, minutes)],
                "promql_expr_test": [{
                    "expr": 'group by (alertname) (ALERTS{alertstate="firing"})',
                    "eval_time": f"{minutes}m",
                    "exp_samples": [{"labels": f'{{alertname="Raft{alert}"}}',
                                     "value": 1} for alert in alerts.split()]}]})
        file = self.directory / "tests.json"  # which is YAML, too
        file.write_text(json.dumps({
            "rule_files": [str(PACKAGING / "alerts.yml")],
            "evaluation_interval": "5m", "tests": tests}))
        subprocess.run(["promtool", "test", "rules", file], check=True)

        rules = (PACKAGING / "alerts.yml").read_text()
        names = re.findall(r"- alert: Raft(\w+)", rules)
        self.assertEqual({*names}, {*" ".join(alert for _, alert in cases).split()})
        self.assertEqual(len(names), rules.count("description:"))


if __name__ == "__main__":
    unittest.main()
