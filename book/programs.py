"""Builds the web site's pages that run C++: python3 -m book.programs DIRECTORY [--sample]

They are live/, a cluster in the console's page; ask/, the quiz; write/, the exercises and hunts;
playground/; and levels/. --sample builds only the part that CI tests: two stages of live/, and one
mutant of ask/.
"""
import contextlib
import gzip
import json
import pathlib
import re
import shutil
import sys
import tempfile

from book import pages
from book.hunt import tables
from book.live.playground import wasm
from book.live.playground.make import make_playground
from book.write import exercises
from learn.bzl_tables import LOG_STAGES, ROOT, STAGES, include_path_of_copies, mutants, what_has
from learn.levels.make import make_levels
from learn.path import site
from learn.web.builder import SERVER, Builder, Object, core_of, digest, files, llvm, mutant_of, run

_CLUSTER = "book/live/live_cluster.cc learn/console/trace_merger.cc tests/sim/run/sim_trace_file.cc"


def _read(path: str | pathlib.Path) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def _fill(out: pathlib.Path, copied: str, written: dict[str, str]) -> None:
    """Copies the files that match the patterns `copied` into `out`, and writes the files `written`,
    given as a text by name."""
    out.mkdir(parents=True, exist_ok=True)
    run("cp", *files(copied), out)
    for name, text in written.items():
        (out / name).write_text(text, encoding="utf-8")


def _starts() -> dict[str, dict[str, str]]:
    """Returns a link to the first step of each length, apart from the front page itself."""
    starts: dict[str, dict[str, str]] = {}
    for step in site.path()[1:]:
        starts.setdefault(step.length, {"href": f"../{site.address(step)}", "stop": step.stop})
    return starts


def _make_live(builder: Builder, out: pathlib.Path, stages: list[str], optimization: str) -> None:
    """Builds live/: the console's page, and a cluster for each of `stages`. That page is also the
    site's front page."""
    known = {one[5]: {"stage": one, "has": what_has(one)} for one in LOG_STAGES}
    scenes = [_read(one) for one in files("learn/console/scenes/*.json")]
    _fill(out, "learn/console/page/* book/live/*.{js,css} learn/web/*.{js,svg} book/opened.js", {
        "api.js": 'export * from "./live_cluster.js";\n',
        "stages.js": f"export const STAGES = {json.dumps(known)}\n"
                     f"export const NEXT = {json.dumps(site.next_of(site.path()[0].id))};\n"
                     f"export const STARTS = {json.dumps(_starts())};\n",
        "scenes.json": "[%s]" % ",".join(one.replace(" processes ", " nodes ")
                                         for one in scenes if "needs_processes" not in one),
        "rules.json": run("python3", "learn/console/paper_rules.py", "docs/paper.md", *STAGES)})
    (out / "console.html").unlink()  # The templates extend it.
    modules = [one.name for one in sorted(out.glob("*.js")) if one.name != "opened.js"]
    pages.write(out / "index.html", "live.html", modules=modules)
    pages.write(out.with_name("index.html"), "live.html", modules=modules, base=f"{out.name}/")
    pages.write(out / "recorded.html", "recorded.html",
                recording=_read("book/live/copy-forgets.json"))
    programs = []
    for stage in reversed(stages):  # The last stages take longest, so they start first.
        sources = files(_CLUSTER) + files(SERVER) + core_of(stage)
        compiled = builder.compile(f"live/{stage}{optimization}.o", stage, sources, optimization)
        programs.append(builder.link(out / f"stage{stage[5]}.wasm", [compiled]))
    for program in programs:
        program.result()  # Waits for the build, and raises its error.


def _make_ask(builder: Builder, out: pathlib.Path, rules: dict[str, str]) -> None:
    """Builds ask/: the quiz with the course's core, and with a mutant for each of `rules`."""
    quiz = next(one for one in site.path() if one.kind == "quiz")
    step = {"title": quiz.title, "place": site.place(quiz), "next": site.next_of(quiz.id)}
    _fill(out, "book/ask/*.{js,css}", {
        "rules.js": f"export const RULES = {json.dumps(rules)};\n"
                    f"export const STEP = {json.dumps(step)};\n"})
    pages.write(out / "index.html", "book/ask/index.html")
    sources = [one for one in files("learn/ask/*.cc") if not re.search("_test|_main|/exam", one)]
    sources += files(f"{STAGES[6]}/raft/*.cc")
    sources += files("book/ask/ask_page.cc learn/web/without_system.cc common/json_writer.cc")
    cores = {"ask": None} | {name: mutant_of(STAGES[6], name) for name in rules}
    programs = []
    for name, mutant in cores.items():
        compiled = builder.compile(f"ask/{name}.o", STAGES[6], sources, "-O1",
                                   f"-I{STAGES[6]}/raft", mutant=mutant)
        programs.append(builder.link(out / f"{name}.wasm", [compiled]))
    for program in programs:
        program.result()


