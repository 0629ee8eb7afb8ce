"""Compiles a stage's playground to WebAssembly, for engine.js: as it is, and with the change of
each question that has one. The files that no question changes are compiled once."""
import functools
import hashlib
import pathlib

from learn.path import predictions, site
from learn.practice.breaking import changed_files
from learn.practice.experiments import Change
from learn.web.builder import (COURSE, ROOT, SERVER, STAGES, Builder, Mutant, Object, core_of,
                               files)

_NOT_FOR_PAGES = ("_test.cc", "_main.cc", "_process.cc")
_WITHOUT_LOG = ("/naive_cluster.cc",)
_WITH_LOG = ("/clients.cc", "/cluster.cc", "/election.cc", "_story.cc", "/view.cc", "/votes.cc")
# A crash leaves the stack as it is, so the page resets it. The engine prints no fraction.
_LINKED_WITH = ("-Wl,--export=__stack_pointer", "-lc-printscan-no-floating-point")

PLAYABLE: list[str] = COURSE["stages_with"]("peers")


def name_of(stage: int, changes: list[Change]) -> str:
    """Of the program's file."""
    return f"stage{stage}{'-' + _digest(repr(changes)) if changes else ''}.wasm"


def engine_of(builder: Builder, stage: str) -> dict[str, Object]:
    """All but the stage's core, by the names that book/write/page/compiler.js knows."""
    has_log = stage in COURSE["LOG_STAGES"]
    left_out = _NOT_FOR_PAGES + (_WITHOUT_LOG if has_log else _WITH_LOG)
    own = [one for one in files("learn/playground/*.cc") if not one.endswith(left_out)]
    units = {"playground.o": [*own, "book/live/playground/playground_page.cc"]}
    if has_log:
        units["server.o"] = files(SERVER)
    return {name: builder.compile(f"playground/{stage}/{name}", stage, sources)
            for name, sources in units.items()}


def build(builder: Builder, stage: str, out: pathlib.Path) -> list[Object]:
    """Begins to write the stage's programs into the directory `out`."""
    number = STAGES.index(stage)
    programs = {name_of(number, changes): changed_files(site.COURSE, changes)
                for changes in [[], *_changes_of_questions(number)]}
    apart = sorted({path for texts in programs.values() for path in texts})
    shared = [*engine_of(builder, stage).values(), builder.compile(
        f"playground/{stage}/core.o", stage, [one for one in core_of(stage) if one not in apart])]

    @functools.cache
    def compile_apart(path: str, text: str | None) -> Object:
        name = f"playground/{stage}/{pathlib.Path(path).stem}-{_digest(text or path)}.o"
        return builder.compile(name, stage, [path], mutant=Mutant(path, text) if text else None)

    return [builder.shrink(out / name, builder.link(
        out / name, shared + [compile_apart(one, texts.get(one)) for one in apart],
        *_LINKED_WITH)) for name, texts in programs.items()]


def _changes_of_questions(stage: int) -> list[list[Change]]:
    return [question.changes for page in files("{docs,stage*}/*.md")
            for question in predictions.find((ROOT / page).read_text(encoding="utf-8"))
            if question.run and question.run.stage == stage and question.changes]


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:8]
