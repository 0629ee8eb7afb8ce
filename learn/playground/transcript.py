"""Formats a report of the playground in two columns: the command, and the story of its effects."""
import textwrap

from learn.playground.engine import Answer, Report
from learn.playground.table import Paint

PROMPT = "  > "
_FORCED_PROMPT = "  ! "  # in place of the prompt, for a command that a mission has issued
_STORY_COLUMN = 22
_NARROW = 60  # In a narrower window, the story stands below its command.
_OUTCOME_COLOURS = {"done": "green", "waiting": "yellow", "unknown": "yellow", "failed": "red"}


def lines_of(report: Report, width: int, paint: Paint) -> list[str]:
    indent = _STORY_COLUMN if width >= _NARROW else len(PROMPT)
    right = _effects_of(report, width - indent, paint)
    typed = textwrap.wrap(report["command"], width - len(PROMPT))
    prompt = _FORCED_PROMPT if report["is_forced"] else PROMPT
    left = [(paint("dim", prompt) if row == 0 else " " * len(PROMPT)) + paint("blue", text)
            for row, text in enumerate(typed)]
    gap = indent - len(PROMPT + report["command"])
    if right and gap > 1:
        left[0] += " " * gap + right.pop(0)
    return left + [" " * indent + line for line in right] + _help(report, width, paint)


def _effects_of(report: Report, columns: int, paint: Paint) -> list[str]:
    """Returns the right column: the error message, or else the story and the clients' answers."""
    if report["mistake"]:
        return [paint("red", line) for part in report["mistake"].splitlines()
                for line in textwrap.wrap(part, columns)]
    # A mission's own command gets no story, which leaves room for that of the player's command.
    story = [] if report["is_forced"] else report["story"]
    lines = [line for sentence in story for line in textwrap.wrap(sentence["text"], columns)]
    answers = [paint(_OUTCOME_COLOURS[answer["outcome"]], line) for answer in report["answers"]
               for line in textwrap.wrap(_text_of(answer), columns, subsequent_indent="  ")]
    if len(lines) == len(answers) == 1:
        if len(f"{lines[0]}  {_text_of(report['answers'][0])}") <= columns:
            return [f"{lines[0]}  {answers[0]}"]
    return lines + answers


def _text_of(answer: Answer) -> str:
    """A late answer belongs to an earlier command, so it names that command."""
    return f"→ {answer['text']}" + (f"  ({answer['command']})" if answer["is_late"] else "")


def _help(report: Report, width: int, paint: Paint) -> list[str]:
    if not report["help"]:
        return []
    rows = [(row["form"], row["meaning"]) for row in report["help"]]
    if not report["details"]:  # The whole list has no room for both help and quit.
        rows = [*(row for row in rows if row[0] != "help"), ("quit", "leaves the playground")]
    column = len(PROMPT) + max(len(form) for form, _ in rows) + 2
    lines = []
    for form, meaning in rows:
        shown = " " * len(PROMPT) + paint("blue", form)
        if column + len(meaning) <= width:
            lines.append(shown + " " * (column - len(PROMPT + form)) + meaning)
        else:
            lines += [shown, *textwrap.wrap(meaning, width, initial_indent=" " * 6,
                                            subsequent_indent=" " * 6)]
    margin = " " * len(PROMPT)
    for paragraph in report["details"].splitlines():
        lines += ["", *textwrap.wrap(paragraph, width - 1, initial_indent=margin,
                                     subsequent_indent=margin)]
    return lines
