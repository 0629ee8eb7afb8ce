"""Manages mine/, the directory with the learner's code, which is a git repository of its own.

mine/STAGE/FILE.cc has only the learner's functions. This module adds functions to such a file, and
commits it. Only Mine.change() rewrites a file, and it commits the old version first. Each write is
atomic: a full disk or Ctrl-C leaves the file as it was.

Here, a function's `name` is its whole signature.
"""
from __future__ import annotations

import codecs
import contextlib
import dataclasses
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import textwrap
import time
from collections.abc import Callable

from learn import utf8
from learn.practice import contracts, functions, given, signatures, written
from learn.practice.course import Course, Exercise, Failure

BUILD = ".build"  # the directory in mine/ for files that can be rebuilt; git ignores it
_UNFINISHED = ".practice-"  # the prefix of write_atomically()'s temporary files
_IGNORED = f"/{BUILD}/\n/compile_commands.json\n{_UNFINISHED}*\n"
_LOCK_SECONDS = 3  # how long a commit waits for another git process
_STALE_LOCK_SECONDS = 60
_STALE_SCRATCH_SECONDS = 3600
_COMMENT_COLUMNS = 77  # With "// ", a line has 80.
_GIT = ["git", "-c", "core.hooksPath=/dev/null", "-c", "commit.gpgSign=false",
        "-c", "safe.directory=*", "-c", "gc.autoDetach=false"]


def text_in(data: bytes, path: pathlib.Path) -> str:
    """Decodes the content of a learner's file. Raises Failure unless it is UTF-8."""
    try:
        return utf8.decode(data)
    except utf8.NotUtf8 as error:
        raise Failure(f"{path}: {error}; save the file as UTF-8") from None


@dataclasses.dataclass(frozen=True)
class Source:
    """The text of a learner's file, and the details of its encoding that a rewrite must keep."""
    text: str
    mark: bytes = b""    # a byte-order mark
    newline: str = "\n"

    @staticmethod
    def read(path: pathlib.Path) -> "Source":
        data = path.read_bytes()
        text = text_in(data, path)
        mark = codecs.BOM_UTF8 if data.startswith(codecs.BOM_UTF8) else b""
        return Source(text, mark, "\r\n" if "\r\n" in text else "\n")


Stamp = tuple[int, int, int]  # a file's inode, modification time, and the hash of its content


def stamp(path: pathlib.Path) -> Stamp | None:
    """Returns a value that changes with each save, or None if the file does not exist. It includes
    the content's hash, because some file systems count time in steps of two seconds."""
    content = b""
    try:
        status = path.stat()
        with contextlib.suppress(PermissionError):  # A later read reports the error.
            content = path.read_bytes()
    except FileNotFoundError:
        return None
    return status.st_ino, status.st_mtime_ns, hash(content)


class SavedMeanwhile(Exception):
    """The file that was about to be replaced has changed since it was read."""


def write_atomically(path: pathlib.Path, data: bytes,
                     is_current: Callable[[], bool] = lambda: True) -> None:
    """Replaces the file's content in one step, so that a crash leaves the old or the new one.
    Raises SavedMeanwhile, and changes nothing, if `is_current()` is False just before that step."""
    path = path.resolve()  # Replace a symbolic link's target, not the link.
    path.parent.mkdir(parents=True, exist_ok=True)
    handle, name = tempfile.mkstemp(dir=path.parent, prefix=_UNFINISHED)
    try:
        with os.fdopen(handle, "wb") as file:
            file.write(data)
            file.flush()
            os.fsync(file.fileno())
        mode = path.stat().st_mode & 0o777 if path.exists() else 0o644
        os.chmod(name, mode)
        if not is_current():
            raise SavedMeanwhile
        os.replace(name, path)
    except BaseException:
        pathlib.Path(name).unlink(missing_ok=True)
        raise


