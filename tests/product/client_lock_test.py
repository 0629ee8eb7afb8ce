#!/usr/bin/env python3
"""End-to-end tests of the client's `lock`, `watch` and `snapshot`, as scripts use them.

`lock NAME -- COMMAND` must never run two commands at once, and a command must behave as it does
without the lock. The client forks a supervisor process, whose child is the command. `watch` must
print each change, and end when its reader does.
"""
import array
import contextlib
import fcntl
import json
import os
import pathlib
import pty
import select
import shutil
import signal
import subprocess
import sys
import tempfile
import termios
import time
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2]))
from tests.support.servers import Server, wait_for, write_cluster_file  # noqa: E402

CLIENT = pathlib.Path("stage8_membership/client").absolute()
SERVER = pathlib.Path("stage8_membership/server").absolute()
DEADLINE_S = 40

# A shell script that prints its pid, and then the name of each signal that it gets.
JOB = """for s in HUP INT QUIT USR1 TERM; do trap "echo $s" $s; done
echo $$; i=0; while [ $i -lt 15 ]; do sleep 0.1; i=$((i + 1)); done"""


def children_of(pid):
    return pathlib.Path(f"/proc/{pid}/task/{pid}/children").read_text().split()


def is_full(pipe):
    unread = array.array("i", [0])
    fcntl.ioctl(pipe, termios.FIONREAD, unread)
    return unread[0] == fcntl.fcntl(pipe, fcntl.F_GETPIPE_SZ)


class LockTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)
        node = self.enterContext(contextlib.closing(Server(8, 1, self.directory)))
        write_cluster_file(self.directory / "cluster", "lock", [node])
        node.start([SERVER, "--cluster", self.directory / "cluster", "--log-level", "none"],
                   is_traced=False)
        self.server = node.process
        self.client = [CLIENT, "--cluster", self.directory / "cluster"]
        subprocess.run([*self.client, "put", "a", "b"], check=True)

    def start(self, command, **options):
        process = subprocess.Popen(command, cwd=self.directory, text=True,
                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                                   **options)
        self.addCleanup(process.__exit__, None, None, None)
        self.addCleanup(process.kill)
        self.addCleanup(process.send_signal, signal.SIGCONT)
        return process

    def lock(self, *command, ttl_s=2, **options):
        return self.start([*self.client, "--ttl-s", str(ttl_s), "lock", "l", "--",
                           *command], **options)

    def run_client(self, *words, **options):
        return subprocess.run([*self.client, *words], cwd=self.directory, text=True,
                              capture_output=True, timeout=DEADLINE_S, **options)

    def locked_job(self, **options):
        """Starts a command under the lock. Its child processes hold a flock while they run."""
        job = self.lock("sh", "-c", "flock file sh -c 'echo ready; sleep 60; true'; true",
                        **options)
        self.assertEqual("ready\n", job.stdout.readline())
        return job

    def assert_next_is_alone(self):
        """Checks that the next holder of the lock finds no process of locked_job() running."""
        following = self.lock("flock", "-n", "file", "echo", "alone")
        self.assertEqual("alone\n", following.communicate(timeout=DEADLINE_S)[0])

    def test_killing_the_client_ends_the_command(self):
        self.locked_job().kill()
        self.assert_next_is_alone()

    def test_killing_the_supervisor_ends_the_command(self):
        job = self.locked_job()
        os.kill(int(children_of(job.pid)[0]), signal.SIGKILL)
        self.assert_next_is_alone()
        self.assertEqual(4, job.wait())

    def test_killing_the_command_ends_its_child_processes(self):
        job = self.locked_job()
        command = children_of(children_of(job.pid)[0])[0]
        os.kill(int(command), signal.SIGKILL)
        self.assert_next_is_alone()
        self.assertEqual(-signal.SIGKILL, job.wait())

    def test_a_command_ends_when_its_lock_is_lost(self):
        job = self.locked_job()
        subprocess.run([*self.client, "delete", "l"], check=True)
        self.assertIn("can't be kept", job.communicate(timeout=DEADLINE_S)[1])
        self.assertEqual(4, job.returncode)

    def test_a_command_ends_without_proc_too(self):
        # Run the client as in a container that has its own pids, but the host's /proc.
        launcher = ["unshare", "--map-root-user", "--pid", "--fork"]
        if subprocess.run([*launcher, "true"], check=False).returncode != 0:
            self.skipTest("needs namespaces")
        self.client = [*launcher, *self.client]
        job = self.locked_job()
        self.client = self.client[len(launcher):]
        subprocess.run([*self.client, "delete", "l"], check=True)
        self.assertIn("can't be kept", job.communicate(timeout=DEADLINE_S)[1])
        self.assert_next_is_alone()

    def test_a_command_ends_in_time_when_nobody_reads_its_output(self):
        job = self.lock("flock", "file", "sh", "-c", "echo ready; yes >&2; true")
        self.assertEqual("ready\n", job.stdout.readline())
        wait_for("a full pipe", lambda: is_full(job.stderr), DEADLINE_S)
        subprocess.run([*self.client, "delete", "l"], check=True)
        subprocess.run(["flock", "-w", str(DEADLINE_S), "file", "true"],
                       cwd=self.directory, check=True)

    def test_a_command_ends_in_time_when_no_server_answers(self):
        job = self.locked_job()
        self.server.send_signal(signal.SIGSTOP)
        self.assertIn("can't be kept", job.communicate(timeout=DEADLINE_S)[1])

    def test_a_stopped_client_keeps_the_lock(self):
        job = self.locked_job()
        job.send_signal(signal.SIGSTOP)
        following = subprocess.run([*self.client, "--timeout-ms", "4000", "lock", "l",
                                    "--", "true"], capture_output=True)
        self.assertEqual(1, following.returncode)
        self.assertIn(b"process", following.stderr)  # the error names the lock's holder

    def test_the_supervisor_does_not_stay_stopped(self):
        job = self.locked_job()
        os.kill(int(children_of(job.pid)[0]), signal.SIGSTOP)
        subprocess.run([*self.client, "delete", "l"], check=True)
        self.assertIn("can't be kept", job.communicate(timeout=DEADLINE_S)[1])

    def test_a_program_in_the_background_stays_and_is_named(self):
        deploy = self.lock("sh", "-c", "setsid sleep 60 >&- 2>&- & echo $!")
        pid, errors = deploy.communicate(timeout=DEADLINE_S)
        os.kill(int(pid), signal.SIGKILL)
        self.assertIn(pid.strip(), errors)
        self.assertEqual(0, deploy.returncode)

    def test_a_command_gets_each_signal_once(self):
        job = self.lock("sh", "-c", JOB, start_new_session=True)
        pid = int(job.stdout.readline())
        for number in (signal.SIGHUP, signal.SIGQUIT, signal.SIGUSR1):
            os.kill(job.pid, number)
        os.killpg(job.pid, signal.SIGINT)
        # systemd stops a service by sending SIGTERM to each of its processes.
        for process in (job.pid, int(children_of(job.pid)[0]), pid):
            os.kill(process, signal.SIGTERM)
        signals = job.communicate(timeout=DEADLINE_S)[0].split()
        self.assertCountEqual(["HUP", "INT", "QUIT", "USR1", "TERM"], signals)

    def test_the_client_ends_as_the_command_does(self):
        for script, status in (("exit 7", 7), ("kill -INT $$", -signal.SIGINT),
                               ("kill -KILL $$", -signal.SIGKILL)):
            self.assertEqual(status, self.lock("sh", "-c", script).wait())
        self.assertEqual(127, self.lock("no-such-program").wait())
        self.assertEqual(126, self.lock("/").wait())

    def test_a_command_starts_as_without_the_lock(self):
        program = self.directory / "date=1"
        program.symlink_to(shutil.which("grep"))
        grep = [program, "-E", "Sig(Blk|Ign)", "/proc/self/status"]

        def prepare():
            signal.signal(signal.SIGPIPE, signal.SIG_IGN)
            signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGUSR1})

        def masks_in(output):
            # Ignore signals 32 and 33: the C library takes them if a sanitizer starts a thread.
            return [int(mask, 16) & ~(3 << 31) for mask in output.split()[1::2]]

        unlocked, locked = [self.start(command, preexec_fn=prepare, restore_signals=False)
                            .communicate(timeout=DEADLINE_S)[0]
                            for command in (grep, [*self.client, "lock", "l", "--", *grep])]
        self.assertIn("SigBlk", unlocked)
        self.assertEqual(masks_in(unlocked), masks_in(locked))

    def test_under_bazel_run_a_command_starts_in_the_users_directory(self):
        home = (self.directory / "home").resolve()
        home.mkdir()
        job = self.lock("pwd", env={**os.environ, "BUILD_WORKING_DIRECTORY": str(home)})
        self.assertEqual(f"{home}\n", job.communicate(timeout=DEADLINE_S)[0])

    def test_a_signal_does_not_wait_for_the_servers(self):
        job = self.lock("sh", "-c", "trap 'date +%s' TERM; echo; sleep 6 & wait", ttl_s=20)
        job.stdout.readline()
        self.server.send_signal(signal.SIGSTOP)
        time.sleep(5.5)  # The renewal is under way.
        start = int(time.time())
        job.terminate()
        self.assertLess(int(job.stdout.readline()) - start, 3)

    def test_a_lock_that_can_not_be_given_back_is_named(self):
        threads = f"/proc/{self.server.pid}/task/*/status"
        job = self.lock("sh", "-c", f"kill -STOP {self.server.pid}; while grep -L "
                        f"'State:.T' {threads} | grep -q .; do sleep 0.1; done")
        self.assertIn("the lock may stay", job.communicate(timeout=DEADLINE_S)[1])
        self.assertEqual(0, job.returncode)

    def test_a_lock_with_the_name_of_a_key_says_what_it_waits_for(self):
        job = self.start([*self.client, "lock", "a", "--", "echo", "done"])
        self.assertIn("a is a permanent key, not a lock", job.stderr.readline())
        subprocess.run([*self.client, "delete", "a"], check=True)
        self.assertEqual("done\n", job.communicate(timeout=DEADLINE_S)[0])

    def test_a_backup_goes_into_a_file_that_is_mounted(self):
        # `-v /srv/backup:/backup` mounts a single file into a container in the same way.
        for name in "outside", "backup":
            (self.directory / name).write_text("an older one, and longer" * 1000)
        launcher = ["unshare", "--map-root-user", "--mount", "sh", "-c",
                    'mount --bind outside backup && exec "$@"', "sh"]
        if subprocess.run([*launcher, "true"], cwd=self.directory,
                          check=False).returncode != 0:
            self.skipTest("needs namespaces")
        backup = [*self.client, "snapshot", "--output"]
        subprocess.run([*launcher, *backup, "backup"], cwd=self.directory, check=True)
        subprocess.run([*backup, "same"], cwd=self.directory, check=True)
        self.assertEqual((self.directory / "same").read_bytes(),
                         (self.directory / "outside").read_bytes())

    def test_a_damaged_backup_is_named_and_neither_counted_nor_deleted(self):
        backups = self.directory / "backups"
        backups.mkdir()
        damaged = backups / "raft-kv-lock-2020-01-01-030000"
        damaged.write_text("no backup")
        for _ in range(2):
            saved = self.run_client("snapshot", "--output", backups, "--keep", "1")
        self.assertEqual(0, saved.returncode)
        self.assertRegex(saved.stderr, damaged.name + ".*not counted as a backup")
        self.assertCountEqual([damaged, pathlib.Path(saved.stdout.strip())],
                              backups.iterdir())

    def test_a_backup_that_does_not_reach_its_device_is_a_failure(self):
        saved = self.run_client("snapshot", "--output", "/dev/full")
        self.assertEqual(5, saved.returncode)
        self.assertIn("there is no backup", saved.stderr)

    def test_a_script_learns_by_the_status_that_no_node_responds(self):
        self.server.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, self.server.pid, os.WSTOPPED)
        for words in (["--table"], ["--json"]):
            status = self.run_client("--timeout-ms", "200", "status", *words)
            self.assertEqual((3, ""), (status.returncode, status.stdout))
            self.assertRegex(status.stderr, "^error: ")

    def test_the_prompt_refuses_what_would_block_it(self):
        for name, command in ("watch", "watch a"), ("lock", "lock l -- true"):
            prompt = self.run_client(input=f"{command}\nget a\n")
            self.assertEqual((2, ""), (prompt.returncode, prompt.stdout))
            self.assertIn(f"error: {name} works in a shell, and not at this prompt", prompt.stderr)

    def test_watch_of_a_prefix_prints_each_new_list(self):
        text, raw = (self.start([*self.client, "watch", "--prefix", "a", *words])
                     for words in ([], ["--json"]))
        for value in "b", "c":
            self.assertEqual([f"a\t{value}\n", "\n"],
                             [text.stdout.readline() for _ in range(2)])
            self.assertEqual([{"key": "a", "value": value}],
                             json.loads(raw.stdout.readline())["entries"])
            subprocess.run([*self.client, "put", "a", "c"], check=True)

    def test_watch_of_an_invalid_key_ends_at_once(self):
        watch = self.run_client("watch", "k" * 1025)
        self.assertEqual(2, watch.returncode)
        self.assertIn("1 to 1024 bytes", watch.stderr)

    def test_watch_ends_with_its_reader_and_tells_of_a_deletion(self):
        watch = self.start([*self.client, "watch", "a"])
        self.assertEqual("b\n", watch.stdout.readline())
        subprocess.run([*self.client, "delete", "a"], check=True)
        self.assertEqual("\n", watch.stdout.readline())
        watch.stdout.close()
        self.assertEqual(0, watch.wait(DEADLINE_S))
        with open("/dev/full", "w") as full:
            subprocess.run([*self.client, "put", "a", "b"], check=True)
            watch = subprocess.run([*self.client, "watch", "a"], stdout=full,
                                   timeout=DEADLINE_S)
        self.assertEqual(5, watch.returncode)

    def test_a_terminal_and_its_job_control_work_under_timeout_too(self):
        shell, terminal = pty.fork()
        if shell == 0:
            os.environ["PS1"] = "ready$ "
            os.chdir(self.directory)
            os.execlp("bash", "bash", "--norc", "--noprofile", "-i")
        self.addCleanup(os.waitpid, shell, 0)
        self.addCleanup(os.kill, shell, signal.SIGKILL)

        def type_in(keys, *answers):
            """Types the keys, and waits until the terminal has shown each of the answers."""
            os.write(terminal, keys.encode())
            for answer in answers:
                text = b""
                while answer.encode() not in text:
                    readable, _, _ = select.select([terminal], [], [], DEADLINE_S)
                    self.assertTrue(readable, f"{answer} does not come: {text}")
                    text += os.read(terminal, 1)

        words = " ".join(map(str, self.client)) + " --ttl-s 99 lock l --"
        type_in(f"{words} bash -c 'echo be\"\"gun; read x; echo got $x; sleep 60'\n", "begun")
        type_in("line\n", "got line")
        type_in("\3", "ready$")
        type_in("echo status $?\n", "status 130")
        for timeout in ("", "timeout 60 "):
            (self.directory / "go").unlink(missing_ok=True)
            type_in(f"{words} {timeout}bash -c 'echo be\"\"gun; until [ -e go ]; do "
                    "sleep 0.1; done; echo af\"\"ter; sleep 60'\n", "begun")
            type_in("\x1a", "Stopped", "ready$")
            (self.directory / "go").touch()
            type_in("fg\n", "after")
            type_in("\3", "ready$")


if __name__ == "__main__":
    unittest.main()
