"""Draws the playground's nodes as a table, with their logs side by side as in the paper's figures.

Brackets show an entry's state, so the table is clear without colour: [committed], (only stored) or
<only in memory>. With colours, a committed entry is filled with the colour of its term.
"""
from __future__ import annotations

import dataclasses
import textwrap
from collections.abc import Callable

from learn.playground.engine import Cluster, Entry, Node
from learn.practice.terminal import TERM_COLOURS

Paint = Callable[[str, str], str]  # colours a text: paint(name of the colour, text)

_ROLE_COLOURS = {"leader": "green", "candidate": "yellow", "pre-candidate": "yellow",
                 "crashed": "red", "stopped": "red"}
_MARGIN = 2
_WIDE_WINDOW = 90  # In a narrower window, the gaps between columns are smaller.
_LABEL_MAX = 14  # the width of an entry's text
_LOG_COLUMN_MIN = 2  # the width of an entry's column, with its brackets or its gap
_SIDE_MAX = 24  # the width of a column to the right of the log
# To make room for _ENTRIES_WANTED log entries, the store's column shrinks down to _STORE_MIN.
_ENTRIES_WANTED = 3
_STORE_MIN = 11


@dataclasses.dataclass
class Cell:
    text: str = ""
    colour: str = ""
    brackets: str = ""  # the two characters around a log entry; empty for other cells


@dataclasses.dataclass
class Column:
    title: str
    cells: list[Cell]
    align: str = "<"
    gap: int = 2
    footer: str = ""  # for a log index, the session of its entries: "alice 1"

    @property
    def width(self) -> int:
        # A space keeps a footer apart from the next one.
        return max(len(self.title), len(self.footer) + 1,
                   *(len(cell.text + cell.brackets) for cell in self.cells))


