"""Builds a stage's programs with the learner's functions in them.

Bazel builds a kit once, see kit.bzl. From then on a save costs one small
compilation, with a precompiled header, and one link.
"""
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

from learn.practice import limits
from learn.practice.course import Course
from learn.practice.mine import write_atomically
from learn.practice.written import head_name

# As tools/cc.bzl has them, but for -Werror: an unused variable stops nobody.
WARNINGS = ["-Wall", "-Wextra", "-Wno-unused-parameter", "-Wno-unused-function",
            "-Werror=return-type"]
_POLL_SECONDS = 0.05
_PROGRESS = re.compile(r"^\[([\d,]+) / ([\d,]+)\]")


# A learner need not include these: to see what a function does, and for views.
_USEFUL = "#include <cassert>\n#include <iostream>\n#include <ranges>\n"


class BuildError(Exception):
    """What the compiler or the linker says."""


@dataclasses.dataclass(frozen=True)
class Kit:
    program: str
    link: pathlib.Path
    suites: tuple[str, ...]

    def has_source(self, file: str) -> bool:
        """Whether the program has a file of this name: in a layer, as a rule."""
        file = pathlib.Path(file).name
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
    """What Bazel has built for an exercise."""
    stage: str
    copts: tuple[str, ...]
    kits: tuple[Kit, ...]
    root: pathlib.Path  # where their paths begin


class Bazel:
    """Builds kits in the source tree at `root`, one after the other."""

    def __init__(self, root: pathlib.Path) -> None:
        self.root = root
        self._process: subprocess.Popen[str] | None = None

    def build(self, stage: str, name: str,
              say: Callable[[str], None] = lambda text: None) -> Kits:
        """Builds practice_NAME; `say` hears how far it is."""
        # In a session of its own: Ctrl-C is for the one who pressed it.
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
                    say(f"{done[1]} of {done[2]}")
                elif "Another command" in line:
                    say("waiting for another Bazel command")
            if process.wait() != 0:
                raise BuildError("".join(
                    line for line in lines if not _PROGRESS.match(line)))
        finally:
            self.stop()
            process.wait()
        return self.load(stage, name)

    def stop(self) -> None:
        """Bazel's client ends the build when it is interrupted. Three times, and it
        ends Bazel."""
        process, self._process = self._process, None
        if process is not None and process.poll() is None:
            process.send_signal(signal.SIGINT)

    def load(self, stage: str, name: str) -> Kits:
        output = self.root / "bazel-bin"
        if not output.exists():  # ./play or ./check has just removed the link
            said = subprocess.run(["bazel", "info", "bazel-bin"], cwd=self.root,
                                  capture_output=True, text=True, check=False)
            output = pathlib.Path(said.stdout.strip())
        return load_kits((output / stage / f"practice_{name}.json").resolve(), stage)


def load_kits(table: pathlib.Path, stage: str) -> Kits:
    """Reads practice_NAME.json, whose paths begin where Bazel works."""
    try:
        content = json.loads(table.read_text(encoding="utf-8"))
    except FileNotFoundError:
        raise BuildError(f"{table} is not there") from None
    base = pathlib.Path(str(table).split("/bazel-out/")[0])
    return Kits(stage, tuple(content["copts"]), tuple(
        Kit(kit["program"], base / kit["link"], tuple(kit["suites"]))
        for kit in content["kits"]), base)


