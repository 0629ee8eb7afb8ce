"""Draws the end of a tape, up to the first difference, for the terminal.

     S1                            S2                            S3
      |<------------------ RequestVote, term 4 -------------------|
      * stores term 4, vote for S3  |                             |

In a window that is too narrow for columns, each event is a line of words.
"""
import textwrap
from typing import Any

from learn.practice.tapes import Difference, Event
from learn.timeline import timeline_words

BEFORE = 6         # events that are shown before the difference
_COLUMN_MAX = 30
_COLUMN_MIN = 20
_MARGIN = 4
_LAST = 24         # what happens at the last node has this room, or is cut
_HIDDEN = {"event", "node", "clock", "from", "to", "type", "ticks"}


def words(event: Event) -> str:
    """A few words for an event."""
    return timeline_words.one_line(_words(event))


def _words(event: Event) -> str:
    kind, index = event["event"], event.get("index")
    if kind in ("send", "receive"):
        return _message_words(event)
    if kind == "append":
        return _stored_words(event)
    if kind == "delete":
        return f"deletes its old {timeline_words.span(event['first_index'], event['last_index'])}"
    if kind == "compact":
        return f"compacts: log starts at {index}"
    if kind == "store":
        vote = event["voted_for"]
        return f"stores term {event['term']}" + (
            f", vote for S{vote}" if vote else "")
    if kind == "role":
        return f"{event['role']}, term {event['term']}"
    if kind == "commit":
        return f"committed up to {index}"
    if kind == "apply":
        return f"applies {index}: {timeline_words.brief(event['command'])}"
    if kind == "answer_read":
        return f"answers read {event['id']}" if event["ok"] else (
            f"read {event['id']} fails")
    if kind == "end":
        return "ends its process: a CHECK fails"
    if kind == "load":
        return f"loads the snapshot of {index}"
    return f"{kind} {index or ''}".strip()


def _stored_words(event: Event) -> str:
    first, last = event["first_index"], event["last_index"]
    said = "entry" if first == last else "entries"
    said = f"stores {said} {timeline_words.span(first, last)}"
    if "command" in event:
        said += f": {timeline_words.brief(event['command'])}"
    if "deleted_to" in event:
        said += f", deletes its old {timeline_words.span(first, event['deleted_to'])}"
    return said


def _message_words(event: Event) -> str:
    name = timeline_words.title(timeline_words.type_of(event))
    label = timeline_words.message_label(event)
    if event["type"] == "read_index_result":
        return (f"ReadIndex {event['read_index'] if event['success'] else 'refused'}, "
                f"term {event['term']}")
    if event["type"] == "install_snapshot":
        return f"snapshot {event['last_included_index']} from byte {event['offset']}"
    if event.get("read_round") and (label == "heartbeat" or name.endswith(" result")):
        return f"{label}, round {event['read_round']}"
    if name == "RequestVote result":
        return f"vote {label}, term {event['term']}"
    if name == "AppendEntries result" and not event["success"] and "match_index" in event:
        return f"refused, try {event['match_index']}, term {event['term']}"
    if name.endswith(" result"):
        return f"{label}, term {event['term']}"
    if label in ("heartbeat", name):
        return f"{label}, term {event['term']}"
    terms = {entry["term"] for entry in event.get("entries", [])}
    if terms - {event["term"]}:
        return f"entry {label} (term {', '.join(map(str, sorted(terms)))})"
    return f"{name} {label}"


def _differing_fields(mine: Event, course: Event) -> str:
    """What two messages, or two writes, of one kind differ in."""
    if any(mine.get(name) != course.get(name) for name in ("event", "type")):
        return ""
    # A write of several entries names no command.
    hidden = _HIDDEN if ("command" in mine) == ("command" in course) else {*_HIDDEN, "command"}
    return ", ".join(
        f"{name} {_plain(mine.get(name))} instead of {_plain(course.get(name))}"
        for name in {**mine, **course}
        if name not in hidden and mine.get(name) != course.get(name))


def _plain(value: Any) -> str:
    """Of entries, the terms and what they say."""
    if isinstance(value, list):
        return ", ".join(f"{timeline_words.brief(entry['command'])} (term "
                         f"{entry['term']})" for entry in value) or "none"
    return str(timeline_words.plain(value))


def _ends(event: Event) -> tuple[int, int] | None:
    """Where an arrow begins and ends; nothing if the event is at one node."""
    if event["event"] == "send":
        return event["node"], event["to"]
    if event["event"] == "receive":
        return event["from"], event["node"]
    return None


