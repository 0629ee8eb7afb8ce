"""Builds the site's folder playground/, in which a visitor commands a simulated cluster: the page,
and the WebAssembly engine of each stage."""
import dataclasses
import json
import pathlib
import re
from typing import Any

from book import pages
from book.live.playground import wasm
from book.markup import text_html
from learn.bzl_tables import ROOT, STAGES, what_has
from learn.path import site
from learn.playground import missions, scripts
from learn.practice.course import in_one_program
from learn.web.builder import Builder, files

_FILES = ("book/live/playground/{engine.js,page/*.{css,js}} "
          "learn/web/{kept,path,share,storage,system}.js learn/console/page/{dom,layout,ring}.js")
# Matches a comment of JavaScript or CSS that has its lines to itself.
_COMMENT = re.compile(r"^ *(?://[^\n]*|/\*(?:(?!\*/).)*\*/)$", re.MULTILINE | re.DOTALL)


def make_page(out: pathlib.Path) -> None:
    """Writes the page, its scripts and its JSON tables, but not the engines."""
    out.mkdir(parents=True, exist_ok=True)
    for name in files(_FILES):  # The comments would be a fifth of what a visitor loads of these.
        text = (ROOT / name).read_text(encoding="utf-8")
        (out / pathlib.Path(name).name).write_text(_COMMENT.sub("", text), encoding="utf-8")
    known = missions.load(site.COURSE.root)
    steps = {step.name: step for step in site.path() if step.kind == "mission"}
    # Each table becomes a JSON file. "places" lists the stages and missions to choose from. "watch"
    # has, for each exercise, scripts of commands that expose typical mistakes, and as "judge" the
    # command that turns on the check of Raft's guarantees.
    tables = {
        "places": {"stages": list(map(_stage, wasm.PLAYABLE)), "missions": [
            {"name": name, "title": known[name].title, "stage": known[name].stage}
            for name in steps]},
        "watch": {"judge": scripts.JUDGE, "scripts": {
            one.id: [{"title": script.title, "text": script.text, "lines": script.lines}
                     for script in scripts.load(site.COURSE.root, one.id)]
            for one in site.COURSE.exercises}},
        **{f"mission-{name}": dataclasses.asdict(known[name]) | _prose_of(known[name]) | {
            "opening": known[name].opening, "place": site.place(step),
            "next": site.next_of(step.id), "names": _names_in(known[name])}
           for name, step in steps.items()}}
    for name, table in tables.items():
        (out / f"{name}.json").write_text(json.dumps(table), encoding="utf-8")
    pages.write(out / "index.html", "book/live/playground/page/index.html")


def make_playground(builder: Builder, out: pathlib.Path) -> None:
    make_page(out)
    programs = []
    for stage in reversed(wasm.PLAYABLE):  # The last stages take longest, so they start first.
        programs += wasm.build(builder, stage, out)
    for program in programs:
        program.result()  # Waits for the build, and raises its error.


def _prose_of(mission: missions.Mission) -> dict[str, list[str]]:
    """Returns the mission's hints, and the paragraphs of each of its texts, as HTML."""
    texts = {name: getattr(mission, name).split("\n\n")
             for name in ("task", "goal", "rules", "lesson")} | {"hints": mission.hints}
    return {name: [*map(text_html, paragraphs)] for name, paragraphs in texts.items()}


def _names_in(mission: missions.Mission) -> dict[str, list[str]]:
    """Returns the keys, values and clients of the writes in the mission's set-up and solution. The
    page offers them as buttons, so the mission can be won without typing."""
    commands = "\n".join(mission.set_up + mission.solution)
    writes = re.findall(r"\b(?:put ([\w-]+)|cas ([\w-]+) [\w-]+) ([\w-]+)", commands)
    return {"keys": sorted({of_put or of_cas for of_put, of_cas, _ in writes}),
            "values": list(dict.fromkeys(value for _, _, value in writes)),
            "clients": sorted(set(re.findall(r" as (\w+) \d", commands)))}


def _stage(stage: str) -> dict[str, Any]:
    """Returns a stage's element of places.json. Its `exercises` are those whose solutions the
    stage's playground can run."""
    own = [site.COURSE.get(step.name) for step in site.path()
           if step.kind == "exercise" and step.in_browser]
    title = (site.COURSE.root / stage / "README.md").read_text(encoding="utf-8").partition("\n")[0]
    return {"number": STAGES.index(stage), "title": title.removeprefix("# "),
            "hasElections": what_has(stage)["elections"],
            "exercises": {one.id: one.title for one in in_one_program(own) if one.stage == stage
                          and not one.detour}}
