"""Reads a real server's term, vote and log from its files. It works while the server runs.

common/journal/record.h and a stage's disk/log_record.h describe the format.
"""
import contextlib
import dataclasses
import pathlib
import struct
from collections.abc import Iterator

from learn.timeline import timeline_words

_HEADER = struct.Struct("<IIB")  # length, checksum, type
_ENTRY, _HARD_STATE, _BASE = 2, 4, 5  # types of records
_CONFIGURATION = 2  # a type of entries

Entry = tuple[int, int, str]  # index, term, and text such as "put color red" or "joint"


@dataclasses.dataclass
class Disk:
    term: int = 0
    vote: int = 0
    snapshot_index: int = 0
    log: list[Entry] = dataclasses.field(default_factory=list)


def read_disk(directory: pathlib.Path) -> Disk:
    disk = Disk()
    for kind, payload in _records(directory):
        if kind == _HARD_STATE:
            disk.term, disk.vote = struct.unpack_from("<QQ", payload)
        elif kind == _BASE:
            disk.snapshot_index, disk.log = int.from_bytes(payload[:8], "little"), []
        elif kind == _ENTRY:
            index, term, text = _entry_in(payload)
            # An entry replaces all entries from its index on.
            disk.log = [entry for entry in disk.log if entry[0] < index] + [(index, term, text)]
    return disk


def _entry_in(payload: bytes) -> Entry:
    """The payload has 8 bytes of term, 7 of index, 1 of type, and then the command."""
    term, index = int.from_bytes(payload[:8], "little"), int.from_bytes(payload[8:15], "little")
    words: str = timeline_words.readable(payload[16:].decode(errors="replace"))
    if payload[15] == _CONFIGURATION:
        words = "joint" if "+" in words else "new"
    # The simulation's table omits the expected value of a cas, which is the fourth word.
    return index, term, " ".join(words.split()[:3])


def _records(directory: pathlib.Path) -> Iterator[tuple[int, bytes]]:
    """Yields the type and the payload of each record in the log's files."""
    for path in sorted(directory.glob("*.log")):
        # A snapshot may delete the file.
        with contextlib.suppress(FileNotFoundError), open(path, "rb") as file:
            # Zeros fill the file after the last record.
            while len(header := file.read(_HEADER.size)) == _HEADER.size and any(header):
                length, _, kind = _HEADER.unpack(header)
                yield kind, file.read(length)
