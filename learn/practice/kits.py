"""Builds a stage's programs with the learner's functions in them, from kits: see kit.bzl."""
from __future__ import annotations

import contextlib
import dataclasses
import fcntl
import hashlib
import json
import os
import pathlib
import re
import signal
import subprocess
import tempfile
import time
from collections.abc import Callable, Collection, Iterator

from learn.bzl_tables import defines_of, include_path_of_copies
from learn.practice import limits
from learn.practice.course import Course
from learn.practice.mine import write_atomically
from learn.practice.written import head_name

# The warnings of tools/cc.bzl, but without -Werror: an unused variable must not stop a learner.
WARNINGS = ["-Wall", "-Wextra", "-Wno-unused-parameter", "-Wno-unused-function",
            "-Werror=return-type"]
_POLL_SECONDS = 0.05
_PROGRESS = re.compile(r"^\[([\d,]+) / ([\d,]+)\]")


# Each learner's file gets these includes: for debugging, the algorithms, std::function and
# std::views.
_EXTRA_INCLUDES = "".join(f"#include <{name}>\n"
                          for name in ("algorithm", "cassert", "functional", "iostream", "ranges"))


class BuildError(Exception):
    """A build has failed. The message is the output of Bazel, the compiler or the linker."""


@dataclasses.dataclass(frozen=True)
class Kit:
    """One program, ready to be linked."""
    program: str             # its name
    link: pathlib.Path       # the file with the linker's arguments
    suites: tuple[str, ...]  # the test suites in the program; for a hunt, the name of its core

    def has_source(self, file: str) -> bool:
        """Whether the program contains a source file of this name.

        Most sources are part of a layer (tools/cc.bzl), which is compiled from one generated
        file, NAME_source.cc, that includes them all.
        """
        file = pathlib.Path(file).name
        # The line of an object file is like .../bin/PACKAGE/_objs/TARGET/NAME.pic.o.
        for line in self.link.read_text().splitlines():
            name = pathlib.Path(line).name.removesuffix(".pic.o")
            package = line.partition("/bin/")[2].partition("/_objs/")[0]
            layer = self.link.parents[1] / package / f"{name}.cc"
            if name == pathlib.Path(file).stem or (
                    name.endswith("_source") and layer.exists()
                    and f'/{file}"\n' in layer.read_text()):
                return True
        return False


@dataclasses.dataclass(frozen=True)
class Kits:
    """The kits of one target practice_NAME, such as all that an exercise needs."""
    stage: str
    copts: tuple[str, ...]  # the compiler's options with which Bazel built them
    kits: tuple[Kit, ...]
    root: pathlib.Path  # Bazel's execution root, to which the paths in a kit are relative


class Bazel:
    """Builds kits in the source tree at `root`, one after the other."""

    def __init__(self, root: pathlib.Path) -> None:
        self.root = root
        self._process: subprocess.Popen[str] | None = None

    def build(self, stage: str, name: str,
              on_progress: Callable[[str], None] = lambda text: None) -> Kits:
        """Builds and loads //STAGE:practice_NAME. Calls `on_progress` with each status line."""
        # Bazel gets a session of its own, so that Ctrl-C reaches only ./practice.
        process = self._process = subprocess.Popen(
            ["bazel", "build", "--color=no", "--curses=no",
             "--show_progress_rate_limit=1", f"//{stage}:practice_{name}"],
            cwd=self.root, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE, text=True, errors="replace",
            start_new_session=True)
        assert process.stderr is not None
        lines: list[str] = []
        try:
            for line in process.stderr:
                lines.append(line)
                done = _PROGRESS.match(line)
                if done:
                    on_progress(f"{done[1]} of {done[2]}")
                elif "Another command" in line:
                    on_progress("waiting for another Bazel command")
            if process.wait() != 0:
                raise BuildError("".join(
                    line for line in lines if not _PROGRESS.match(line)))
        finally:
            self.stop()
            process.wait()
        return self.load(stage, name)

    def stop(self) -> None:
        """Interrupts the running build, at most once: three interrupts would kill Bazel's
        server."""
        process, self._process = self._process, None
        if process is not None and process.poll() is None:
            process.send_signal(signal.SIGINT)

    def load(self, stage: str, name: str) -> Kits:
        output = self.root / "bazel-bin"
        if not output.exists():  # ./play or ./check has just removed the link
            info = subprocess.run(["bazel", "info", "bazel-bin"], cwd=self.root,
                                  capture_output=True, text=True, check=False)
            output = pathlib.Path(info.stdout.strip())
        return load_kits((output / stage / f"practice_{name}.json").resolve(), stage)