class Mine:
    """The learner's directory mine/, which is at `path`."""

    def __init__(self, path: pathlib.Path, course: Course) -> None:
        self.path = path
        self.course = course
        self.build = path / BUILD

    def prepare(self) -> None:
        """Creates the directory and its repository if they are missing, and deletes leftovers."""
        self.build.mkdir(parents=True, exist_ok=True)
        ignored = self.path / ".gitignore"
        if not ignored.exists():
            write_atomically(ignored, _IGNORED.encode())
        if not (self.path / ".git").exists():
            # Create .git atomically, because git ignores an incomplete repository.
            with tempfile.TemporaryDirectory(dir=self.build) as new:
                self._git("init", "--quiet", "--template=", new)
                os.rename(pathlib.Path(new) / ".git", self.path / ".git")
        for leftover in self.path.glob(f"stage*/**/{_UNFINISHED}*"):
            leftover.unlink(missing_ok=True)  # left by a process that was killed
        for leftover in self.build.glob("tmp*"):
            if time.time() - leftover.stat().st_mtime > _STALE_SCRATCH_SECONDS:
                shutil.rmtree(leftover, ignore_errors=True)

    def file(self, exercise: Exercise) -> pathlib.Path:
        return self.path / exercise.source

    def text(self, exercise: Exercise) -> str:
        """Returns the text of the exercise's file, or "" if the file can't be read."""
        try:
            return Source.read(self.file(exercise)).text
        except (OSError, Failure):
            return ""

    def refusals(self) -> list[str]:
        """Returns a message for each file of code that is not UTF-8, and so counts as empty."""
        messages = []
        for file in sorted(self.path.glob("[!.]*/**/[!.]*.cc")):
            try:
                Source.read(file)
            except Failure as failure:
                messages.append(str(failure))
            except OSError:
                pass  # Opening its exercise reports that.
        return messages

    def renamed(self, exercise: Exercise) -> list[str]:
        """Returns the signatures in the learner's file that look like the course's functions, but
        that the course's file does not have, or no longer has."""
        text = self.text(exercise)
        keys = {functions.key_of(name) for name
                in self.course.shipped(exercise.stage, exercise.file)}
        return [one.signature for one in written.courses_functions(
            self.course, exercise, text) if signatures.current_key(one) not in keys]

    def text_of(self, exercise: Exercise) -> str:
        """Returns the learner's functions for the exercise, with the helpers that they call."""
        return written.written_for(self.course, exercise, self.text(exercise))

    def texts_of(self, exercise: Exercise) -> list[str]:
        """Returns each text whose hash may be on record (progress.py) as having passed.

        The first is text_of(). The course's file may have had other functions when the hash of a
        whole file was recorded. So for such a file, the second has all course functions that the
        learner has written, and the third also the free functions that the course's file lacks.
        """
        texts = [self.text_of(exercise)]
        if exercise.is_whole_file:
            text = self.text(exercise)
            present = written.courses_functions(self.course, exercise, text)
            visible = [one for one in functions.find(text) if not one.is_hidden]
            texts += [written.written_for(self.course, exercise, text, selected)
                      for selected in (present, visible)]
        return texts

    def line_of(self, exercise: Exercise) -> int:
        """Returns the first line of the body of the exercise's first function; 1 if none is
        found."""
        text = self.text(exercise)
        found = written.find_in(text, exercise)
        if not found:
            return 1
        return text.count("\n", 0, next(iter(found.values())).body_start) + 2

    def open(self, exercise: Exercise) -> bool:
        """Adds the starting code of each function of the exercise that the learner's file lacks.
        Returns whether it added any."""
        start = self.course.start(exercise)

        def add(source: Source) -> str:
            present = written.find_in(source.text, exercise)
            # An unfinished function is there, but unbalanced brackets hide it from find_in().
            missing = [name for name in exercise.functions if name not in present
                       and not functions.is_unfinished(source.text, name)]
            text = source.text
            if missing:
                text = text or _empty_file(exercise)
            for name in missing:
                text = self._insert(text, exercise, name, start[name],
                                    source.newline)
            return text

        return self.change(exercise, "is opened", add)

    def start_over(self, exercise: Exercise) -> None:
        """Replaces the learner's functions with the starting code. Raises Failure, and changes
        nothing, if the old version can't be committed first."""
        start = self.course.start(exercise)

        def replace(source: Source) -> str:
            text = source.text
            found = written.find_in(text, exercise)
            for name in sorted(found, key=lambda function: -found[function].start):
                function = found[name]
                new = f"{name} {{\n{start[name]}}}".replace("\n", source.newline)
                # Keep the learner's spelling of the signature.
                if function.key == functions.key_of(name):
                    new = text[function.start:function.body_start] + new[len(name) + 2:]
                text = text[:function.start] + new + text[function.end:]
            return text

        self.change(exercise, "starts over", replace, needs_git=True)

    def change(self, exercise: Exercise, why: str,
               change: Callable[[Source], str], needs_git: bool = False) -> bool:
        """Commits the learner's file, and replaces its text with the result of `change`. Starts
        again if an editor saves the file meanwhile. Returns whether the text has changed.

        `why` completes the commit message "Before 6.4 ...". With `needs_git`, a failed commit
        raises Failure.
        """
        path = self.file(exercise)
        while True:
            before = stamp(path)
            source = Source.read(path) if before else Source("")
            text = change(source)
            if text == source.text:
                return False
            if (before and not self.commit(f"Before {exercise.id} {why}")
                    and needs_git):
                raise Failure("mine/ can't be committed, so your function stays as "
                              "it is")
            try:
                saved = source.mark + text.encode()
                write_atomically(path, saved, lambda: stamp(path) == before)
                return True
            except SavedMeanwhile:
                pass

    def _insert(self, text: str, exercise: Exercise, name: str, body: str,
                newline: str) -> str:
        """Returns the text with the function `name` added, at its place in the course's order."""
        block = (comment_above(self.course, exercise, name)
                 + f"{name} {{\n{body}}}\n").replace("\n", newline)
        order = [functions.key_of(signature) for signature
                 in self.course.shipped(exercise.stage, exercise.file)]
        before = order[:order.index(functions.key_of(name))]
        opening = re.search(r"^\s*namespace\s+raft\s*\{", text, re.MULTILINE)
        ends = ([opening.end()] if opening else []) + [
            one.end for one in functions.find(text) if one.key in before]
        if ends:
            return text[:ends[-1]] + 2 * newline + block.rstrip() + text[ends[-1]:]
        block = f"namespace raft {{{2 * newline}{block}{newline}}}{newline}"
        return text.rstrip() + 2 * newline + block if text.strip() else (
            _empty_file(exercise).replace("\n", newline) + block)

    def commit(self, message: str) -> bool:
        """Commits all files of mine/. Returns whether that succeeded, or was not needed."""
        deadline = time.monotonic() + _LOCK_SECONDS
        while True:
            try:
                self._remove_stale_lock()
                self._git("add", "--all")
                if self._git("status", "--porcelain"):
                    self._git("commit", "--quiet", "--no-verify", "-m", message)
                return True
            except (Failure, OSError) as problem:
                # Retry if the repository is locked: the learner may be running git too.
                if ".lock" not in str(problem) or time.monotonic() > deadline:
                    return False
                time.sleep(0.05)

    def last_commit_with(self, exercise: Exercise) -> str:
        """Returns the newest commit whose file has all of the exercise's functions, or ""."""
        with contextlib.suppress(Failure, OSError):  # There is no commit yet.
            for commit in self._git("log", "--format=%h", "--diff-filter=AM", "--",
                                    exercise.source).split():
                text = self._git("show", f"{commit}:{exercise.source}")
                if len(written.find_in(text, exercise)) == len(exercise.functions):
                    return commit
        return ""

    def _git(self, *arguments: str) -> str:
        """Runs git in mine/, and returns its output. Ctrl-C can't interrupt git half-way: git has a
        session of its own, and this method waits for it even after an exception."""
        environment = {name: value for name, value in os.environ.items()
                       if not name.startswith("GIT_")}
        # A commit gets this default author, unless the learner has configured git.
        identity = ["-c", "user.name=learner", "-c", "user.email=learner@localhost"]
        if arguments[0] != "commit" or self._has_identity():
            identity = []
        with subprocess.Popen([*_GIT, *identity, *arguments], cwd=self.path,
                              text=True, errors="replace", env=environment,
                              start_new_session=True, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE) as git:
            try:
                output, errors = git.communicate()
            except BaseException:
                git.communicate()
                raise
        if git.returncode != 0:
            raise Failure(f"git {arguments[0]}: {errors.strip()}")
        return output

    def _has_identity(self) -> bool:
        try:
            return bool(self._git("config", "user.email"))
        except Failure:
            return False

    def _remove_stale_lock(self) -> None:
        """Deletes the lock that a killed git process has left, which would block all commits."""
        lock = self.path / ".git" / "index.lock"
        try:
            if time.time() - lock.stat().st_mtime > _STALE_LOCK_SECONDS:
                lock.unlink()
        except FileNotFoundError:
            pass


