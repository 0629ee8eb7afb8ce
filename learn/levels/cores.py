"""Compiles the cores of the levels (see README.md) to WebAssembly.

A core is servers.cc linked with a stage's Raft code: either the correct code, or a mutant, which
has one deliberate bug from tests/sim/mutants/mutants.bzl. The files that no mutant changes are
compiled once for each stage, so each mutant costs only one more compilation and a link.
"""
import difflib
import json
import pathlib
from concurrent.futures import Future
from typing import Any

from learn.bzl_tables import LOG_STAGES, ROOT, STAGES
from learn.web.builder import SERVER, Builder, Object, core_of, files, mutant_of

HERE = pathlib.Path(__file__).resolve().parent
LEVELS = json.loads((HERE / "page/levels.json").read_text(encoding="utf-8"))

# An element of levels.json. README.md lists its fields.
Level = dict[str, Any]


def cores_of(level: Level) -> dict[str, int]:
    """Maps the names of the level's cores, the played one and the correct one, to their stages."""
    played, correct = level["stage"], level.get("fixed_in", level["stage"])
    return {level.get("mutant", f"stage{played}"): played, f"stage{correct}": correct}


def fix_of(level: Level) -> dict[str, Any]:
    """Returns the file of the level's bug, and the lines of a diff that fixes it."""
    mutant = mutant_of(STAGES[level["stage"]], level["mutant"])
    right = (ROOT / mutant.path).read_text(encoding="utf-8")
    diff = list(difflib.unified_diff(mutant.text.split("\n"), right.split("\n"), n=4))
    body = diff[3:]  # Skips the two file names, and the "@@" line of the first hunk.
    return {"file": mutant.path, "lines": ["  …" if line[0] == "@" else line for line in body]}


def build(builder: Builder, out: pathlib.Path, levels: list[Level]) -> dict[str, Future[str]]:
    """Starts building the levels' cores into `out`, in order. Returns futures by file name."""
    shared: dict[str, Object] = {}  # By stage: a future of the object file of the unchanged code.
    programs = {}
    stage_of_core: dict[str, int] = {}
    for level in levels:
        stage_of_core.update(cores_of(level))
    for name, number in stage_of_core.items():
        stage = STAGES[number]
        mutants = {one["mutant"]: mutant_of(stage, one["mutant"])
                   for one in LEVELS if one["stage"] == number and "mutant" in one}
        mutated = sorted({one.path for one in mutants.values()})
        if stage not in shared:
            # servers.cc reads private members, hence the flag.
            sources = core_of(stage) + (files(SERVER) if stage in LOG_STAGES else [])
            shared[stage] = builder.compile(f"levels/{stage}.o", stage, [
                *(one for one in sources if one not in mutated), "learn/levels/servers.cc"],
                "-fno-access-control")
        own = [builder.compile(f"levels/{name}.o", stage, mutated, "-fno-access-control",
                               mutant=mutants.get(name))] if mutated else []
        # A failed CHECK traps without unwinding the stack, so the page resets the stack pointer.
        programs[f"{name}.wasm"] = builder.link(out / f"{name}.wasm", [*own, shared[stage]],
                                                "-Wl,--export=__stack_pointer")
    return programs
