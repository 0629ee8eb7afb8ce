"""Renders the course's steps that have no page of their own: experiments, and steps that need a
terminal. README.md explains the terms.

Each such step is a card on the map's page, which shows only the card that the URL's fragment names.
An experiment runs real servers with one deliberate networking mistake. markup.next_html() renders
a step's "Next" link, and markup.passed_html() lists the terminal steps that this link skips.
"""
import difflib
import html
import json
import os
import pathlib
import re
import shlex
import textwrap

from book import markup
from learn.hunts import ladder
from learn.path import site
from learn.path.cards import TASKS
from learn.path.steps import Step
from learn.practice import breaking
from learn.practice.experiments import EXPERIMENTS

# The URL from which readers clone the course: see make.sh. Without it, the site assumes a checkout.
_COURSE = os.environ.get("COURSE")
# For each experiment, two runs: without and with the mistake. A run is a list of (action, result).
_RUNS = pathlib.Path(breaking.__file__).with_name("recorded_runs.json")


def cards_html() -> str:
    """Returns all cards, and the box that says how to continue in a terminal."""
    return "".join(
        f'<div id="{step.id}" class="stretch{"" if step.in_browser else " terminal"}">'
        f"{markup.banner_html(step)}{_experiment(step) if step.in_browser else _task(step)}</div>"
        for step in site.path() if site.has_card(step)) + terminal_box_html("../")


def terminal_box_html(top: str, step: str = "") -> str:
    """Returns the box that says how to continue in a terminal, at the step with the id `step`.
    `top` is the relative path to the site's root. terminal_box.js fills in the last command."""
    clone = f"git clone {html.escape(shlex.quote(_COURSE))} raft\ncd raft\n" if _COURSE else ""
    where = "" if _COURSE else ", in your copy of the course"
    online = html.escape((_COURSE or "").replace("github.com", "codespaces.new"))
    codespace = ""
    if "codespaces.new" in online:
        codespace = f' Or use <a href="{online}">GitHub Codespaces</a>.'
    # In book.css, the class "door" is this box.
    return f"""<div class="door" data-next="{step}"><p><b>Continue in a terminal</b>{where}</p>
<p class="bring" hidden><button class="save">Save my progress</button><br><small>This downloads a
file with your progress and solutions. Below, <code>./practice import</code> reads that file.
If the file is elsewhere, correct its path. For a container, move it into the course's
folder.</small></p>
<pre>{clone}./practice</pre>
<p><button class="copy">Copy</button></p>
<p><small>On Debian and Ubuntu, the first run installs about 2 GB of packages.
<a href="{top}README.html#on-your-machine">Other systems</a> need one more step.{codespace}</small>
</p></div>{markup.script_html("terminal_box", top)}"""


def _task(step: Step) -> str:
    """Returns the card's body for a step that needs a terminal."""
    if step.kind == "exercise":
        exercise = site.COURSE.get(step.name)
        rules = "".join(f"<li>{markup.text_html(rule)}</li>" for rule in exercise.rules)
        task = f"<p><b>Your task:</b> {markup.text_html(exercise.task)}</p><ul>{rules}</ul>"
    elif step.kind == "hunt":
        # The comment above the first #include of the learner's file, whose first text is `start`.
        comment = re.sub("(?m)^// ?", "", ladder.get(step.name).start.partition("\n#")[0])
        task = "<p><b>Your task:</b> write the tests. In a terminal, their file begins so:</p>"
        task += "".join(
            f"<pre>{html.escape(textwrap.dedent(part))}</pre>" if part.startswith(" ")
            else f"<p>{markup.text_html(part)}</p>" for part in comment.split("\n\n")[1:])
    elif not step.page:
        task = f"<p>{html.escape(TASKS[step.kind])}</p>"
    else:
        task = (f'<p><a href="../{step.page.replace(".md", ".html")}"><b>Your task</b> has a page '
                "of its own</a>. Use any language. No later step needs it.</p>")
    # next_html() takes the path to the site's root, the link's label, and its CSS classes.
    return (f"{task}<p>This step needs a terminal: <code>{html.escape(step.command)}</code></p>"
            f'<p>{markup.next_html(step, "../", "Skip for now", "button next skip")}'
            f'{markup.next_html(step, "../", "I have done it in my terminal", "")}'
            f'{markup.passed_html(step, "../")}</p>')


def _experiment(step: Step) -> str:
    """Returns the card's body for an experiment: a mistake in the code, a question, and two
    recorded runs. It has the markup of a chapter's question, so step.js makes it interactive."""
    experiment = next(one for one in EXPERIMENTS if one.name == step.name)
    changed = breaking.changed_files(site.COURSE, experiment.changes)
    diffs = "".join(_diff(path, text) for path, text in changed.items())
    options = "".join(f"<li><p>{html.escape(choice)}</p></li>" for choice in experiment.choices)
    reasons = "".join(
        f"<li><p>Yes. {html.escape(experiment.why)}</p></li>" if number == experiment.answer
        else "<li></li>" for number in range(1, len(experiment.choices) + 1))
    runs = ""
    recorded = json.loads(_RUNS.read_bytes())[experiment.name]
    for title, notes in zip(["With the course's code", "With the mistake"], recorded):
        lines = "\n".join(f"{html.escape(action)}\n  <b>{html.escape(result)}</b>"
                          for action, result in notes)
        runs += f"<div><p>{title}</p><pre>{lines}</pre></div>"
    return (f"<p>Three real nodes of stage {experiment.stage} run with this mistake:</p>{diffs}"
            f"<p><b>Predict.</b> {html.escape(experiment.question)}</p><ol>{options}</ol>"
            f'<details><summary>Run it</summary><div class="runs">{runs}</div>'
            f"<p><small>To run it yourself: <code>{step.command}</code></small></p>"
            f'<ol>{reasons}</ol></details>{markup.next_html(step, "../")}'
            f'{markup.passed_html(step, "../")}')


def _diff(path: str, text: str) -> str:
    """Returns a colored diff from the course's file `path` to `text`."""
    before = (site.COURSE.root / path).read_text(encoding="utf-8")
    diff = list(difflib.unified_diff(before.split("\n"), text.split("\n"), n=2, lineterm=""))
    lines = diff[3:]  # without the lines "---", "+++" and "@@"
    codes = textwrap.dedent("\n".join(line[1:] for line in lines)).split("\n")
    classes = {"-": "gd", "+": "gi"}  # Pygments' classes for deleted and inserted lines
    return f'<pre><span class="c">{path}</span>' + "".join(
        f'\n<span class="{classes.get(line[0], "")}">{line[0]} {html.escape(code)}</span>'
        for line, code in zip(lines, codes)) + "</pre>"
