"""Builds and runs a chapter's question (predictions.py), for ./practice and tests/chapters.py."""
import pathlib
from collections.abc import Callable

from learn.path import commands
from learn.path.predictions import DECIDES, Prediction
from learn.playground import recording
from learn.playground.engine import Engine
from learn.practice import breaking, play
from learn.practice.course import Failure
from learn.practice.kits import Kits, Workbench
from learn.practice.mine import write_atomically


def build(bench: Workbench, kits_of: Callable[[str, str], Kits], prediction: Prediction,
          directory: pathlib.Path) -> list[pathlib.Path]:
    """Builds the question's programs in `directory`, with its diff applied, and returns their
    paths. The course's files are not changed. kits_of(stage, name) returns a program's kits."""
    texts = breaking.changed_files(bench.course, prediction.changes)
    programs, compiled = [], set()
    wanted = ([(bench.course.stages[prediction.run.stage], "playground")] if prediction.run
              else prediction.programs)
    # Link the server first: link_server() adds an unchanged client, which a changed one replaces.
    for stage, name in sorted(wanted, key=lambda one: one[1] != "server"):
        kits, program = kits_of(stage, name), directory / stage / name
        kit, = kits.kits
        objects = {path: (directory / stage / "changed" / path).with_suffix(".o") for path in texts
                   if path.startswith((stage, "common/")) and kit.has_source(path)}
        for path, result in objects.items():
            if (stage, path) not in compiled:
                write_atomically(result.with_suffix(".cc"), texts[path].encode())
                bench.compile(kits, result.with_suffix(".cc"), result)
                compiled.add((stage, path))
        program.parent.mkdir(parents=True, exist_ok=True)
        program.unlink(missing_ok=True)
        if name == "server":
            play.link_server(bench, kits, objects, program)
        else:
            bench.link(kits, kit, objects, program)
        programs.append(program)
    if unused := texts.keys() - {path for _, path in compiled}:
        raise Failure(f"no program of this question contains {min(unused)}")
    return programs


def run_in_playground(engine: Engine, prediction: Prediction) -> recording.Take:
    """Plays the set-up and the run, and returns the run's result. Raises Failure if either differs
    from the page."""
    # The run continues from the result of the set-up.
    take = None
    for recorded in filter(None, [prediction.set_up, prediction.run]):
        take = recording.play(engine, recorded.script, take)
        if take.as_on_a_page() != recorded.lines:
            raise Failure(f"this run differs from the chapter's, at line {recorded.line}:\n"
                          + "\n".join(take.as_on_a_page()))
    assert take
    return take


def run_in_shell(session: commands.Session, prediction: Prediction,
                 show: Callable[[str, str], None] = lambda kind, text: None) -> None:
    """Runs the question's commands. Raises Failure if an output differs from the page.

    Calls show("command", text) before each command. If the page shows output for the command, calls
    show("output", text) after it, or show("answer", text) if that output decides the question.
    """
    for block in prediction.blocks:
        is_note_due = block.info.endswith("eventually")
        for command in commands.commands_of(block):
            if is_note_due and command.output:
                show("command", "# The nodes need a moment, so we ask until they have caught up.")
                is_note_due = False
            show("command", command.text)
            is_as_stated = commands.run_command(session, command, block) is None
            printed = session.read(session.terminals[-1])
            decides = command.text.endswith(DECIDES)
            if not is_as_stated or (decides and prediction.shown_by(printed) != prediction.answer):
                raise Failure(f"this run differs from the chapter's: line {command.line} "
                              f"printed\n{printed or 'nothing'}")
            if command.output:
                show("answer" if decides else "output", printed)