class Workbench:
    """Compiles and links in `work`; nothing there is worth keeping."""

    def __init__(self, course: Course, work: pathlib.Path) -> None:
        self.course = course
        self.work = work
        self._running: set[subprocess.Popen[str]] = set()

    @contextlib.contextmanager
    def alone(self) -> Iterator[None]:
        """Meanwhile another ./practice, in a second terminal, checks nothing."""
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
        """Ends the compilers that run, in another thread."""
        for process in list(self._running):
            process.terminate()

    def include_flags(self, kits: Kits) -> list[str]:
        out = str(kits.kits[0].link).split("/bin/")[0] + "/bin"
        root = self.course.root
        tops = [root / "operations" / kits.stage, root / kits.stage]
        folders = [path for top in tops for path in sorted(top.glob("*")) if path.is_dir()]
        # The learner's file is in none of the stage's folders, and includes what
        # is beside the course's.
        places = [self._headers(kits.stage), root, out, *tops, *folders, kits.root]
        return [*(word for place in places for word in ("-iquote", str(place))),
                "-isystem", f"{out}/{kits.stage}", f'-DRAFT_STAGE="{kits.stage}"']

    def flags(self, kits: Kits) -> list[str]:
        return ["-std=c++20", *kits.copts, "-fPIC", "-O0", *WARNINGS,
                # With DWARF 5, addr2line 2.40 misses the file's name in a #line.
                "-gdwarf-4", "-g1",
                # What back() of an empty vector finds may be right by luck.
                "-D_GLIBCXX_ASSERTIONS",
                # So may an index after an array's end.
                "-fsanitize=bounds", "-fsanitize-undefined-trap-on-error",
                *self.include_flags(kits)]

    def _headers(self, stage: str) -> pathlib.Path:
        return self.work / "headers" / stage

    def head(self, stage: str, file: str) -> pathlib.Path:
        """The header that the learner's file includes."""
        return self._headers(stage) / head_name(file)

    def write_head(self, stage: str, file: str) -> pathlib.Path:
        head = self.head(stage, file)
        text = (_USEFUL + self.course.head(stage, file)).encode()
        if not head.exists() or head.read_bytes() != text:
            write_atomically(head, text)
        return head

    def precompile(self, kits: Kits, file: str,
                   in_use: pathlib.Path | None = None) -> None:
        """Takes some seconds, and saves one at each save. These files are large:
        beside this one, only that of the head `in_use` stays."""
        head = self.write_head(kits.stage, file)
        result, made_of = _precompiled(head), head.with_suffix(".made_of")
        command = ["g++", *self.flags(kits), "-x", "c++-header", str(head)]
        # All that it includes, and the paths: a precompiled header of a copy of the
        # course would bring its classes to this one.
        text, _ = self._run([*command, "-E", "-dD"])
        digest = hashlib.sha256(f"{command} {text}".encode()).hexdigest()
        if result.exists() and made_of.exists() and made_of.read_text() == digest:
            return
        for other in self.work.glob("headers/**/*.gch"):
            if in_use is None or other != _precompiled(in_use):
                other.unlink(missing_ok=True)
        with tempfile.TemporaryDirectory(dir=self.work) as scratch:
            unfinished = pathlib.Path(scratch) / result.name
            self._run([*command, "-o", str(unfinished)])
            made_of.write_text(digest)
            os.replace(unfinished, result)

    def compile(self, kits: Kits, source: pathlib.Path,
                result: pathlib.Path) -> str:
        """Returns the compiler's warnings."""
        _, warnings = self._run([
            "g++", *self.flags(kits), "-fdiagnostics-color=never", "-c", str(source),
            "-o", str(result)])
        return warnings

    def link(self, kits: Kits, kit: Kit, objects: dict[str, pathlib.Path],
             result: pathlib.Path) -> None:
        """Links a program as Bazel does, but with the objects given, by the
        names of the course's files. Those that it does not have are left out."""
        mine = [str(path) for file, path in objects.items()
                if kit.has_source(file)]
        self._run(["g++", "-o", str(result), *mine, f"@{kit.link}"],
                  cwd=kits.root)

    def defined_in(self, mine: pathlib.Path) -> dict[str, str]:
        """What others see of an object: C++'s names, by the linker's."""
        both = (self._run(["nm", "--no-sort", "--defined-only", "--extern-only", flag,
                           str(mine)])[0].replace("[abi:cxx11]", "").splitlines()
                for flag in ("--no-demangle", "--demangle"))
        # Weak ones are inline, or templates: there the linker takes the course's.
        return {symbol.split()[2]: name.split(" ", 2)[2]
                for symbol, name in zip(*both, strict=True) if name.split()[1] in "TDB"}

    def hide_helpers(self, mine: pathlib.Path, names: Collection[str]) -> None:
        """Leaves others only these functions: a helper may have the name of one that
        the course or its tests call, and main() is theirs, too."""
        hidden = [f"--localize-symbol={symbol}"
                  for symbol, name in self.defined_in(mine).items()
                  if not name.startswith(tuple(names))]
        self._run(["objcopy", *hidden, str(mine)])

    def _run(self, command: list[str],
             cwd: pathlib.Path | None = None) -> tuple[str, str]:
        """Returns what the command writes on stdout and stderr."""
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
