"""Prepares the recorded runs in a page's Markdown for the site.

A *run* is a block of commands with their output. A *question* (a Prediction) asks the reader what
its run will print. Its *set-up* is an earlier run that prepares the cluster.

A run of the playground (a Recording) is marked, so that in_text.js can play it. In a question's run
on real processes, the commands that set up and clean up move into a folded note.
"""
import html
import json
import re

from book.live.playground import wasm
from learn import markdown
from learn.path import predictions
from learn.path.predictions import SHELL, Prediction
from learn.playground import recording
from learn.playground.recording import Recording

# The commands that begin and end a run on real processes, each with its output.
_SET_UP = re.compile(rf"^\$ (source {SHELL} .*|finish)\n(?:(?!\$ ).*\n)*", re.MULTILINE)
_HEAD = ('\n<link rel="stylesheet" href="{top}playground/playground.css">\n'
         '<script type="module" src="{top}playground/in_text.js"></script>\n')


def with_runs(page: str, top: str, has_engines: bool) -> str:
    """Returns the page with its runs prepared. If the site has no WebAssembly engines, a run of the
    playground stays plain text."""
    questions, lines = list(predictions.find(page)), page.split("\n")
    recordings = list(recording.find(page))
    # This loop adds no element to `lines`, so the blocks' line numbers stay valid. `one.line` is
    # that of the opening fence, from 1.
    for one in recordings:
        lines[one.line - 1] = "```text"
        if has_engines:
            run = html.escape(_run_of(one, questions))
            lines[one.line - 1] = f'<div data-run="{run}">\n\n```text'
            lines[one.line + len(one.lines)] = "```\n\n</div>"
    for question in reversed(questions):
        text = "\n".join(lines[question.start:question.end])
        lines[question.start:question.end] = [_without_set_up(text, top)]
    head = _HEAD.format(top=top) if has_engines and recordings else ""
    return "\n".join(lines) + head


def _run_of(block: Recording, questions: list[Prediction]) -> str:
    """Returns the JSON that tells in_text.js how to play a block. A question's set-up and run both
    use the question's changed code, and the run continues from the set-up."""
    question = next((one for one in questions if block in (one.set_up, one.run)), None)
    set_up = question.set_up if question else None
    changes = question.changes if question else []
    return json.dumps({
        "program": wasm.name_of(block.stage, changes), "stage": None if changes else block.stage,
        "before": set_up.script if set_up and set_up != block else [],
        "script": block.script, "isSetUp": set_up == block})


def _without_set_up(question: str, top: str) -> str:
    """Moves the matches of _SET_UP from a question's run into a folded note below the run."""
    run = markdown.fences(question, "console")
    set_up = dict.fromkeys(line for block in run for line in _SET_UP.findall(block.text))
    if not set_up:
        return question
    typed = " and ".join(f"`{line}`" for line in set_up)
    note = ('\n\n<details class="aside"><summary>Show the set-up</summary>\n\n'
            f"The run has also typed {typed}. Its shell functions are in [{SHELL}]({top}{SHELL})."
            "\n\n</details>")

    def rewrite(block: markdown.Block) -> str:
        if block not in run:
            return block.source
        shown = f"```{block.info}\n{_SET_UP.sub('', block.text)}```"
        return shown + note if block == run[-1] else shown

    return markdown.rewritten(question, rewrite)
