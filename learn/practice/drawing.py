"""Draws a sequence diagram for the terminal: a trace's last events before its first difference
from the course's trace (see traces.py). Each node has a column:

     S1                            S2                            S3
      |<------------------ RequestVote, term 4 -------------------|
      * stores term 4, vote for S3  |                             |

In a window that is too narrow for columns, each event becomes a line of text.

An event is a JSON object whose field "event" is its kind. `mine` is the trace with the learner's
function, and `course` that with the course's.
"""
from __future__ import annotations

import textwrap
from typing import Any

from learn.practice.traces import Difference, Event
from learn.timeline import timeline_words

BEFORE = 6         # the number of events that are shown before the difference
_COLUMN_MAX = 30   # All widths are in characters.
_COLUMN_MIN = 20
_MARGIN = 4
_LAST_COLUMN = 24         # the room for the labels of the last node
# The fields of an event that the line "the difference: ..." never names.
_HIDDEN = {"event", "node", "clock", "from", "to", "type", "ticks"}
_LIFELINE, _SHAFT, _BOX = "\u2502", "\u2500", "\u25a0"
_LEFT_ARROWHEAD, _RIGHT_ARROWHEAD = "\u25c0", "\u25b6"
_CROSS, _ELLIPSIS = "\u2717", "\u2026"


def label_of(event: Event) -> str:
    """Returns a short label for the event, on one line."""
    return timeline_words.one_line(_label(event))


def _label(event: Event) -> str:
    kind, index = event["event"], event.get("index")
    if kind in ("send", "receive"):
        return _message_label(event)
    if kind == "append":
        return _append_label(event)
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


def _append_label(event: Event) -> str:
    first, last = event["first_index"], event["last_index"]
    label = "entry" if first == last else "entries"
    label = f"stores {label} {timeline_words.span(first, last)}"
    if "command" in event:
        label += f": {timeline_words.brief(event['command'])}"
    if "deleted_to" in event:
        label += f", deletes its old {timeline_words.span(first, event['deleted_to'])}"
    return label


def _message_label(event: Event) -> str:
    name = timeline_words.title(timeline_words.type_of(event))
    label = timeline_words.message_label(event)
    if event["type"] == "read_index_result":
        return (f"ReadIndex {event['read_index'] if event['success'] else 'refused'}, "
                f"term {event['term']}")
    if event["type"] == "install_snapshot":
        return f"snapshot {event['last_included_index']} from byte {event['offset']}"
    # A leader numbers the rounds of heartbeats with which it confirms its leadership for reads.
    if event.get("read_round") and (label == "heartbeat" or name.endswith(" result")):
        return f"{label}, round {event['read_round']}"
    if name == "RequestVote result":
        return f"vote {label}, term {event['term']}"
    # In a refusal, match_index is the follower's hint on where the logs may match.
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
    """Lists the fields in which two events of the same kind differ; "" for different kinds."""
    if any(mine.get(name) != course.get(name) for name in ("event", "type")):
        return ""
    # A write of several entries names no command.
    hidden = _HIDDEN if ("command" in mine) == ("command" in course) else {*_HIDDEN, "command"}
    return ", ".join(
        f"{name} {_plain(mine.get(name))} instead of {_plain(course.get(name))}"
        for name in {**mine, **course}
        if name not in hidden and mine.get(name) != course.get(name))


def _plain(value: Any) -> str:
    """Formats a field's value. A list of entries becomes their commands and terms."""
    if isinstance(value, list):
        return ", ".join(f"{timeline_words.brief(entry['command'])} (term "
                         f"{entry['term']})" for entry in value) or "none"
    return str(timeline_words.plain(value))


def _ends(event: Event) -> tuple[int, int] | None:
    """Returns a message's sender and receiver, or None if the event is not a message."""
    if event["event"] == "send":
        return event["node"], event["to"]
    if event["event"] == "receive":
        return event["from"], event["node"]
    return None