def _simulator() -> list[str]:
    """Returns the sources of one simulated run. A page has no command line and no child processes,
    and does not judge the run's history. trial.cc includes node_calls.cc."""
    left_out = "_test|history_judge|node_calls|sim_(arguments|seeds|shrink)"
    return [one for one in files("tests/sim/{parts,server,run}/*.cc")
            if not re.search(left_out, one)]


def _kit(builder: Builder, stage: str, work: pathlib.Path) -> dict[str, Object]:
    """Starts to compile the objects that a learner's function of this stage is linked with, and
    returns them by path. `work` has the sources that exercises.py has generated. As an
    `overlay`, they take the place of the course's files."""
    kit, has = {}, what_has(stage)
    # The paths of the test suites: `trials` for the socket exercises, and `suites` for the others.
    trials, suites = (_read(work / f"{kind}{stage[5]}").split() for kind in ("trials", "suites"))
    places = [f"-iquote{folder}" for folder in include_path_of_copies(stage)]

    def add(name: str, sources: list[str], *options: str, uses_overlay: bool = True) -> None:
        kit[f"{stage}/{name}.o"] = builder.compile(  # The simulator runs 200 times for a verdict.
            f"kits/{stage}/{name}.o", stage, sources, "-O2", *options,
            overlay=work if uses_overlay else None)

    if trials:  # The socket exercises, and the simulated kernel that judges them.
        add("trials", trials + files(
            "tests/kernel/{calls*,kernel,trial,world}.cc book/write/sandbox.cc",
            "common/net/{socket/tcp,lines/line_connection}.cc",
            "learn/{web/without_system,practice/not_written_yet}.cc"),
            "-isystem", "book/write/linux", "-fno-access-control")
    if not suites:  # The stage has no other exercise that runs in a browser.
        return kit
    # The simulator would miss calls that are inlined: see tests/sim/run/node_calls.h.
    add("core", [*core_of(stage), "learn/practice/not_written_yet.cc"], *places,
        "-finline-hint-functions")
    if stage in wasm.PLAYABLE:
        kit |= {f"{stage}/{name}": built for name, built in wasm.engine_of(builder, stage).items()}
    if stage == STAGES[6]:  # Replays a level against the function: see book/write/page/attack.js.
        add("level", ["learn/levels/servers.cc"], "-fno-access-control", uses_overlay=False)
    if has["log"]:
        add("live", files(_CLUSTER) + files(SERVER), uses_overlay=False)
        places.append("-fwasm-exceptions")  # The simulator's disks throw exceptions.
        add("sim", ["book/write/trial.cc", *_simulator()], *places, "-fno-access-control")
    # The exercises of the last stages change functions that older suites are about.
    older = {"log": "hand_driven", "snapshots": "{raft_paper*_test,compactions}",
             "members": "changing_cluster"}
    suites += [one for what in older if has[what] for one in files(f"tests/paper/{older[what]}.cc")]
    add("tests", sorted(set(suites)), *places)
    return kit


