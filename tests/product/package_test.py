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
SCRIPTS = "postinst", "postrm", "prerm"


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
