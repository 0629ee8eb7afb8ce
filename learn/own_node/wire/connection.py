"""The examiner's end of a TCP connection, the protocol's lines, and a picture of the traffic."""
from __future__ import annotations

import collections
import contextlib
import dataclasses
import json
import os
import re
import socket
import struct
import time
from typing import Callable, Deque, List, NoReturn

from learn.own_node.program import LINE_BYTES_MAX
from learn.own_node.verdict import Fields, Mistake, plain
from learn.own_node.wire.process import MIB, POLL_S, Program, Skip

IDLE_TIMEOUT_S = 5  # the shortest that the page allows
OK: Fields = {"ok": True}
NOT_FOUND: Fields = {"ok": False, "error": "not_found"}
BAD_REQUEST: Fields = {"ok": False, "error": "bad_request"}
LARGE = "".join(f"{number:07}," for number in range(MIB // 8))  # No part is like another one.
# Lines that fill a usual buffer exactly, or miss it by one byte.
BUFFER_SIZES = [(1 << bits) + more for bits in range(8, 17) for more in (-1, 0, 1)]


def line_of(fields: Fields) -> bytes:
    return json.dumps(fields, separators=(",", ":"), ensure_ascii=False).encode() + b"\n"


def put(key: str, value: str) -> bytes:
    return line_of({"op": "put", "key": key, "value": value})


def get(key: str) -> bytes:
    return line_of({"op": "get", "key": key})


def found(value: str) -> Fields:
    return {"ok": True, "value": value}


def compare(line: bytes, *allowed: Fields) -> None:
    """The line may have further fields."""
    with contextlib.suppress(ValueError, AttributeError, RecursionError):
        fields = json.loads(line)
        if any(all(fields.get(name) == one[name] for name in one) for one in allowed):
            return
    raise Mistake(f"expected {show(line_of(allowed[0]))}\n    but got  {show(line)}"
                  + difference(allowed[0], line))


def difference(expected: Fields, line: bytes) -> str:
    """Where two values differ, if show() cuts that part off."""
    with contextlib.suppress(ValueError, LookupError, TypeError, RecursionError):
        right, wrong = expected["value"], json.loads(line)["value"] + ""
        same = len(os.path.commonprefix([right, wrong]))
        if right != wrong and same > 20:
            return (f".\n    After {same:,} characters, the value should go on with "
                    f"{right[same:same + 20]!r}, not with {wrong[same:same + 20]!r}")
    return ""


def show(data: bytes | bytearray, size: int = 0) -> str:
    """`size` is that of the whole, if `data` is only its beginning."""
    text = plain(data[:400].decode("utf-8", "backslashreplace")).replace("\n", "\\n")
    return text if len(text) <= 84 else f"{text[:60]}... ({size or len(data):,} bytes)"


@dataclasses.dataclass
class Row:
    time_s: float
    place: str  # a connection and a direction
    what: str | bytes
    size: int


class Picture:
    """The last events of a step."""

    def __init__(self) -> None:
        self.rows: Deque[Row] = collections.deque(maxlen=14)
        self.began = 0.0

    def draw(self, what: str | bytes, name: str = "", arrow: str = "") -> None:
        """The many pieces of a large message share a row. A few lines that would not fit into
        one row get a row each."""
        if isinstance(what, bytes) and 80 < len(what) < 400 and 0 < what[:-1].count(b"\n") < 4:
            for line in re.findall(rb".*\n|.+", what):
                self.draw(line, name, arrow)
            return
        self.began = self.began or time.monotonic()
        place, size = f"{name:>4} {arrow:2}", len(what) if isinstance(what, bytes) else 0
        if size and self.rows and self.rows[-1].place == place and self.rows[-1].size > 999:
            self.rows[-1].size += size
        else:
            self.rows.append(Row(time.monotonic() - self.began, place, what[:400], size))

    def lines(self) -> List[str]:
        return [f"{row.time_s * 1000:7.0f} ms{row.place} "
                + (show(row.what, row.size) if isinstance(row.what, bytes) else row.what)
                for row in self.rows]


class Connection:
    """push() and pull() block for POLL_S at most. The other methods wait for the program."""

    def __init__(self, end: socket.socket, name: str, program: Program, picture: Picture) -> None:
        self.end, self.name, self.program, self.picture = end, name, program, picture
        self.unread = bytearray()
        self.is_over = False  # Nothing more will arrive.
        self.is_broken = False  # Nothing more can be sent. After a FIN, it still can.
        self.sent_at, self.longest_silence_s = time.monotonic(), 0.0  # of the examiner
        end.settimeout(POLL_S)
        with contextlib.suppress(OSError):  # macOS refuses options after a reset.
            end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    def draw(self, arrow: str, what: str | bytes) -> None:
        self.picture.draw(what, self.name, arrow)

    def push(self, data: bytes | memoryview) -> int:
        """Sends as much as there is room for. What can no longer arrive counts as sent."""
        self.note_silence()
        try:
            size = self.end.send(data[:MIB // 4])
        except socket.timeout:
            return 0
        except OSError:
            self.is_over = self.is_broken = True
            self.draw("<-", "RST (it has closed)")
            return len(data)
        self.draw("->", bytes(data[:size]))
        self.sent_at = time.monotonic()
        return size

    def pull(self) -> bool:
        """Whether something has arrived, if only the end of the stream."""
        if self.is_over:
            return True
        try:
            data, end = self.end.recv(MIB // 4), "FIN (it closes)"
        except socket.timeout:
            return False
        except OSError:
            data, end = b"", "RST (it resets)"
        self.draw("<-", data or end)
        self.unread += data
        self.is_over = not data
        return True

    def send(self, data: bytes, make_room: Callable[[], bool] = lambda: False) -> None:
        """`make_room` reads what may hold the program up, and says whether there was any."""
        rest = memoryview(data)

        def advance() -> bool:
            nonlocal rest
            size = self.push(rest)
            rest = rest[size:]
            return size > 0 or make_room()
        while rest:
            self.program.wait(f"that it keeps reading from {self.name}", advance)

    def take_in(self) -> bool:
        """A make_room() that stops at a size which no right program reaches."""
        return not self.is_over and len(self.unread) < 64 * MIB and self.pull()

    def flood(self, block: bytes, bytes_max: int) -> int:
        """Repeats the block until the program stops reading. Returns the bytes sent."""
        sent = refusals = 0
        while refusals < 3 and sent < bytes_max and not self.is_broken:
            size = self.push(memoryview(block)[sent % len(block):])
            sent, refusals = sent + size, 0 if size else refusals + 1
            if not size:
                self.program.settle()
        return sent

    def line(self) -> bytes:
        while b"\n" not in self.unread and len(self.unread) < LINE_BYTES_MAX:
            if self.is_over:
                self.ended_before(f"a whole line on {self.name}")
            self.program.wait(f"{'a newline' if self.unread else 'a response'} on {self.name}",
                              self.pull)
        line = bytes(self.unread[:self.unread.find(b"\n") + 1 or LINE_BYTES_MAX])
        del self.unread[:len(line)]
        return line

    def note_silence(self) -> None:
        self.longest_silence_s = max(self.longest_silence_s, time.monotonic() - self.sent_at)

    def note_traffic(self) -> None:
        """The program has just sent something here, so its idle timeout starts again."""
        self.note_silence()
        self.sent_at = time.monotonic()

    def ended_before(self, wish: str) -> NoReturn:
        self.note_silence()
        self.program.settle()
        if self.longest_silence_s > IDLE_TIMEOUT_S - 0.5 and not self.program.has_ended():
            raise Skip("the machine is so busy that the program's idle timeout may have expired")
        raise Mistake(f"expected {wish}, but the connection has ended")

    def wait_for_end(self) -> None:
        while not self.is_over:
            self.program.wait(f"that it closes {self.name}", self.take_in)

    def half_close(self) -> None:
        with contextlib.suppress(OSError):
            self.end.shutdown(socket.SHUT_WR)
        self.draw("->", "FIN (half-close: the examiner sends no more, but still reads)")

    def close(self) -> None:
        self.end_with("FIN (close)")

    def reset(self) -> None:
        with contextlib.suppress(OSError):  # Winsock's struct linger has two u_short.
            self.end.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER,
                                struct.pack("HH" if os.name == "nt" else "ii", 1, 0))
        self.end_with("RST (reset)")

    def break_pipe(self) -> None:
        """A reset after a FIN: only then does Linux raise SIGPIPE at the very next write."""
        self.half_close()
        self.reset()

    def end_with(self, segment: str) -> None:
        self.end.close()
        self.is_over = True
        self.draw("->", segment)


ENDS = [Connection.close, Connection.reset]
