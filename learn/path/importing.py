"""./practice import: imports a visitor's progress and solutions from the web site into mine/.

Nothing that the learner has written there is changed. book/terminal_box.js saves the file, as JSON:

    {"levels": ["twice"], "steps": ["cluster"], "next": "chapter-0a",
     "written": {"6.4": {"text": "...", "isDone": true}}}
"""
import dataclasses
import json
import pathlib
import re

from learn import utf8
from learn.hunts import ladder
from learn.path.steps import Step
from learn.practice import functions, migrating, written
from learn.practice.course import Exercise, Failure
from learn.practice.mine import Mine, Source, write_atomically
from learn.practice.progress import Progress

_BYTES_MAX = 5_000_000  # A browser keeps no more for a site.
_INCLUDE = re.compile(r"^[ \t]*#[ \t]*include[ \t]*<.*\n?", re.MULTILINE)
_ALREADY_WRITTEN = "you have written another one here"


@dataclasses.dataclass(frozen=True)
class Saved:
    """The content of a saved file. The import ignores names that the course doesn't have, because
    the site may belong to another release."""
    levels: set[str]       # the names of the levels that are won
    steps: set[str]        # the ids of the other steps that are done
    texts: dict[str, str]  # the code of exercises and hunts, by id
    done: set[str]         # the ids in `texts` whose code has passed
    next: str              # the id of the step at which to continue


def read(file: pathlib.Path) -> Saved:
    """Raises Failure unless the whole file is well-formed."""
    try:
        with file.open("rb") as opened:
            data = opened.read(_BYTES_MAX + 1)
    except OSError as error:
        raise Failure(f'cannot read {file}: {error.strerror}. Press "Save my progress" on the web '
                      "site, move the file into the course's folder, and name it there") from None
    try:
        match len(data) <= _BYTES_MAX and json.loads(utf8.decode(data)):
            case {"levels": list(levels), "steps": list(steps), "written": dict(works),
                  "next": str(following)}:
                texts = {name: migrating.migrated(work["text"]) for name, work in works.items()}
                # This raises an error unless all of these are strings of valid Unicode.
                "".join([*levels, *steps, *texts.values()]).encode()
                done = {name for name, work in works.items() if work["isDone"] is True}
                return Saved(set(levels), set(steps), texts, done, following)
    except utf8.NotUtf8 as error:
        raise Failure(f"{file}: {error}; nothing was imported. Save the file as UTF-8") from None
    except (ValueError, TypeError, KeyError, RecursionError):
        pass
    raise Failure(f"{file} is damaged, or is not from the course's web site; nothing was "
                  'imported. Press "Save my progress" there again')


def import_saved(saved: Saved, mine: Mine, path: list[Step]) -> list[str]:
    """Imports the saved progress and code. Returns a report for the learner."""
    progress, work = Progress(mine), ladder.Work(mine)
    done_steps = [step for step in path if (
        step.name in saved.levels if step.kind == "level"
        else step.kind not in ("exercise", "hunt") and step.id in saved.steps)]
    for step in done_steps:
        progress.mark_step_done(step.id)
    lines = [f"Levels and other steps that are done: {len(done_steps)}."]
    hunts = {hunt.exercise.id: hunt for hunt in ladder.HUNTS}
    for exercise in mine.course.exercises + [hunt.exercise for hunt in hunts.values()]:
        if not (text := saved.texts.get(exercise.id, "").replace("\r\n", "\n")).strip():
            continue
        hunt = hunts.get(exercise.id)
        try:
            if hunt:
                _put_hunt(work, hunt, text)
            else:
                _put_functions(mine, exercise, text)
        except Failure as failure:
            lines.append(f"{exercise.id:8} not imported: {failure}")
            continue
        if is_done := exercise.id in saved.done:
            progress.mark_done(exercise, text if hunt else mine.text_of(exercise))
        lines.append(f"{exercise.id:8} {'done' if is_done else 'begun'}, in mine/{exercise.source}")
    mine.commit("Import from the web site")
    return lines


def _put_hunt(work: ladder.Work, hunt: ladder.Hunt, text: str) -> None:
    """Writes the hunt's file. Raises Failure if the learner has written something else there."""
    file = work.begin(hunt)
    if Source.read(file).text not in (hunt.start, text):
        raise Failure(_ALREADY_WRITTEN)
    write_atomically(file, text.encode())


def _put_functions(mine: Mine, exercise: Exercise, text: str) -> None:
    """Replaces the exercise's starting code with `text`. Raises Failure if the learner has changed
    that code, or if `text` could break other functions in the file."""
    course, code = mine.course, _INCLUDE.sub("", text).strip()
    # The braces are balanced if a pair that is put around the code matches up.
    block = functions.tokens(f"{{{code}\n}}")
    is_balanced = functions.end_of_group(block, 0) == len(block) - 1
    has_exactly_its_functions = (len(written.courses_functions(course, exercise, code))
                                 == len(written.find_in(code, exercise))
                                 == len(exercise.functions))
    if not (is_balanced and has_exactly_its_functions):
        raise Failure("it doesn't consist of this exercise's functions, or a brace is missing")

    def replace(source: Source) -> str:
        old = source.text
        if functions.is_same_code(written.written_for(course, exercise, old),
                                  written.written_for(course, exercise, code)):
            return old
        present, start = written.find_in(old, exercise), course.start(exercise)
        if any(name not in present or old[present[name].body_start:present[name].body_end].split()
               != body.split() for name, body in start.items()):
            raise Failure(_ALREADY_WRITTEN)
        others = {one.key for one in functions.find(old) if one not in present.values()}
        if others & {one.key for one in functions.find(code)}:
            raise Failure(f"mine/{exercise.source} already has one of its helper functions")
        # The imported code takes the place of the first function, and the others are deleted.
        places = sorted(present.values(), key=lambda one: -one.start)
        for one in places:
            new = code.replace("\n", source.newline) if one is places[-1] else ""
            old = old[:one.start] + new + old[one.end:]
        return "".join(one.strip() + source.newline for one in _INCLUDE.findall(text)) + old

    mine.open(exercise)
    mine.change(exercise, "is imported", replace)
