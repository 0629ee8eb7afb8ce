#!/usr/bin/env python3
"""Runs the commands of docs/operating.md on four simulated machines.

Runs the page's blocks marked sh, from the first to the last. The text before a
block says where: "on each machine", "on any machine", "on machine 2"; if it names
none, on each. A comment "# prints X" is what the command must print.

A machine is a container on an overlay of this system, with the page's address, booted by systemd.
The commands run as an ordinary user, "reader", with the real sudo, apt and curl. The machines
share an isolated network. All this needs root, and the package systemd-container.
"""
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

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2]))
from learn import markdown  # noqa: E402

PAGE = pathlib.Path("docs/operating.md").absolute()
PACKAGE = pathlib.Path("packaging/raft-kv.deb").absolute()
TAR = pathlib.Path("packaging/raft-kv.tar.gz").absolute()

PLACE = re.compile(r"\bon (each|any|machine) ?(?:machine|(\d))", re.IGNORECASE)
PRINTS = re.compile(r"# prints (.*)")

# The machines that lose power, and that boot again, before the section with this title.
DEAD = {"Replace a machine": [3], "Lose a majority": [2, 4]}
BACK = {"Secure": [2, 4]}

# The test skips this command of the page, because Bazel has built the package already.
SKIPPED_COMMAND = "packaging/build.sh"

NAMESPACES = ["unshare", "--mount", "--net", "--pid", "--fork", "--kill-child",
              "--mount-proc"]

# The containers neither link their journals to the host's, nor register with systemd-machined.
NSPAWN = ["systemd-nspawn", "--quiet", "--boot", "--register=no", "--keep-unit",
          "--resolv-conf=off", "--timezone=off", "--link-journal=no",
          "--console=read-only"]
CGROUPS = pathlib.Path("/sys/fs/cgroup")
BOOT_S = 120


def run(*command, **options):
    return subprocess.run(command, check=True, text=True,
                          stdout=subprocess.PIPE, **options).stdout


