"""Compiles the levels' cores to WebAssembly: each stage as it is, and with each bug.

The files of a stage in which no level has a bug are compiled once. So a core with a bug
costs one more compilation and a link.
"""
import difflib
import json
import os
import pathlib
import runpy
import shlex
import subprocess
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
LEVELS = json.loads((HERE / "page/levels.json").read_text(encoding="utf-8"))
_MUTANTS = runpy.run_path(str(ROOT / "tests/sim/mutants.py"))
NO_COMPILER = 3  # the exit status of book/live/clang.sh

Level = dict[str, Any]


def shell(command: str, text: str = "") -> str:
    """Runs a command that may use the functions of book/live/clang.sh."""
    return subprocess.run(
        ["bash", "-c", "set -euo pipefail; source book/live/clang.sh; " + command],
        cwd=ROOT, input=text, text=True, stdout=subprocess.PIPE, check=True).stdout


def cores_of(level: Level) -> dict[str, int]:
    """The stage of the core that is played, and of the one that the replay shows beside it."""
    played, correct = level["stage"], level.get("fixed_in", level["stage"])
    return {level.get("mutant", f"stage{played}"): played, f"stage{correct}": correct}


def _mutants_of(stage: int) -> dict[str, dict[str, Any]]:
    """Those that levels have, by name. Each gets the `path` of its file."""
    names = {level.get("mutant") for level in LEVELS if level["stage"] == stage}
    table = _MUTANTS["mutants_of"](ROOT / "tests/sim/mutants.bzl", f"stage{stage}")
    return {one["name"]: one | {"path": next(ROOT.glob(f"stage{stage}_*/*/{one['file']}"))}
            for one in table if one["name"] in names}


def _mutated(mutant: dict[str, Any]) -> str:
    text: str = _MUTANTS["mutate"](mutant, mutant["path"].read_text(encoding="utf-8"))
    return text


def fix_of(level: Level) -> dict[str, Any]:
    """The lines in which the correct code differs from the level's bug, and some around them."""
    mutant = _mutants_of(level["stage"])[level["mutant"]]
    right = mutant["path"].read_text(encoding="utf-8")
    lines = list(difflib.unified_diff(_mutated(mutant).split("\n"), right.split("\n"), n=4))
    return {"file": str(mutant["path"].relative_to(ROOT)),
            "lines": ["  …" if one[0] == "@" else one for one in lines[3:]]}


class Builder:
    """Builds cores into the directory `out`, in the order in which they are asked for."""

    def __init__(self, out: pathlib.Path, work: pathlib.Path) -> None:
        self._out, self._work = out, work
        self._compilers = ThreadPoolExecutor(os.cpu_count())
        self._linker = ThreadPoolExecutor(1)  # It waits for the compilers.
        self._shared: dict[int, Future[pathlib.Path]] = {}

    def build(self, name: str, stage: int) -> Future[None]:
        mutants = _mutants_of(stage)
        apart = {one["path"]: one["path"] for one in mutants.values()}
        if stage not in self._shared:
            listed = shell(f"sources_of_core {stage}; if has {stage} log; then sources_of_server; fi")
            others = [pathlib.Path(one) for one in listed.split() if ROOT / one not in apart]
            self._shared[stage] = self._compile(stage, f"shared{stage}", [*others, HERE / "servers.cc"])
        if name in mutants:
            source = apart[mutants[name]["path"]] = self._work / f"{name}.cc"
            source.write_text(_mutated(mutants[name]), encoding="utf-8")
        own = [self._compile(stage, name, list(apart.values()))] if apart else []
        return self._linker.submit(self._link, name, [*own, self._shared[stage]])

    def stop(self) -> None:
        """Waits for what has begun, and begins nothing else."""
        self._compilers.shutdown(cancel_futures=True)
        self._linker.shutdown(cancel_futures=True)

    def _compile(self, stage: int, name: str, sources: list[pathlib.Path]) -> Future[pathlib.Path]:
        target = self._work / f"{name}.o"
        folders = [f"-iquote{one['path'].parent}" for one in _mutants_of(stage).values()]

        def run() -> pathlib.Path:
            shell(shlex.join(["compile", str(stage), str(target), "-fno-access-control", *folders]),
                  "".join(f"{source}\n" for source in sources))
            return target
        return self._compilers.submit(run)

    def _link(self, name: str, objects: list[Future[pathlib.Path]]) -> None:
        part = self._out / f"{name}.part"
        # A failed CHECK leaves the stack as it is, so the page resets it.
        shell(shlex.join(["link_for_page", str(part), "-Wl,--export=__stack_pointer",
                          *(str(one.result()) for one in objects)]))
        part.rename(part.with_suffix(".wasm"))
