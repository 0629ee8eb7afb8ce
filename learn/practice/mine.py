"""What the learner has written: mine/, a git repository of its own.

mine/STAGE/FILE.cc has only the learner's functions. This adds functions to such
a file, and commits. It never changes or removes a line, but for start_over(),
which commits first. Each write is atomic: a full disk or Ctrl-C leaves the file
as it was.
"""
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

from learn.practice import contracts, earlier, functions, given, written
from learn.practice.course import Course, Exercise, Failure

BUILD = ".build"  # What the tool can make again: below mine/, not committed.
_UNFINISHED = ".practice-"  # begins the name of a file that is being written
_IGNORED = f"/{BUILD}/\n/compile_commands.json\n{_UNFINISHED}*\n"
_LOCK_SECONDS = 3
_STALE_LOCK_SECONDS = 60
_STALE_SCRATCH_SECONDS = 3600
_GIT = ["git", "-c", "core.hooksPath=/dev/null", "-c", "commit.gpgSign=false",
        "-c", "safe.directory=*", "-c", "gc.autoDetach=false"]


@dataclasses.dataclass(frozen=True)
class Source:
    """A learner's file as an editor has saved it."""
    text: str
    mark: bytes = b""    # a byte-order mark
    newline: str = "\n"

    @staticmethod
    def read(path: pathlib.Path) -> "Source":
        data = path.read_bytes()
        if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
            raise Failure(f"{path} is saved as UTF-16, which the compiler can't "
                          "read; save it as UTF-8")
        mark = codecs.BOM_UTF8 if data.startswith(codecs.BOM_UTF8) else b""
        text = data[len(mark):].decode("utf-8", "surrogateescape")
        return Source(text, mark, "\r\n" if "\r\n" in text else "\n")


Stamp = tuple[int, int, int]


def stamp(path: pathlib.Path) -> Stamp | None:
    """Another one after each save; None while there is no file. Some file systems
    count time in steps of two seconds, so the content counts, too."""
    content = b""
    try:
        status = path.stat()
        with contextlib.suppress(PermissionError):  # whoever needs it will say so
            content = path.read_bytes()
    except FileNotFoundError:
        return None
    return status.st_ino, status.st_mtime_ns, hash(content)


class SavedMeanwhile(Exception):
    """Somebody has changed a file that was about to be replaced."""