def load_kits(table: pathlib.Path, stage: str) -> Kits:
    """Reads practice_NAME.json, whose paths are relative to Bazel's execution root."""
    try:
        content = json.loads(table.read_text(encoding="utf-8"))
    except FileNotFoundError:
        raise BuildError(f"{table} is not there") from None
    base = pathlib.Path(str(table).split("/bazel-out/")[0])
    return Kits(stage, tuple(content["copts"]), tuple(
        Kit(kit["program"], base / kit["link"], tuple(kit["suites"]))
        for kit in content["kits"]), base)


class Workbench:
    """Runs the compiler and the linker. `work` is a directory for files that can be rebuilt."""

    def __init__(self, course: Course, work: pathlib.Path) -> None:
        self.course = course
        self.work = work
        self._running: set[subprocess.Popen[str]] = set()

    @contextlib.contextmanager
    def locked(self) -> Iterator[None]:
        """Holds a lock on `work`, so that a second ./practice can't run a check meanwhile."""
        with open(self.work / "lock", "w", encoding="ascii") as file:
            while True:
                try:
                    fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
                    break
                except BlockingIOError:
                    limits.watch()
                    time.sleep(_POLL_SECONDS)
            yield

    def stop(self) -> None:
        """Terminates the running compilers and linkers. Another thread may call it."""
        for process in list(self._running):
            process.terminate()

    def include_flags(self, kits: Kits) -> list[str]:
        # Bazel's output directory, which has the generated headers.
        out = str(kits.kits[0].link).split("/bin/")[0] + "/bin"
        root = self.course.root
        folders = [root / folder for folder in include_path_of_copies(kits.stage, root)]
        places = [self._headers(kits.stage), root, out, *folders, kits.root]
        return [*(word for place in places for word in ("-iquote", str(place))),
                "-isystem", f"{out}/{kits.stage}",
                *(f"-D{define}" for define in defines_of(kits.stage))]

    def flags(self, kits: Kits) -> list[str]:
        return [*kits.copts, "-std=c++23", "-fPIC", "-O0", *WARNINGS,
                # With DWARF 5, addr2line 2.40 misses the file's name in a #line.
                "-gdwarf-4", "-g1",
                # Undefined behaviour, such as back() of an empty vector, could pass by luck.
                "-D_GLIBCXX_ASSERTIONS",
                # So could an index beyond an array's end.
                "-fsanitize=bounds", "-fsanitize-undefined-trap-on-error",
                *self.include_flags(kits)]

    def _headers(self, stage: str) -> pathlib.Path:
        return self.work / "headers" / stage

    def head(self, stage: str, file: str) -> pathlib.Path:
        """Returns the path of the head, whose text Course.head() makes."""
        return self._headers(stage) / head_name(file)

    def write_head(self, stage: str, file: str) -> pathlib.Path:
        """Writes the head unless it is up to date, and returns its path."""
        head = self.head(stage, file)
        text = (_EXTRA_INCLUDES + self.course.head(stage, file)).encode()
        if not head.exists() or head.read_bytes() != text:
            write_atomically(head, text)
        return head

    def precompile(self, kits: Kits, file: str,
                   in_use: pathlib.Path | None = None) -> None:
        """Precompiles the file's head, unless that is up to date.

        This takes some seconds once, and saves about a second in each check. Precompiled headers
        are large, so all others are deleted, except that of the head `in_use`.
        """
        head = self.write_head(kits.stage, file)
        result, digest_file = _precompiled(head), head.with_suffix(".made_of")
        command = ["g++", *self.flags(kits), "-x", "c++-header", str(head)]
        # The digest covers all included text and its paths. Otherwise a copy of the course would
        # keep using a precompiled header with the original's classes.
        # These options only preprocess, and keep the macros' definitions.
        text, _ = self._run([*command, "-E", "-dD"])
        digest = hashlib.sha256(f"{command} {text}".encode()).hexdigest()
        if result.exists() and digest_file.exists() and digest_file.read_text() == digest:
            return
        for other in self.work.glob("headers/**/*.gch"):
            if in_use is None or other != _precompiled(in_use):
                other.unlink(missing_ok=True)
        with tempfile.TemporaryDirectory(dir=self.work) as scratch:
            unfinished = pathlib.Path(scratch) / result.name
            self._run([*command, "-o", str(unfinished)])
            digest_file.write_text(digest)
            os.replace(unfinished, result)

    def compile(self, kits: Kits, source: pathlib.Path,
                result: pathlib.Path) -> str:
        """Compiles `source` into the object file `result`, and returns the compiler's warnings."""
        _, warnings = self._run([
            "g++", *self.flags(kits), "-fdiagnostics-color=never", "-c", str(source),
            "-o", str(result)])
        return warnings

    def link(self, kits: Kits, kit: Kit, objects: dict[str, pathlib.Path],
             result: pathlib.Path) -> None:
        """Links the kit's program as Bazel does, but with the functions of `objects` in place of
        the course's. `objects` maps the name of a course's source to an object file; an object is
        left out if the program lacks that source."""
        replacements = [str(path) for file, path in objects.items()
                if kit.has_source(file)]
        self._run(["g++", "-o", str(result), *replacements, f"@{kit.link}"],
                  cwd=kits.root)

    def defined_in(self, object_file: pathlib.Path) -> dict[str, str]:
        """Returns the symbols that the object exports: demangled names by mangled name."""
        def nm(flag: str) -> list[str]:
            output, _ = self._run(["nm", "--no-sort", "--defined-only", "--extern-only", flag,
                                   str(object_file)])
            return output.replace("[abi:cxx11]", "").splitlines()

        symbols = {}
        for mangled, demangled in zip(nm("--no-demangle"), nm("--demangle")):
            _address, kind, name = demangled.split(" ", 2)
            # Only code (T) and data (D, B) count. Weak symbols are inline functions or
            # templates, and for those the linker takes the course's definition.
            if kind in "TDB":
                symbols[mangled.split()[2]] = name
        return symbols

    def hide_helpers(self, object_file: pathlib.Path, names: Collection[str]) -> None:
        """Makes each symbol of the object local, unless its name begins with one of `names`.
        Otherwise a learner's helper, or main(), could replace a function of the same name in the
        course or its tests."""
        hidden = [f"--localize-symbol={symbol}"
                  for symbol, name in self.defined_in(object_file).items()
                  if not name.startswith(tuple(names))]
        self._run(["objcopy", *hidden, str(object_file)])

    def _run(self, command: list[str],
             cwd: pathlib.Path | None = None) -> tuple[str, str]:
        """Runs the command, and returns its stdout and stderr. Raises BuildError if it fails."""
        self.work.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=self.work) as scratch:
            process = subprocess.Popen(
                command, cwd=cwd, text=True, errors="replace",
                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
                env={**os.environ, "TMPDIR": scratch, "LC_ALL": "C.UTF-8"})
            self._running.add(process)
            try:
                output, errors = process.communicate()
            finally:
                self._running.discard(process)
                process.kill()
        if process.returncode != 0:
            raise BuildError(output + errors)
        return output, errors


def _precompiled(head: pathlib.Path) -> pathlib.Path:
    return head.with_suffix(".h.gch")