def _empty_file(exercise: Exercise) -> str:
    """Returns the text of a learner's file that has no functions yet."""
    return (f"// Your functions of {exercise.stage}/{exercise.file}. All others "
            "are the course's.\n"
            f'#include "{written.head_name(exercise.file)}"\n\nnamespace raft {{\n\n'
            "}  // namespace raft\n")


def comment_above(course: Course, exercise: Exercise, name: str) -> str:
    """Returns the // comment that goes above the function `name` in the learner's file.

    It has the exercise's title, and, above the first function, the task and the declarations that
    it needs. In a whole-file exercise, each function gets its contract instead.
    """
    is_first = name == exercise.functions[0]
    task = "\n  - ".join([exercise.task, *exercise.rules]) if is_first else ""
    if exercise.is_whole_file:
        paragraphs = [task, contracts.contract(course, exercise, name)]
    else:
        paragraphs = [f"{exercise.id} {exercise.title} ({exercise.paper})", task,
                      _declarations_for(course, exercise) if task else ""]
    text = "\n\n".join(filter(None, paragraphs))
    lines = [piece for line in text.split("\n") for piece in _wrapped(line)] if text else []
    return "".join(f"// {line}".rstrip() + "\n" for line in lines)


def _declarations_for(course: Course, exercise: Exercise) -> str:
    """Returns the task's paragraph "You have:", which lists the types and members that the
    solution uses; or "" if it would be empty."""
    lines = []
    for owner, members in given.types_of(course, exercise):
        lines.append(f"  {owner}")
        lines += [f"    {member}" for member in members.split("; ")]
    return "\n".join(["You have:", *lines]) if lines else ""


def _wrapped(line: str) -> list[str]:
    """Wraps a comment's line. An indented line continues with two more spaces."""
    indent = len(line) - len(line.lstrip()) + 2 if line.startswith("  ") else 0
    return textwrap.wrap(line, _COMMENT_COLUMNS, subsequent_indent=" " * indent) or [""]