class Columns:
    """A column for each node, as wide as the window allows."""

    def __init__(self, nodes: list[int], width: int) -> None:
        self.nodes = nodes
        room = (width - _MARGIN - _LAST) // max(1, len(nodes) - 1)
        self.width = min(_COLUMN_MAX, room)
        self.fits = self.width >= _COLUMN_MIN or len(nodes) == 1

    def at(self, node: int) -> int:
        return _MARGIN + 1 + self.nodes.index(node) * self.width

    def heads(self) -> str:
        return " " * _MARGIN + "".join(
            f"S{node}".ljust(self.width) for node in self.nodes).rstrip()

    def line(self, event: Event, said: str) -> str:
        cells = [" "] * (self.at(self.nodes[-1]) + 1)
        for node in self.nodes:
            cells[self.at(node)] = "\u2502"
        ends = _ends(event)
        if ends is None or ends[0] == ends[1]:
            at = self.at(event["node"])
            cells += [" "] * len(said)
            cells[at:at + len(said) + 2] = "\u25a0 " + said
            return "".join(cells).rstrip()
        start, end = self.at(ends[0]), self.at(ends[1])
        left, right = min(start, end), max(start, end)
        cells[left + 1:right] = "\u2500" * (right - left - 1)
        cells[left + 1 if end < start else right - 1] = (
            "\u25c0" if end < start else "\u25b6")
        room = right - left - 5  # beside two spaces, the head and some line
        if len(said) > room:
            said = said.removeprefix("AppendEntries ")
        text = f" {said if len(said) <= room else said[:room - 1] + chr(8230)} "
        at = (left + right - len(text)) // 2 + 1
        cells[at:at + len(text)] = text
        return "".join(cells).rstrip()


def _in_words(event: Event, said: str) -> str:
    ends = _ends(event)
    if ends is None:
        return f"    S{event['node']} {said}"
    return f"    S{ends[0]} \u25b6 S{ends[1]}  {said}"


def _later(event: Event | None) -> list[str]:
    """How long after the event before; nothing if it follows at once."""
    ticks = event.get("ticks", 0) if event else 0
    return [f"    ({ticks} tick{'' if ticks == 1 else 's'} later)"] if ticks else []


def _log_ends(event: Event) -> list[str]:
    """What decides a vote."""
    if "own_last_index" not in event:
        return []
    return [f"    (S{event['from']}'s log ends with entry {event['last_log_index']} of "
            f"term {event['last_log_term']}, S{event['node']}'s with entry "
            f"{event['own_last_index']} of term {event['own_last_term']})"]


def _end(event: Event | None, why: str) -> str:
    """Behind the last event of a tape."""
    if event and not why:
        why = "a CHECK fails"
    return f"(its process ends: {why})" if why else "(does nothing here)"


def draw(difference: Difference, width: int, mine_is: str = "your node next:",
         course_is: str = "the course's node instead:") -> list[str]:
    """The lines: some events, the learner's next one, and the course's."""
    at = difference.at
    shown = difference.mine[max(0, at - BEFORE):at]
    next_ones = [tape[at] if at < len(tape) else None
                 for tape in (difference.mine, difference.course)]
    mine, course = [None if event and event["event"] == "end" else event
                    for event in next_ones]
    events = shown + [event for event in (mine, course) if event]
    nodes = sorted({node for event in events
                    for node in (_ends(event) or [event["node"]])})
    columns = Columns(nodes, width)
    line = columns.line if columns.fits else _in_words
    lines = [columns.heads()] if columns.fits else []
    for event in shown:
        lines += [*_later(event), line(event, words(event)), *_log_ends(event)]
    lines += [mine_is, *_later(mine)]
    lines.append("\u2717" + line(mine, words(mine))[1:]
                 if mine else "\u2717   " + _end(next_ones[0], difference.mine_end))
    lines += [course_is, *_later(course)]
    lines.append(line(course, words(course))
                 if course else "    " + _end(next_ones[1], difference.course_end))
    drawn = [piece for one in lines for piece in _fit(one, width, columns.fits)]
    fields = _differing_fields(mine, course) if mine and course else ""
    return drawn + (textwrap.wrap(f"the difference: {timeline_words.one_line(fields)}", width)
                    if fields else [])


def _fit(line: str, width: int, is_drawn: bool) -> list[str]:
    """A drawing that wraps can't be read, so it is cut; words go on below."""
    if len(line) <= width:
        return [line]
    if is_drawn:
        return [line[:width - 1] + "\u2026"]
    return textwrap.wrap(line, width, subsequent_indent=" " * 8)
