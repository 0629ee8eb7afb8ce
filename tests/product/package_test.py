#!/usr/bin/env python3
"""Tests packaging/: the package's version, and the maintainer scripts that dpkg runs."""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

TREE = pathlib.Path(__file__).resolve().parents[2]
SCRIPTS = "postinst", "postrm", "preinst", "prerm"


class PackageTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.home = pathlib.Path(scratch.name)

    def run_here(self, *command, **environment):
        return subprocess.run(
            command, cwd=self.home, check=True, text=True,
            env={**os.environ, **environment}, stdout=subprocess.PIPE).stdout

    def write_script(self, name, text):
        file = self.home / name
        file.parent.mkdir(exist_ok=True)
        file.write_text(f"#!/bin/sh\n{text}\n")
        file.chmod(0o755)
        return file

    def test_a_later_commit_has_a_greater_version(self):
        def stamped(**environment):
            """Returns the commit and the time that tools/commit.sh prints."""
            output = self.run_here("sh", "tools/commit.sh", **environment)
            return re.findall(r" (\S+)$", output, re.MULTILINE)

        def git(*words, **environment):
            return self.run_here("git", "-c", "user.name=test", "-c",
                                 "user.email=test@localhost", *words,
                                 **environment).strip()

        (self.home / "tools").mkdir()
        for file in "tools/commit.sh", ".gitattributes":
            shutil.copy(TREE / file, self.home / file)
        git("init", "--quiet")
        git("add", ".")
        git("commit", "--quiet", "-m", "One", GIT_COMMITTER_DATE="@1700000000 +0100")
        first = [git("rev-parse", "HEAD"), "20231114.221320"]
        self.assertEqual(first, stamped())
        # This is how git sees a user's checkout when root builds the package.
        self.assertEqual(first, stamped(GIT_TEST_ASSUME_DIFFERENT_OWNER="1"))
        (self.home / ".gitattributes").write_text("changed")
        self.assertGreater(stamped()[1], first[1])

        # Without git, an archive knows its commit, too.
        git("archive", "--output=a.tar", "HEAD")
        shutil.rmtree(self.home / ".git")
        self.run_here("tar", "-xf", "a.tar")
        self.assertEqual(first, stamped())

    def test_another_content_has_another_version(self):
        for name in SCRIPTS:
            shutil.copy(TREE / "packaging" / name, self.home)

        def version(content, time):
            self.write_script("program", content)
            (self.home / "bazel-out").mkdir(exist_ok=True)
            (self.home / "bazel-out/stable-status.txt").write_text(
                f"STABLE_PACKAGE_TIME {time}\n")
            self.run_here(TREE / "packaging/package.sh", "deb", "a.deb", "0.9.0",
                          " ".join(SCRIPTS), f"{TREE}/packaging/server.conf=usr/share/a.conf",
                          "/bin/true=usr/bin/true",
                          "program=usr/share/doc/raft-kv/program")
            return self.run_here("dpkg-deb", "-f", "a.deb", "Version").strip()

        first = version("a", "20231114.221320")
        self.assertRegex(first, r"^0\.9\.0\+20231114\.221320\.\w{7}$")
        self.assertEqual(first, version("a", "20231114.221320"))
        self.assertNotEqual(first, version("b", "20231114.221320"))
        self.run_here("dpkg", "--compare-versions", first, "lt",
                      version("a", "20231114.221321"))

    def test_a_masked_service_stops_neither_upgrade_nor_removal(self):
        for name in "chown", "deb-systemd-helper", "install", "systemd-sysusers":
            self.write_script(f"bin/{name}", "")
        self.write_script("bin/systemctl", 'echo "$1" >>calls; exit 1')
        # The real deb-systemd-invoke consults the operator's policy-rc.d, and then calls systemctl.
        self.write_script("bin/deb-systemd-invoke", 'echo "asked: $1" >>calls; exit 1')
        for name, *words in (("postinst", "configure", "0.9.0"),
                             ("prerm", "remove"), ("postrm", "remove")):
            text = (TREE / "packaging" / name).read_text()
            script = self.write_script(name, text.replace("/run/systemd/system", "bin"))
            self.run_here(script, *words,
                          PATH=f"{self.home}/bin:{os.environ['PATH']}")
        self.assertEqual(
            ["show", "is-failed", "daemon-reload", "asked: try-restart", "asked: stop",
             "daemon-reload"],
            (self.home / "calls").read_text().splitlines())

    def complaint_of_upgrade(self, settings, hosts=("10.0.0.1",), pid=42, options="--listen",
                             encoding="utf-8"):
        """Runs preinst beside a server that listens at `hosts`. Returns "" if the upgrade goes on.

        The installed server's --help lists `options`.
        """
        sockets = "".join(f'LISTEN 0 1024 {host}:7001 *:* users:(("raft-server",pid=42,fd=5))\n'
                          for host in hosts)
        sockets += 'LISTEN 0 128 0.0.0.0:22 *:* users:(("sshd",pid=421,fd=3))'
        self.write_script("bin/ss", f"echo '{sockets}'")
        self.write_script("bin/systemctl", f"echo {pid}")
        self.write_script("bin/raft-server", f"echo {options}")
        (self.home / "server.conf").write_text(f"id = 1\n{settings}\n", encoding)
        script = self.write_script("preinst", (TREE / "packaging/preinst").read_text()
                                   .replace("/etc/raft-kv", str(self.home)))
        done = subprocess.run([script, "upgrade", "0.9.0"], check=False, text=True,
                              env={"PATH": f"{self.home}/bin:{os.environ['PATH']}"},
                              capture_output=True)
        self.assertEqual(bool(done.stderr), done.returncode != 0, done.stderr)
        return done.stderr

    def test_an_upgrade_stops_before_it_would_end_an_open_server(self):
        for settings in ("", "#insecure", "tls-cert = a", "# tls-client-auth",
                         "tls-client-auth\ntls-optional"):
            self.assertRegex(self.complaint_of_upgrade(settings), '(?s)mutual TLS.*"insecure"')
        # The last case is a machine on which ss shows no socket of the server.
        for hosts in ["127.0.0.1", "0.0.0.0"], ["[::]"], ["*"], []:
            self.assertIn("insecure", self.complaint_of_upgrade("", hosts))

    def test_an_upgrade_stops_before_it_would_shut_out_unlisted_clients(self):
        for role in "user", "reader", "viewer":
            self.assertIn("tls-client-names", self.complaint_of_upgrade(
                f"tls-client-auth\ntls-{role}-names = a", ["127.0.0.1"]))
        self.assertIn("tls-optional", self.complaint_of_upgrade(
            "insecure\ntls-client-names = a\ntls-optional"))

    def test_an_upgrade_stops_before_the_new_server_would_refuse_an_encoding(self):
        settings = "insecure  # für alle"
        for encoding in "latin-1", "utf-16":
            self.assertIn("not UTF-8", self.complaint_of_upgrade(settings, encoding=encoding))
        for encoding in "utf-8", "utf-8-sig":
            self.assertEqual("", self.complaint_of_upgrade(settings, encoding=encoding))
        file = self.home / "a file"
        for option in "cluster", "tls-cert", "tls-key", "tls-ca":
            settings = f"insecure\n{option} = {file}  # ours"
            file.write_text("text", "utf-16")
            self.assertIn(f"{file}, because it is not UTF-8", self.complaint_of_upgrade(settings))
            file.write_text("text", "utf-8")
            self.assertEqual("", self.complaint_of_upgrade(settings))

    def test_an_upgrade_goes_on_if_access_stays_as_it_is(self):
        for settings in ("insecure", " insecure  # behind a firewall", "insecure\r",
                         "tls-client-auth", "tls-client-names=a\ntls-user-names = b"):
            self.assertEqual("", self.complaint_of_upgrade(settings))
        self.assertEqual("", self.complaint_of_upgrade("", ["127.0.1.1", "[::1]"]))
        self.assertEqual("", self.complaint_of_upgrade("", pid=0))
        self.assertEqual("", self.complaint_of_upgrade("tls-user-names = a", options="--insecure"))

    def test_data_that_has_outlived_its_system_gets_the_present_user(self):
        state, disk, settings = (self.home / name for name in ("state", "a disk", "etc"))
        for folder in state / "node-1", disk / "node-1", disk / "of others", settings:
            folder.mkdir(parents=True)
        for name in "deb-systemd-helper", "deb-systemd-invoke", "systemd-sysusers":
            self.write_script(f"bin/{name}", "")
        self.write_script("bin/systemctl", '[ "$1" != show ] || echo "$SERVICE_USER"')
        # chown fails, as on a read-only disk.
        self.write_script("bin/chown", 'printf "%s\\n" "$@" >>calls; exit 1')
        script = self.write_script("postinst", (TREE / "packaging/postinst").read_text()
                              .replace("/var/lib/raft-kv", str(state))
                              .replace("/etc/raft-kv", str(settings)))
        for setting, user, folder in [
                ("", "", state), (f"data-dir = {disk}", "", disk),
                (f" data-dir='{disk}'  # a disk of its own", "other", disk)]:
            (settings / "server.conf").write_text(f"id = 1\n{setting}\n")
            self.run_here(script, "configure", SERVICE_USER=user,
                          PATH=f"{self.home}/bin:{os.environ['PATH']}")
            calls = self.home / "calls"
            self.assertEqual(
                ["-R", f"{user or 'raft-kv'}:", str(state), f"{folder}/node-1"],
                calls.read_text().splitlines()[:4])
            self.assertNotIn("of others", calls.read_text())
            calls.unlink()


if __name__ == "__main__":
    unittest.main()