class Machine:
    def __init__(self, directory, number):
        self.number = number
        self.address = f"10.0.0.{number}"
        self.root = directory / str(number)
        self.home = self.root / "home/reader"
        self.exports = ""
        self.console = directory / f"console{number}"
        self.group = CGROUPS / f"{directory.name}-{number}"
        upper, work = (directory / f"{kind}{number}" for kind in ("upper", "work"))
        for path in self.root, upper, work:
            path.mkdir()
        run("mount", "-t", "overlay", "overlay", self.root,
            "-o", f"lowerdir=/,upperdir={upper},workdir={work}")
        for tens in "", "1", "2":  # the addresses before and after each move: see "Move"
            run("ip", "address", "replace", f"10.0.0.{tens}{number}/24", "dev", "lo")
        run("chroot", self.root, "useradd", "--create-home", "reader")
        (self.root / "etc/sudoers.d/reader").write_text(
            "reader ALL = NOPASSWD: ALL\n")
        # Start none of the host's services.
        shutil.rmtree(self.root / "etc/systemd/system")
        (self.root / "etc/systemd/system").mkdir()
        (self.root / "etc/machine-id").write_text("")
        # Without package lists, apt takes the installed versions for the newest.
        shutil.rmtree(self.root / "var/lib/apt/lists")
        # Otherwise apt reindexes all manual pages, which takes longer than the rest of the test.
        (self.root / "var/lib/man-db/auto-update").unlink(missing_ok=True)
        # If the host is a container, its policy may forbid packages to start services.
        (self.root / "usr/sbin/policy-rc.d").unlink(missing_ok=True)
        self.boot()  # which empties /tmp
        self.copy_package(PACKAGE)

    def boot(self):
        self.group.mkdir(exist_ok=True)
        with open(self.console, "w") as console:
            self.nspawn = subprocess.Popen(
                ["sh", "-c", 'echo $$ >"$0/cgroup.procs" && exec "$@"', self.group,
                 *NSPAWN, f"--directory={self.root}", f"--machine=m{self.number}"],
                env={**os.environ, "SYSTEMD_NSPAWN_UNIFIED_HIERARCHY": "1",
                     "SYSTEMD_NSPAWN_TMPFS_TMP": "0"},
                stdin=subprocess.DEVNULL, stdout=console, stderr=console)
        deadline = time.monotonic() + BOOT_S
        while self.system_state() not in ("running", "degraded"):
            if self.nspawn.poll() is not None or time.monotonic() > deadline:
                raise AssertionError(self.console.read_text())
            time.sleep(0.1)

    def enter(self):
        """Returns the prefix that makes a command run in the container. It ends with init's pid."""
        children = pathlib.Path(
            f"/proc/{self.nspawn.pid}/task/{self.nspawn.pid}/children")
        return ["nsenter", "--all", "--target", children.read_text().split()[0]]

    def system_state(self):
        try:
            return subprocess.run(
                [*self.enter(), "systemctl", "is-system-running"], check=False,
                text=True, capture_output=True).stdout.strip()
        except (OSError, IndexError):
            return ""  # the container has not started yet

    def copy_package(self, package):
        shutil.copy(package, self.root / "tmp/raft-kv.deb")

    def version(self):
        return run("chroot", self.root, "dpkg-query", "-W", "-f=${Version}",
                   "raft-kv")

    def run(self, commands):
        """Runs shell commands as the reader, and returns their output. Fails if one fails."""
        done = subprocess.run(
            [*self.enter(), "runuser", "-l", "reader", "-s", "/bin/bash", "-c",
             "set -euo pipefail\n" + self.exports + commands],
            text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT)
        if done.returncode != 0:
            raise AssertionError(f"{commands}has status {done.returncode}:\n"
                                 f"{done.stdout}{self.journal()}")
        # Keep the exported variables, because a real reader stays in the same shell.
        self.exports += "".join(re.findall(r"^export .*\n", commands,
                                           re.MULTILINE))
        return done.stdout

    def journal(self):
        return run(*self.enter(), "journalctl", "--no-pager", "--unit=raft-kv")

    def lose_power(self):
        if self.nspawn.poll() is None:
            os.kill(int(self.enter()[-1]), signal.SIGKILL)
            self.nspawn.wait()