class Columns:
    """The diagram's layout: a column for each node, as wide as the window allows."""

    def __init__(self, nodes: list[int], width: int) -> None:
        self.nodes = nodes
        room = (width - _MARGIN - _LAST_COLUMN) // max(1, len(nodes) - 1)
        self.width = min(_COLUMN_MAX, room)
        self.fits = self.width >= _COLUMN_MIN or len(nodes) == 1

    def at(self, node: int) -> int:
        """Returns the position of the node's vertical line."""
        return _MARGIN + 1 + self.nodes.index(node) * self.width

    def header_row(self) -> str:
        """Returns the row with the nodes' names."""
        return " " * _MARGIN + "".join(
            f"S{node}".ljust(self.width) for node in self.nodes).rstrip()

    def line(self, event: Event, label: str) -> str:
        """Returns the event's row: an arrow for a message between two nodes, else a box."""
        cells = [" "] * (self.at(self.nodes[-1]) + 1)
        for node in self.nodes:
            cells[self.at(node)] = _LIFELINE
        ends = _ends(event)
        if ends is None or ends[0] == ends[1]:
            at = self.at(event["node"])
            cells += [" "] * len(label)
            cells[at:at + len(label) + 2] = f"{_BOX} {label}"
            return "".join(cells).rstrip()
        start, end = self.at(ends[0]), self.at(ends[1])
        left, right = min(start, end), max(start, end)
        cells[left + 1:right] = _SHAFT * (right - left - 1)
        if end < start:
            cells[left + 1] = _LEFT_ARROWHEAD
        else:
            cells[right - 1] = _RIGHT_ARROWHEAD
        room = right - left - 5  # leaves two spaces, the arrowhead and some of the shaft
        if len(label) > room:
            label = label.removeprefix("AppendEntries ")
        text = f" {label if len(label) <= room else label[:room - 1] + _ELLIPSIS} "
        at = (left + right - len(text)) // 2 + 1
        cells[at:at + len(text)] = text
        return "".join(cells).rstrip()


def _text_row(event: Event, label: str) -> str:
    """Returns the event's row for a window that is too narrow for columns."""
    ends = _ends(event)
    if ends is None:
        return f"    S{event['node']} {label}"
    return f"    S{ends[0]} {_RIGHT_ARROWHEAD} S{ends[1]}  {label}"


def _delay_rows(event: Event | None) -> list[str]:
    """Returns a row with the number of ticks since the previous event; no row if that is 0."""
    ticks = event.get("ticks", 0) if event else 0
    return [f"    ({ticks} tick{'' if ticks == 1 else 's'} later)"] if ticks else []


def _log_ends(event: Event) -> list[str]:
    """For a received vote request, returns a row that compares the ends of the two logs."""
    if "own_last_index" not in event:
        return []
    return [f"    (S{event['from']}'s log ends with entry {event['last_log_index']} of "
            f"term {event['last_log_term']}, S{event['node']}'s with entry "
            f"{event['own_last_index']} of term {event['own_last_term']})"]


def _end_label(event: Event | None, why: str) -> str:
    """Returns the text for a trace that has no next event, or whose next `event` is "end". `why`
    says why its process ended, if that is known."""
    if event and not why:
        why = "a CHECK fails"
    return f"(its process ends: {why})" if why else "(does nothing here)"


def draw(difference: Difference, width: int, mine_is: str = "your node next:",
         course_is: str = "the course's node instead:") -> list[str]:
    """Returns the diagram's lines: the last events that both traces share, the learner's next event
    below the caption `mine_is`, and the course's below the caption `course_is`."""
    at = difference.at
    shown = difference.mine[max(0, at - BEFORE):at]
    next_events = [trace[at] if at < len(trace) else None
                 for trace in (difference.mine, difference.course)]
    mine, course = [None if event and event["event"] == "end" else event
                    for event in next_events]
    events = shown + [event for event in (mine, course) if event]
    nodes = sorted({node for event in events
                    for node in (_ends(event) or [event["node"]])})
    columns = Columns(nodes, width)
    line = columns.line if columns.fits else _text_row
    lines = [columns.header_row()] if columns.fits else []
    for event in shown:
        lines += [*_delay_rows(event), line(event, label_of(event)), *_log_ends(event)]
    lines += [mine_is, *_delay_rows(mine)]
    lines.append(_CROSS + line(mine, label_of(mine))[1:]
                 if mine else f"{_CROSS}   " + _end_label(next_events[0], difference.mine_end))
    lines += [course_is, *_delay_rows(course)]
    lines.append(line(course, label_of(course))
                 if course else "    " + _end_label(next_events[1], difference.course_end))
    drawn = [piece for one in lines for piece in _fit(one, width, columns.fits)]
    fields = _differing_fields(mine, course) if mine and course else ""
    return drawn + (textwrap.wrap(f"the difference: {timeline_words.one_line(fields)}", width)
                    if fields else [])


def _fit(line: str, width: int, is_drawn: bool) -> list[str]:
    """Fits a line into the width. Truncates a diagram's row, which would be unreadable if it
    wrapped, and wraps plain text."""
    if len(line) <= width:
        return [line]
    if is_drawn:
        return [line[:width - 1] + _ELLIPSIS]
    return textwrap.wrap(line, width, subsequent_indent=" " * 8)