@dataclasses.dataclass
class Table:
    cluster: Cluster
    width: int
    paint: Paint | None = None  # None: no colours

    def lines(self, before: Cluster | None = None) -> list[str]:
        """Returns the table, the injected faults and the legend."""
        return [*self.rows(before), "", *self.legend()]

    def snapshots(self) -> list[str]:
        """Returns lines with the values in the snapshots."""
        return self._shared_lines("snapshot", {
            node["id"]: _values_text(node["snapshot"]) or "no values"
            for node in self.cluster["nodes"] if node["snapshot_index"]})

    def sessions(self) -> list[str]:
        """Returns lines with the session tables: each client's latest write, and its result."""
        return self._shared_lines("sessions", {
            node["id"]: ", ".join(f"{one['client']} {one['serial']}: {one['result']}"
                                  for one in node["sessions"])
            for node in self.cluster["nodes"] if node["sessions"]})

    def _shared_lines(self, title: str, texts: dict[int, str]) -> list[str]:
        """`texts` has a text for some nodes. Nodes with the same text share a line."""
        owners: dict[str, list[int]] = {}
        for node_id, text in texts.items():
            owners.setdefault(text, []).append(node_id)
        return [_truncate(f"  {title} of node{'s' * (len(ids) > 1)} {', '.join(map(str, ids))}: "
                          f"{text}", self.width) for text, ids in owners.items()]

    def rows(self, before: Cluster | None = None) -> list[str]:
        """Returns the table, the injected faults and the engine's notes. A row that differs from
        `before` has a star."""
        columns = self._columns()
        titles = "".join(f"{column.title:{column.align}{column.width}}" + " " * column.gap
                         for column in columns)
        rule = "─" * (_width_of(columns) - columns[-1].gap)
        lines = ["  " + self._paint("dim", titles.rstrip()), "  " + self._paint("dim", rule)]
        for row, node in enumerate(self.cluster["nodes"]):
            margin = "* " if before and node not in before["nodes"] else "  "
            cells = "".join(self._cell(column, row) for column in columns)
            lines.append((margin + cells).rstrip())
        if any(column.footer for column in columns):
            columns[0].footer = "as"
            footers = "".join(f"{column.footer:^{column.width}}" + " " * column.gap
                              for column in columns)
            lines.append("  " + self._paint("dim", footers.rstrip()))
        if faults := _faults(self.cluster):
            lines += [self._paint("red", line) for line in textwrap.wrap(
                "✗ " + ", ".join(faults), self.width, initial_indent="  ", subsequent_indent="    ",
                max_lines=2, placeholder=" …")]
        for note in self.cluster["notes"]:
            lines += [self._paint("yellow", line) for line in textwrap.wrap(
                note["text"], self.width, initial_indent="  ", subsequent_indent="  ")]
        return lines

    def _columns(self) -> list[Column]:
        """Returns the columns that fit the window. To make room, it first narrows the store's
        column, and then drops old log entries. Columns on the right go only if no entry fits."""
        left, log, right = self._left_columns(), self._log_columns(), self._right_columns()
        room = self.width - _MARGIN - _width_of(left)
        if not self.cluster["has_logs"]:
            right[0].cells = [Cell(_truncate(cell.text, room - 2), cell.colour)
                              for cell in right[0].cells]
            return left + right
        dots = Column("", [Cell("…", "dim")] * len(self.cluster["nodes"]), gap=1)

        def newest(count: int) -> list[Column]:
            return log if count >= len(log) else [dots, *log[-count:]]

        store = right[0]
        for width in range(_SIDE_MAX, _STORE_MIN - 1, -1):
            store.cells = [Cell(_truncate(cell.text, width), cell.colour) for cell in store.cells]
            if _width_of(newest(_ENTRIES_WANTED) + right) <= room:
                break
        while right and _width_of(newest(1) + right) > room:
            del right[0]
        for count in range(len(log), 0, -1):
            if _width_of(newest(count) + right) <= room:
                return left + newest(count) + right
        return left

    def _column(self, title: str, text_of: Callable[[Node], object], align: str = "<") -> Column:
        return Column(title, [Cell(str(text_of(node)), "" if node["is_running"] else "dim")
                              for node in self.cluster["nodes"]], align)

    def _left_columns(self) -> list[Column]:
        # The log stays in its place when a node becomes a candidate.
        roles = self._column("role".ljust(len("candidate")), lambda node: node["role"])
        for cell in roles.cells:
            cell.colour = _ROLE_COLOURS.get(cell.text, cell.colour)
        columns = [self._column("node", lambda node: node["id"], "^"), roles]
        if self.cluster["has_elections"]:
            columns += [self._column("term", lambda node: node["term"], "^"),
                        self._column("vote", lambda node: node["vote"] or "-", "^")]
        for column in columns:
            column.gap = 2 if self.width >= _WIDE_WINDOW else 1
        return columns

    def _right_columns(self) -> list[Column]:
        nodes = self.cluster["nodes"]
        columns = [self._column("store", lambda node: _values_text(node["store"]))]
        everybody = [node["id"] for node in nodes]
        # The members get a column once they have changed. A "joint" entry begins a change (§6).
        have_changed = any(entry["kind"] == "joint" for entry in _entries(self.cluster)) or any(
            node["members"] not in ([], everybody) for node in nodes)
        return columns + [self._column("members", _members)] if have_changed else columns

    def _log_columns(self) -> list[Column]:
        """Returns a column for each log index, from the lowest that any node's log or snapshot
        has. Of a long log, returns only the newest columns, but more than fit the window."""
        nodes = self.cluster["nodes"]
        indexes = {entry["index"] for entry in _entries(self.cluster)}
        indexes |= {node["snapshot_index"] for node in nodes} - {0}
        if not indexes:
            return [Column("log", [Cell("empty", "dim")] * len(nodes))]
        has_one_key = len({entry["key"] for entry in _entries(self.cluster)} - {""}) <= 1
        first = max(min(indexes), max(indexes) - self.width // _LOG_COLUMN_MIN)
        columns = [Column(str(index), [self._entry(node, index, has_one_key) for node in nodes],
                          align="^", footer=_sessions_at(index, self.cluster))
                   for index in range(first, max(indexes) + 1)]
        for column in columns:  # Brackets already separate two columns, so these need no gap.
            column.gap = 0 if any(cell.brackets for cell in column.cells) else 1
        columns[0].title = f"entry {columns[0].title}"
        columns[-1].gap = 2
        return columns

    def _entry(self, node: Node, index: int, has_one_key: bool) -> Cell:
        """Returns the cell for a log index."""
        if index == node["snapshot_index"]:
            return Cell("snapshot", "dim", "[]")
        if index < node["snapshot_index"]:
            return Cell("·", "dim")
        entry = _entry_at(index, node)
        if not entry:
            return Cell()
        text = _truncate(_label(entry, has_one_key), _LABEL_MAX)
        if not entry["is_stored"]:
            brackets = "<>"
        else:
            brackets = "[]" if entry["is_committed"] else "()"
        colour = _colour(brackets, entry["term"]) if node["is_running"] else "dim"
        term = f"{entry['term']} " if self.cluster["has_elections"] else ""
        return Cell(term + text, colour, brackets)

    def _cell(self, column: Column, row: int) -> str:
        cell = column.cells[row]
        if cell.brackets:  # All entries of a column are equally wide.
            return self._bracketed(cell, column.width) + " " * column.gap
        padded = f"{cell.text:{column.align}{column.width}}" + " " * column.gap
        if not cell.text:
            return padded
        return padded.replace(cell.text, self._paint(cell.colour, cell.text), 1)

    def _bracketed(self, cell: Cell, width: int = 0) -> str:
        text = cell.text.ljust(width - len(cell.brackets))
        # Only a committed entry has a "filling", a background. Its "edge" is that colour as text.
        if not self.paint or not cell.colour.startswith("filling"):
            return self._paint(cell.colour, cell.brackets[0] + text + cell.brackets[1])
        # Half blocks take the place of the brackets, and leave a gap between two entries.
        edge = cell.colour.replace("filling", "edge")
        return self.paint(edge, "▐") + self.paint(cell.colour, text) + self.paint(edge, "▌")

    def legend(self) -> list[str]:
        entry = "term value" if self.cluster["has_elections"] else "value"
        meanings = {"[]": "committed", "()": "only stored"}
        if not self.cluster["has_logs"]:
            meanings = {}
        if not all(entry["is_stored"] for entry in _entries(self.cluster)):
            meanings["<>"] = "only in memory"
        items = [(self._bracketed(Cell(entry, _colour(marks, 1), marks)), len(entry + marks), text)
                 for marks, text in meanings.items()] + [("*", 1, "changed")]
        lines: list[str] = []
        room = 0
        for sample, sample_width, text in items:
            width = sample_width + 1 + len(text)
            item = f"{sample} {self._paint('dim', text)}"
            if width + 3 <= room:
                lines[-1] += "   " + item
                room -= width + 3
            else:
                lines.append("  " + item)
                room = self.width - _MARGIN - width
        return lines

    def _paint(self, colour: str, text: str) -> str:
        return self.paint(colour, text) if self.paint else text


def _width_of(columns: list[Column]) -> int:
    return sum(column.width + column.gap for column in columns)


def _entries(cluster: Cluster) -> list[Entry]:
    return [entry for node in cluster["nodes"] for entry in node["log"]]


def _entry_at(index: int, node: Node) -> Entry | None:
    position = index - node["snapshot_index"] - 1
    return node["log"][position] if 0 <= position < len(node["log"]) else None


def _colour(brackets: str, term: int) -> str:
    """Returns the name of a Terminal colour: the term's as a background if the entry is committed,
    and otherwise as the colour of the text."""
    return f"{'filling' if brackets == '[]' else 'ink'}{term % len(TERM_COLOURS)}"


def _label(entry: Entry, has_one_key: bool) -> str:
    """Returns an entry's text. It leaves the key out as long as the logs have only one key."""
    if entry["kind"] == "put":
        return entry["value"] if has_one_key else f"{entry['key']}={entry['value']}"
    if entry["kind"] == "cas":
        return f"cas {entry['value']}" if has_one_key else f"cas {entry['key']}"
    return entry["kind"] if has_one_key else f"{entry['kind']} {entry['key']}".rstrip()


def _sessions_at(index: int, cluster: Cluster) -> str:
    """Returns the client and the serial number of the entries at a log index. Logs that differ
    there may have several."""
    entries = [_entry_at(index, node) for node in cluster["nodes"]]
    sessions = dict.fromkeys(f"{entry['client']} {entry['serial']}" for entry in entries
                             if entry and entry["client"])
    return _truncate("/".join(sessions), _SIDE_MAX)


def _values_text(values: dict[str, str]) -> str:
    return " ".join(f"{key}={value}" for key, value in values.items())


def _members(node: Node) -> str:
    return _truncate(" ".join(f"[{','.join(map(str, ids))}]"
                              for ids in (node["members"], node["new_members"]) if ids), _SIDE_MAX)


def _faults(cluster: Cluster) -> list[str]:
    """Returns a phrase for each injected fault: cut links, hung disks and delays."""
    ids = [node["id"] for node in cluster["nodes"]]
    cuts = {(link["from"], link["to"]) for link in cluster["cuts"]}
    isolated = [one for one in ids if cuts and all(
        {(one, other), (other, one)} <= cuts for other in ids if other != one)]
    if isolated == ids:
        faults = ["all links are cut"]
    else:
        faults = [f"node {node_id} is cut off" for node_id in isolated]
    for one, other in sorted(link for link in cuts if not set(link) & set(isolated)):
        if (other, one) not in cuts:
            faults.append(f"link {one} to {other} is cut one way")
        elif one < other:
            faults.append(f"link {one}–{other} is cut")
    faults += [f"disk {node['id']} hangs" for node in cluster["nodes"] if node["is_disk_hung"]]
    if cluster["delay_ms"] > 1:  # 1 ms is the default.
        faults.append(f"a message takes {cluster['delay_ms']} ms")
    return faults + _slow_links(cluster)


def _slow_links(cluster: Cluster) -> list[str]:
    delays = {(link["from"], link["to"]): link["ms"] for link in cluster["delays"]}
    slow = []
    for (one, other), ms in sorted(delays.items()):
        if delays.get((other, one)) != ms:
            slow.append(f"link {one} to {other} takes {ms} ms")
        elif one < other:
            slow.append(f"link {one}–{other} takes {ms} ms")
    return slow


def _truncate(text: str, width: int) -> str:
    return text if len(text) <= width else text[:width - 1] + "…"