class OperatingTest(unittest.TestCase):
    def setUp(self):
        self.scratch = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(self.scratch.rmdir)
        run("mount", "-t", "tmpfs", "scratch", self.scratch)
        self.addCleanup(run, "umount", "--lazy", self.scratch)
        run("ip", "link", "set", "lo", "up")
        subprocess.run(["umount", "--recursive", CGROUPS], check=False)
        run("mount", "-t", "cgroup2", "cgroup2", CGROUPS)
        self.machines = {}
        self.addCleanup(self.end)

    def end(self):
        for machine in self.machines.values():
            machine.lose_power()
            for folder, _, _ in os.walk(machine.group, topdown=False):
                os.rmdir(folder)

    def later_package(self):
        """Builds a copy of the package with a higher version, and returns its path."""
        tree, package = self.scratch / "tree", self.scratch / "later.deb"
        run("dpkg-deb", "-R", PACKAGE, tree)
        control = tree / "DEBIAN/control"
        control.write_text(re.sub(r"^(Version: .*)", r"\1.later",
                                  control.read_text(), flags=re.MULTILINE))
        run("dpkg-deb", "-Znone", "-b", tree, package)
        return package

    def test_the_commands_of_the_page_do_what_it_says(self):
        for number in 1, 2, 3, 4:
            self.machines[number] = Machine(self.scratch, number)
        self.present = [1, 2, 3]
        sections = re.split(r"^## ", PAGE.read_text(encoding="utf-8"),
                            flags=re.MULTILINE)[1:]
        for section in sections:
            title = section.partition("\n")[0]
            for number in DEAD.get(title, []):
                self.machines[number].lose_power()
                self.present.remove(number)
            for number in BACK.get(title, []):
                self.machines[number].boot()
                self.present.append(number)
            if title == "Upgrade":
                before, later = self.machines[1].version(), self.later_package()
                for machine in self.machines.values():
                    machine.copy_package(later)
            if title == "Move":
                self.move(1)
                move = section
            if title == "Secure":
                section, last_secure_step = section.split("**6. ")
            self.play(section)
            if title == "Upgrade":
                self.assertEqual(f"{before}.later", self.machines[1].version())

        # Repeat the section "Move" with TLS. Between its two halves, run the first two steps of
        # "Secure" for the new addresses, with the same certificate authority.
        self.move(2)
        for former, new in (('"kv-10.0.0.1"', "ID"), ("10.0.0.1", "10.0.0.2"),
                            ("ID", '"kv-10.0.0.11-b"')):
            move = move.replace(former, new)  # as after "Restore"
        stop, start = move.split("When the machines")
        steps = re.sub(r"openssl req -x509.*\n", "", section.split("**3. ")[0])
        steps = steps.replace("10.0.0.3", "10.0.0.4").replace("10.0.0.", "10.0.0.2")
        self.play(stop + steps + start)
        self.play(last_secure_step)

    def test_a_new_cluster_is_closed_until_it_has_mutual_tls(self):
        """Takes the first way of the step "Access", for which the page has no block of its own."""
        self.present = [1, 2, 3]
        for number in self.present:
            self.machines[number] = Machine(self.scratch, number)

        def part(first, after):
            return PAGE.read_text(encoding="utf-8").partition(first)[2].partition(after)[0]

        self.play(part("## Install", "**3. Access"))
        self.machines[1].run("""! sudo systemctl start raft-kv || exit 1
            systemctl show --property=ExecMainStatus raft-kv | grep =78""")
        self.play(part("## Secure", "**3. ") + part("**6. ", "Then list"))
        for machine in self.machines.values():
            machine.run("sudo sed -i 's/^#tls-/tls-/' /etc/raft-kv/server.conf\n")
        self.play(part("**4. Start", "**5. "))
        self.machines[1].run("""raft-client put greeting hello
            ! curl -sk https://10.0.0.1:7001/v1/kv/greeting || exit 1""")

    def test_removal_upgrade_and_purge_follow_debian_s_conventions(self):
        machine = self.machines[1] = Machine(self.scratch, 1)
        install = """sudo apt-get install -qy /tmp/raft-kv.deb
            sudo tee /etc/raft-kv/cluster.json <<'END'
            {"cluster_id": "one", "nodes":
              [{"id": 1, "client": "10.0.0.1:7001", "peer": "10.0.0.1:7101"}]}
END
            echo insecure | sudo tee -a /etc/raft-kv/server.conf
            """
        machine.run(install + """
            # As lxcfs shows a container that has 2 GiB.
            sed 's/^MemTotal:.*/MemTotal: 2097152 kB/' /proc/meminfo >meminfo
            sudo mount --bind meminfo /proc/meminfo
            sudo systemctl enable --now raft-kv
            curl -s http://10.0.0.1:7001/metrics | grep 'data_bytes_max.* 313174698'
            raft-client put k v
            echo '# mine' | sudo tee -a /etc/raft-kv/server.conf
            systemd-analyze security --threshold=20 raft-kv
            """)

        machine.run("""sudo apt-get remove -qy raft-kv
            ! systemctl is-active raft-kv || exit 1
            sudo apt-get install -qy /tmp/raft-kv.deb
            raft-client get k
            sudo systemctl stop raft-kv""")
        machine.copy_package(self.later_package())
        machine.run("""sudo apt-get install -qy /tmp/raft-kv.deb
            ! systemctl is-active raft-kv || exit 1
            systemctl is-enabled raft-kv
            grep -qx '# mine' /etc/raft-kv/server.conf""")

        # Installing a package restarts a service that has failed with status 78.
        machine.run("""echo nonsense | sudo tee -a /etc/raft-kv/server.conf
            ! sudo systemctl start raft-kv || exit 1
            sudo sed -i /nonsense/d /etc/raft-kv/server.conf
            sudo apt-get install -qy --reinstall /tmp/raft-kv.deb
            raft-client get k""")

        purged = machine.run("""sudo apt-get purge -qy raft-kv
            ! test -e /etc/raft-kv || exit 1
            sudo test -e /var/lib/raft-kv/node-1""")
        self.assertIn("The data in /var/lib/raft-kv stays", purged)

        # On a new system, another user may have the uid that the service's user had.
        machine.run("""number=$(id -u raft-kv)
            sudo userdel raft-kv
            sudo useradd --system --uid "$number" other
            """ + install + """
            sudo systemctl enable --now raft-kv
            raft-client get k""")

    def test_the_tar_needs_nothing_of_another_distribution(self):
        root = self.scratch / "other"
        (root / "proc").mkdir(parents=True)
        run("mount", "-t", "proc", "proc", root / "proc")
        run("tar", "-C", root, "-xzf", TAR)
        for program in "client", "server":
            self.assertEqual("stage8_membership\n", run(
                "chroot", root, f"/usr/bin/raft-{program}", "--version"))

    def move(self, tens):
        """Gives machine N the address 10.0.0.1N or 10.0.0.2N, for `tens` 1 or 2."""
        for machine in self.machines.values():
            machine.address = f"10.0.0.{tens}{machine.number}"

    def play(self, section):
        """Runs the sh blocks in a part of the page, each on the machines that its text names."""
        # Machine 4 has taken the place of machine 3.
        if 3 not in self.present:
            section = section.replace("10.0.0.3", "10.0.0.4")
        if "10.0.0.11" not in section:
            network = self.machines[1].address[:-1]
            section = section.replace("10.0.0.", network)
        lines, end = section.split("\n"), 0
        for block in markdown.fences(section, "sh"):
            before, end = " ".join(lines[end:block.start]), block.end
            commands = block.text
            if commands.startswith(SKIPPED_COMMAND):
                continue
            places = PLACE.findall(" ".join(before.split()))
            kind, number = places[-1] if places else ("each", "")
            if number and int(number) not in self.present:
                self.present.append(int(number))
            if number:
                targets = [int(number)]
            elif kind == "each":
                targets = self.present
            else:
                targets = self.present[-1:]
            for target in targets:
                output = self.machines[target].run(commands)
                print(f"--- machine {target}\n{commands}{output}")
                for expected in PRINTS.findall(commands):
                    self.assertIn(expected, output)
            self.copy_files([self.machines[number] for number in self.present], commands)

    def copy_files(self, machines, commands):
        """Copies the files that the page has the reader copy."""
        def copy(file, to):
            if file != to:
                shutil.copy(file, to)
                run("chown", "--reference", to.parent, to)

        if "subjectAltName" in commands:
            # Verify the certificates as strictly as Python does from 3.13 on.
            machines[0].run("openssl verify -x509_strict -CAfile ca.pem 10.*.pem\n")
        for machine in machines:
            if "--output backup" in commands:
                copy(machines[-1].home / "backup", machine.home / "backup")
            if "remove-member" in commands:
                file = "etc/raft-kv/cluster.json"
                copy(machines[-1].root / file, machine.root / file)
            if "subjectAltName" in commands:
                copy(machines[0].home / "ca.pem", machine.home / "ca.pem")
                for kind in ("pem", "key"):
                    copy(machines[0].home / f"{machine.address}.{kind}",
                         machine.home / f"node.{kind}")


if __name__ == "__main__":
    os.environ["PATH"] += ":/usr/sbin"  # which Bazel leaves out
    if os.getpid() != 1:
        if subprocess.run(
                [*NAMESPACES, "sh", "-c", "sudo -V && systemd-nspawn --version"],
                check=False, capture_output=True).returncode != 0:
            print("SKIPPED: this needs root, namespaces, and the packages sudo and "
                  "systemd-container")
            sys.exit()
        os.execvp("unshare", [*NAMESPACES, "python3", "-B", *sys.argv])
    unittest.main()
