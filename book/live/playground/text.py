"""What the site does with the runs in a page's Markdown. in_text.js plays those of the playground.

A run on real processes loses its first and its last line, which a reader may unfold.
"""
import html
import json
import re

from book.live.playground import wasm
from learn.path import predictions
from learn.path.predictions import SHELL, Prediction
from learn.playground import recording
from learn.playground.recording import Recording

_SET_UP = re.compile(rf"^\$ (source {SHELL} .*|finish)\n(?:(?!\$ |```).*\n)*", re.MULTILINE)
_HEAD = ('\n<link rel="stylesheet" href="{top}playground/playground.css">\n'
         '<script type="module" src="{top}playground/in_text.js"></script>\n')


def with_runs(page: str, top: str, has_engines: bool) -> str:
    """`top` leads to the site's root. Without engines, a run stays the text that it is."""
    questions, lines = list(predictions.find(page)), page.split("\n")
    recordings = list(recording.find(page))
    for one in recordings:  # Each line keeps its number.
        lines[one.line - 1] = "```text"
        if has_engines:
            run = html.escape(_run_of(one, questions))
            lines[one.line - 1] = f'<div data-run="{run}">\n\n```text'
            lines[one.line + len(one.lines)] = "```\n\n</div>"
    for question in reversed(questions):
        text = "\n".join(lines[question.start:question.end])
        lines[question.start:question.end] = [_without_set_up(text, top)]
    return "\n".join(lines) + _HEAD.format(top=top) * bool(has_engines and recordings)


def _run_of(block: Recording, questions: list[Prediction]) -> str:
    """For in_text.js. The two blocks of a question run on its code, one after the other."""
    question = next((one for one in questions if block in (one.set_up, one.run)), None)
    set_up = question.set_up if question else None
    return json.dumps({
        "program": wasm.name_of(block.stage, question.changes if question else []),
        "before": set_up.script if set_up and set_up != block else [],
        "script": block.script, "isSetUp": set_up == block})


def _without_set_up(question: str, top: str) -> str:
    typed = " and ".join(f"`{line}`" for line in dict.fromkeys(_SET_UP.findall(question)))
    if not typed:
        return question
    run, fence, reasons = _SET_UP.sub("", question).rpartition("```\n")
    return (f'{run}{fence}\n<details class="aside"><summary>Show the set-up</summary>\n\n'
            f"The run has also typed {typed}. Its shell functions are in [{SHELL}]({top}{SHELL})."
            f"\n\n</details>\n{reasons}")