def write_atomically(path: pathlib.Path, data: bytes,
                     is_current: Callable[[], bool] = lambda: True) -> None:
    """The file has its old content or the new one, whatever happens. Asks
    `is_current` at the last moment."""
    path = path.resolve()  # a link stays one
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
    """The directory mine/ at `path`."""

    def __init__(self, path: pathlib.Path, course: Course) -> None:
        self.path = path
        self.course = course
        self.build = path / BUILD

    def prepare(self) -> None:
        """Makes the directory and its repository, if need be."""
        self.build.mkdir(parents=True, exist_ok=True)
        ignored = self.path / ".gitignore"
        if not ignored.exists():
            write_atomically(ignored, _IGNORED.encode())
        if not (self.path / ".git").exists():
            # All of it or nothing: git takes half a repository for none.
            with tempfile.TemporaryDirectory(dir=self.build) as new:
                self._git("init", "--quiet", "--template=", new)
                os.rename(pathlib.Path(new) / ".git", self.path / ".git")
        for left in self.path.glob(f"stage*/**/{_UNFINISHED}*"):
            left.unlink(missing_ok=True)  # by a tool that was killed
        for left in self.build.glob("tmp*"):
            if time.time() - left.stat().st_mtime > _STALE_SCRATCH_SECONDS:
                shutil.rmtree(left, ignore_errors=True)

    def file(self, exercise: Exercise) -> pathlib.Path:
        return self.path / exercise.source

    def text(self, exercise: Exercise) -> str:
        """What the learner's file holds now: "" while it can't be read."""
        try:
            return Source.read(self.file(exercise)).text
        except (OSError, Failure):
            return ""

    def renamed(self, exercise: Exercise) -> list[str]:
        """The learner's functions that the course does not have, or no longer."""
        text = self.text(exercise)
        keys = {functions.key_of(name) for name
                in self.course.shipped(exercise.stage, exercise.file)}
        return [one.signature for one in written.courses_functions(
            self.course, exercise, text) if earlier.today(one.key) not in keys]

    def text_of(self, exercise: Exercise) -> str:
        """What the learner has written for the exercise."""
        return written.written_for(self.course, exercise, self.text(exercise))

    def texts_of(self, exercise: Exercise) -> list[str]:
        """The same, and what it was if the course's file had other functions then."""
        text = self.text(exercise)
        then = written.courses_functions(self.course, exercise, text)
        return [self.text_of(exercise)] + [
            written.written_for(self.course, exercise, text, then)] * exercise.is_whole_file

    def line_of(self, exercise: Exercise) -> int:
        """Where the first of the exercise's functions begins: its body."""
        text = self.text(exercise)
        found = written.find_in(text, exercise)
        if not found:
            return 1
        return text.count("\n", 0, next(iter(found.values())).body_start) + 2

    def open(self, exercise: Exercise) -> bool:
        """Puts those of the exercise's functions into the file that it lacks.
        Returns whether it lacked any."""
        start = self.course.start(exercise)

        def add(source: Source) -> str:
            there = written.find_in(source.text, exercise)
            missing = [name for name in exercise.functions if name not in there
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
        """Replaces the learner's functions by what the exercise begins with. The
        former ones are in git; without that, nothing is changed."""
        start = self.course.start(exercise)

        def replace(source: Source) -> str:
            text = source.text
            found = written.find_in(text, exercise)
            for name in sorted(found, key=lambda one: -found[one].start):
                one = found[name]
                new = f"{name} {{\n{start[name]}}}".replace("\n", source.newline)
                if one.key == functions.key_of(name):  # in the learner's layout
                    new = text[one.start:one.body_start] + new[len(name) + 2:]
                text = text[:one.start] + new + text[one.end:]
            return text

        self.change(exercise, "starts over", replace, needs_git=True)

    def change(self, exercise: Exercise, why: str,
               change: Callable[[Source], str], needs_git: bool = False) -> bool:
        """Commits the learner's file, and replaces it by what `change` makes of
        it. If it is saved meanwhile, begins again. Returns whether anything has
        changed."""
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
                saved = source.mark + text.encode("utf-8", "surrogateescape")
                write_atomically(path, saved, lambda: stamp(path) == before)
                return True
            except SavedMeanwhile:
                pass

    def _insert(self, text: str, exercise: Exercise, name: str, body: str,
                newline: str) -> str:
        """The text with one more function, in the course's order."""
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
        """Commits all that is there. Returns whether git has it now."""
        deadline = time.monotonic() + _LOCK_SECONDS
        while True:
            try:
                self._remove_stale_lock()
                self._git("add", "--all")
                if self._git("status", "--porcelain"):
                    self._git("commit", "--quiet", "--no-verify", "-m", message)
                return True
            except (Failure, OSError) as problem:
                # The learner, too, may use git there.
                if ".lock" not in str(problem) or time.monotonic() > deadline:
                    return False
                time.sleep(0.05)

    def last_commit_with(self, exercise: Exercise) -> str:
        """The newest commit whose file has all of the exercise's functions; "" if none has."""
        with contextlib.suppress(Failure, OSError):  # There is no commit yet.
            for commit in self._git("log", "--format=%h", "--diff-filter=AM", "--",
                                    exercise.source).split():
                text = self._git("show", f"{commit}:{exercise.source}")
                if len(written.find_in(text, exercise)) == len(exercise.functions):
                    return commit
        return ""

    def _git(self, *arguments: str) -> str:
        """Ctrl-C does not end it half-way: it has a session of its own, and this
        waits for it."""
        environment = {name: value for name, value in os.environ.items()
                       if not name.startswith("GIT_")}
        # Whoever has told git a name is its author.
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
        """That of a git which was killed would stop all later ones."""
        lock = self.path / ".git" / "index.lock"
        try:
            if time.time() - lock.stat().st_mtime > _STALE_LOCK_SECONDS:
                lock.unlink()
        except FileNotFoundError:
            pass


def _empty_file(exercise: Exercise) -> str:
    return (f"// Your functions of {exercise.stage}/{exercise.file}. All others "
            "are the course's.\n"
            f'#include "{written.head_name(exercise.file)}"\n\nnamespace raft {{\n\n'
            "}  // namespace raft\n")


def comment_above(course: Course, exercise: Exercise, name: str) -> str:
    """What stands above a function that the learner is to write."""
    title = "" if exercise.is_whole_file else (
        f"{exercise.id} {exercise.title} ({exercise.paper})")
    is_first = name == exercise.functions[0]
    task = "\n  - ".join([exercise.task, *exercise.rules]) if is_first else ""
    said = contracts.contract(course, exercise, name) if exercise.is_whole_file else ""
    types = given.types_of(course, exercise) if task and not exercise.is_whole_file else []
    have = "".join("\n    ".join([f"\n  {owner}", *members.split("; ")]) for owner, members in types)
    parts = [part for part in [title, task, said, have and f"You have:{have}"] if part]
    lines = "\n\n".join(parts).split("\n") if parts else []
    wrapped = [piece for line in lines
               for piece in textwrap.wrap(line, 77, subsequent_indent=" " * (
                   2 + len(line) - len(line.lstrip())) * line.startswith("  ")) or [""]]
    return "".join(f"// {line}".rstrip() + "\n" for line in wrapped)