def _hunt_kit(builder: Builder, stage: str, out: pathlib.Path) -> dict[str, Object]:
    """Starts to compile the objects that a learner's tests are linked with, and returns them by
    path. Also writes the course's core into `out`, as an archive."""
    kit, folder = tables.KITS[stage], f"hunt/{stage}"
    options = ["-iquotebook/hunt/stand_ins", "-Ibook/hunt/stand_ins", f"-iquote{stage}/raft"]
    # The runner checks the time limit at each branch, as the learner's tests do, because
    # Cluster::settle() may never return with a faulty core.
    objects = {f"{folder}/runner.o": builder.compile(
        f"{folder}/runner.o", stage, files(kit.sources, "book/hunt/*.cc"), *options,
        "-D_LIBCPP_HARDENING_MODE=_LIBCPP_HARDENING_MODE_DEBUG",
        "-Xclang", "-fsanitize-coverage-type=1", "-Xclang", "-fsanitize-coverage-trace-pc")}
    options += ["-include-pch", str(builder.compile(
        f"{folder}/core.pch", stage, [f"{stage}/raft/raft_node.h"], *options, "-Xclang",
        "-emit-pch", "-Xclang", "-fno-pch-timestamp", "-fpch-instantiate-templates").result())]
    parts = [builder.compile(f"{folder}/{pathlib.Path(one).stem}.o", stage, [one], *options)
             for one in files(f"{stage}/{kit.core}/*.cc")]
    for name in tables.mutants(stage):
        mutant, path = mutant_of(stage, name), f"{folder}/{name}.o"
        objects[path] = builder.compile(path, stage, [mutant.path], *options, mutant=mutant)
    # The linker takes from an archive only the files that a mutant has not replaced.
    (out / folder).mkdir()
    run("ar", "rcSD", out / folder / "course.a", *(one.result() for one in parts))
    run("gzip", "-nS", ".bin", out / folder / "course.a")
    return objects


def _make_write(builder: Builder, out: pathlib.Path, work: pathlib.Path) -> None:
    """Builds write/. The distribution's clang compiles the course's code now. A clang that runs in
    the browser compiles the learner's code later, with the same standard library."""
    def make(page: pathlib.Path) -> None:
        run("npm", "ci", "--prefix", "book/write", "--no-audit", "--no-fund", "--loglevel=error",
            "--engine-strict")
        shutil.rmtree(page, ignore_errors=True)
        shutil.copytree(work / "page", page)
        kits = [_kit(builder, stage, work / "overlay") for stage in reversed(STAGES)]
        for kit in kits + [_hunt_kit(builder, stage, page) for stage in tables.KITS]:
            for name, built in kit.items():
                (page / name).parent.mkdir(exist_ok=True)
                (page / f"{name}.bin").write_bytes(
                    gzip.compress(built.result().read_bytes(), mtime=0))
        run("node", "book/write/pack.mjs", page, work / "overlay", llvm())
        run("node", "book/hunt/pack.mjs", page)

    for folder in "overlay", "page/system", "page/hunt":
        (work / folder).mkdir(parents=True)
    exercises.write(work / "page", work / "overlay")
    tables.write(work / "page")
    sources = files("book/{write,hunt}/{*.*,page/*} book/programs.py learn/web/*.py",
                    "book/live/playground/wasm.py learn/console/page/dom.js",
                    "learn/bzl_tables.py tests/sim/mutants/mutants.bzl tools/stages.bzl")
    cache_key = [digest(work, work.rglob("*")),
                 digest(ROOT, (ROOT / one for one in sources if "_test." not in one))]
    shutil.copytree(builder.cached("write", cache_key, make), out, dirs_exist_ok=True)
    imports = json.loads((out / "imports.json").read_bytes())
    (out / "imports.json").unlink()
    for name, script in ("index.html", "write.js"), ("hunt.html", "hunt.js"):
        pages.write(out / name, "book/write/page/index.html", imports=imports, script=script)


def main(directory: str, *words: str) -> None:
    out = pathlib.Path(directory).resolve()
    # For each mutant that the quiz's page offers, the rule of Raft that it lacks.
    rules = {one.name: one.rule for one in mutants() if "ask" in one.programs}
    with tempfile.TemporaryDirectory() as work, contextlib.closing(Builder()) as builder:
        if "--sample" in words:
            rule = "commit_without_own_term"
            # -O1 compiles faster than -Oz.
            _make_live(builder, out / "live", [STAGES[6], STAGES[8]], "-O1")
            _make_ask(builder, out / "ask", {rule: rules[rule]})
            return
        _make_live(builder, out / "live", LOG_STAGES, "-Oz")
        _make_ask(builder, out / "ask", rules)
        make_playground(builder, out / "playground")
        _make_write(builder, out / "write", pathlib.Path(work))
        make_levels(builder, out / "levels", is_on_site=True)
        pages.write(out / "levels/index.html", "levels.html")


if __name__ == "__main__":
    main(*sys.argv[1:])
