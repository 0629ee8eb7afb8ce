"""A test fixture: the course as a fresh git checkout.

It copies the source tree, with uncommitted changes, into a new repository, and runs a separate
Bazel server there.
"""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

# As Bazel's tests see it, this file is a link into the source tree.
TREE = pathlib.Path(__file__).resolve().parents[2]


Argument = str | pathlib.Path


def run(*command: Argument, cwd: Argument, status: int = 0) -> str:
    """Returns the command's output. Fails the test unless it exits with `status`."""
    # Ignore the user's and the system's git configuration.
    environment = {**os.environ, "GIT_CONFIG_GLOBAL": os.devnull,
                   "GIT_CONFIG_NOSYSTEM": "1"}
    done = subprocess.run(command, cwd=cwd, env=environment, text=True,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT)
    if done.returncode != status:
        raise AssertionError(f"{' '.join(map(str, command))} has status "
                             f"{done.returncode}:\n{done.stdout}")
    return done.stdout


class CourseByGitTest(unittest.TestCase):
    scratch: pathlib.Path
    repository: pathlib.Path
    workspace: pathlib.Path  # where bazel() works

    @classmethod
    def setUpClass(cls) -> None:
        cls.scratch = pathlib.Path(tempfile.mkdtemp(
            prefix="course-", dir=os.environ.get("TEST_TMPDIR")))
        cls.addClassCleanup(cls.remove_scratch)
        cls.repository = cls.workspace = cls.scratch / "raft"
        cls.repository.mkdir()
        cls.git("init", "--quiet", "--initial-branch=main")
        # This uses the new repository's index, so the tree's own repository is not touched.
        cls.git(f"--work-tree={TREE}", "add", "--all")
        cls.git("commit", "--quiet", "--message=The tree as it is")
        cls.git("reset", "--quiet", "--hard")
        cls.addClassCleanup(cls.bazel, "shutdown")

    @classmethod
    def remove_scratch(cls) -> None:
        """Makes everything writable first, because some of Bazel's directories are read-only."""
        run("chmod", "-R", "u+w", cls.scratch, cwd="/")
        shutil.rmtree(cls.scratch)

    @classmethod
    def git(cls, *arguments: str) -> str:
        return run("git", "-c", "user.name=test", "-c", "user.email=test@localhost",
                   *arguments, cwd=cls.repository).strip()

    @classmethod
    def bazel(cls, *arguments: str, status: int = 0) -> str:
        # With TEST_TMPDIR set, Bazel would put its files there. --max_idle_secs ends its server
        # even if the test is killed.
        return run("env", "-u", "TEST_TMPDIR", "bazel",
                   f"--output_user_root={cls.scratch / 'bazel'}",
                   "--max_idle_secs=60", *arguments, cwd=cls.workspace,
                   status=status)
