"""The examiner's end of a TCP connection, the protocol's lines, and a trace of the traffic.

docs/own_network.md defines the protocol. "The program" is the learner's program under test."""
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

from learn import utf8
from learn.own_node.program import IS_LINUX, LINE_BYTES_MAX
from learn.own_node.verdict import Fields, Mistake, plain
from learn.own_node.wire.process import MIB, POLL_S, Program, Skip

IDLE_TIMEOUT_S = 5  # the shortest idle timeout that docs/own_network.md allows
SAFE_SILENCE_S = IDLE_TIMEOUT_S - 0.5  # Even an imprecise idle timer does not expire within it.
OK: Fields = {"ok": True}
NOT_FOUND: Fields = {"ok": False, "error": "not_found"}
BAD_REQUEST: Fields = {"ok": False, "error": "bad_request"}
# A value of 1 MiB that never repeats itself, so that a misplaced part shows.
LARGE = "".join(f"{number:07}," for number in range(MIB // 8))
# The sizes of lines that fill a typical buffer exactly, or miss its size by one byte.
BUFFER_SIZES = [(1 << bits) + more for bits in range(8, 17) for more in (-1, 0, 1)]
ROW_BYTES_MAX = 400  # A row of the trace keeps only the start of its data.


def line_of(fields: Fields) -> bytes:
    return json.dumps(fields, separators=(",", ":"), ensure_ascii=False).encode() + b"\n"


def put(key: str, value: str) -> bytes:
    return line_of({"op": "put", "key": key, "value": value})


def get(key: str) -> bytes:
    return line_of({"op": "get", "key": key})


def found(value: str) -> Fields:
    return {"ok": True, "value": value}


def text_of(line: bytes) -> str:
    """Decodes a line of the program. Raises Mistake unless it is UTF-8."""
    try:
        return utf8.decode(line)
    except utf8.NotUtf8:
        raise Mistake(f"this line is not UTF-8: {show(line)}") from None


def compare(line: bytes, *allowed: Fields) -> None:
    """Raises Mistake unless the line has all fields of one `allowed` object. It may have more."""
    with contextlib.suppress(ValueError, AttributeError, RecursionError):
        fields = json.loads(text_of(line))
        if any(all(fields.get(name) == wanted[name] for name in wanted) for wanted in allowed):
            return
    raise Mistake(f"expected {show(line_of(allowed[0]))}\n    but got  {show(line)}"
                  + difference(allowed[0], line))


def difference(expected: Fields, line: bytes) -> str:
    """Returns a sentence on where two long values differ, which show() would cut off; or ""."""
    with contextlib.suppress(ValueError, LookupError, TypeError, RecursionError):
        # A value that is not a string raises TypeError.
        right, wrong = expected["value"], json.loads(line)["value"] + ""
        same = len(os.path.commonprefix([right, wrong]))
        if right != wrong and same > 20:
            return (f".\n    After {same:,} characters, the value should go on with "
                    f"{right[same:same + 20]!r}, not with {wrong[same:same + 20]!r}")
    return ""


def show(data: bytes | bytearray, size: int = 0) -> str:
    """Returns `data` as one short line. `size` is the full size, if `data` is only a prefix."""
    text = plain(data[:ROW_BYTES_MAX].decode("utf-8", "backslashreplace")).replace("\n", "\\n")
    return text if len(text) <= 84 else f"{text[:60]}... ({size or len(data):,} bytes)"


@dataclasses.dataclass
class Row:
    time_s: float
    place: str  # a connection and a direction
    what: str | bytes  # a description of the event, or the start of the data
    size: int  # of all the data, in bytes


class Trace:
    """The last events of a step, for its report, whose hints call them "the picture"."""

    def __init__(self) -> None:
        self.rows: Deque[Row] = collections.deque(maxlen=14)
        self.began = 0.0

    def record(self, what: str | bytes, name: str = "", arrow: str = "") -> None:
        """Records an event, or data, on the connection `name`. `arrow` is "->" towards the program,
        and "<-" from it.

        The pieces of a large message share a row. A few lines that are too long for one row get a
        row each."""
        if (isinstance(what, bytes) and 80 < len(what) < ROW_BYTES_MAX and
                0 < what[:-1].count(b"\n") < 4):
            for line in re.findall(rb".*\n|.+", what):
                self.record(line, name, arrow)
            return
        self.began = self.began or time.monotonic()
        place, size = f"{name:>4} {arrow:2}", len(what) if isinstance(what, bytes) else 0
        if size and self.rows and self.rows[-1].place == place and self.rows[-1].size > 999:
            self.rows[-1].size += size
        else:
            self.rows.append(Row(time.monotonic() - self.began, place, what[:ROW_BYTES_MAX], size))

    def lines(self) -> List[str]:
        return [f"{row.time_s * 1000:7.0f} ms{row.place} "
                + (show(row.what, row.size) if isinstance(row.what, bytes) else row.what)
                for row in self.rows]


class Connection:
    """A connection to the program. try_send() and try_receive() block for at most POLL_S. The other
    methods that send or receive wait for the program."""

    def __init__(self, sock: socket.socket, name: str, program: Program, trace: Trace) -> None:
        self.sock, self.name, self.program, self.trace = sock, name, program, trace
        self.unread = bytearray()  # the bytes that have arrived, and that nobody has taken yet
        self.is_over = False  # Nothing more will arrive.
        self.is_broken = False  # Nothing more can be sent. After a FIN, it still can.
        # The longest idle time so far tells whether the program's idle timeout may have expired.
        self.sent_at, self.longest_silence_s = time.monotonic(), 0.0
        self.opened_at = time.monotonic()
        sock.settimeout(POLL_S)
        with contextlib.suppress(OSError):  # macOS refuses options after a reset.
            sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    def record(self, arrow: str, what: str | bytes) -> None:
        self.trace.record(what, self.name, arrow)

    def try_send(self, data: bytes | memoryview) -> int:
        """Sends as many bytes as fit, and returns that number. After a reset, all count as sent."""
        self.note_silence()
        try:
            size = self.sock.send(data[:MIB // 4])
        except socket.timeout:
            return 0
        except OSError:
            self.is_over = self.is_broken = True
            self.record("<-", "RST (it has closed)")
            return len(data)
        self.record("->", bytes(data[:size]))
        self.sent_at = time.monotonic()
        return size

    def try_receive(self) -> bool:
        """Reads into `unread`. Returns whether data, or the end of the stream, has arrived."""
        if self.is_over:
            return True
        try:
            data, end = self.sock.recv(MIB // 4), "FIN (it closes)"
        except socket.timeout:
            return False
        except OSError:
            data, end = b"", "RST (it resets)"
        self.record("<-", data or end)
        self.unread += data
        self.is_over = not data
        return True

    def send(self, data: bytes, make_room: Callable[[], bool] = lambda: False) -> None:
        """Sends all of `data`.

        When nothing fits, this calls `make_room`, which reads output that may be blocking the
        program, and returns whether there was any."""
        rest = memoryview(data)

        def advance() -> bool:
            nonlocal rest
            size = self.try_send(rest)
            rest = rest[size:]
            return size > 0 or make_room()
        while rest:
            self.program.wait(f"that it keeps reading from {self.name}", advance)

    def drain(self) -> bool:
        """Like try_receive(), but returns False at the end of the stream, and once `unread` is
        larger than any correct program makes it. It can serve as `make_room`."""
        return not self.is_over and len(self.unread) < 64 * MIB and self.try_receive()

    def flood(self, block: bytes, bytes_max: int) -> int:
        """Repeats the block until the program stops reading. Returns the bytes sent."""
        sent = refusals = 0
        while refusals < 3 and sent < bytes_max and not self.is_broken:
            size = self.try_send(memoryview(block)[sent % len(block):])
            sent, refusals = sent + size, 0 if size else refusals + 1
            if not size:
                self.program.settle()
        return sent

    def line(self) -> bytes:
        """Waits for the next line, and returns it."""
        while b"\n" not in self.unread and len(self.unread) < LINE_BYTES_MAX:
            if self.is_over:
                self.ended_before(f"a whole line on {self.name}")
            self.program.wait(f"{'a newline' if self.unread else 'a response'} on {self.name}",
                              self.try_receive)
        line = bytes(self.unread[:self.unread.find(b"\n") + 1 or LINE_BYTES_MAX])
        del self.unread[:len(line)]
        return line

    def note_silence(self) -> None:
        self.longest_silence_s = max(self.longest_silence_s, time.monotonic() - self.sent_at)

    def note_traffic(self) -> None:
        """The program has just sent something here, so its idle timeout starts again."""
        self.note_silence()
        self.sent_at = time.monotonic()

    def ended_before(self, expected: str) -> NoReturn:
        """Reports that the connection has ended before `expected` has arrived."""
        self.note_silence()
        self.program.settle()
        if self.longest_silence_s > SAFE_SILENCE_S and not self.program.has_ended():
            raise Skip("the machine is so busy that the program's idle timeout may have expired")
        raise Mistake(f"expected {expected}, but the connection has ended")

    def check_not_closed_early(self) -> None:
        """Raises Mistake if the program has closed a connection that is too young for an idle
        timeout. It reads nothing, but sends two spaces: a closed socket responds to the first with
        a reset, so the second fails."""
        def is_young() -> bool:
            return time.monotonic() < self.opened_at + SAFE_SILENCE_S
        if not is_young():
            return
        self.try_send(b" ")
        self.try_send(b" ")
        if self.is_broken and is_young():
            raise Mistake(f"expected that {self.name} stays open, but the connection has ended")

    def wait_for_end(self) -> None:
        while not self.is_over:
            self.program.wait(f"that it closes {self.name}", self.drain)

    def cork(self) -> None:
        """Makes Linux hold the next bytes back for up to 200 ms, to send them with the FIN."""
        if IS_LINUX:
            with contextlib.suppress(OSError):  # WSL 1 has only some of Linux's options.
                self.sock.setsockopt(socket.IPPROTO_TCP, getattr(socket, "TCP_CORK"), 1)

    def half_close(self) -> None:
        with contextlib.suppress(OSError):
            self.sock.shutdown(socket.SHUT_WR)
        self.record("->", "FIN (half-close: the examiner sends no more, but still reads)")

    def close(self) -> None:
        self.end_with("FIN (close)")

    def reset(self) -> None:
        """Closes with an RST instead of a FIN, by turning lingering on, with a time of 0."""
        with contextlib.suppress(OSError):  # Winsock's struct linger has two u_short.
            self.sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER,
                                 struct.pack("HH" if os.name == "nt" else "ii", 1, 0))
        self.end_with("RST (reset)")

    def break_pipe(self) -> None:
        """A reset after a FIN: only then does Linux raise SIGPIPE at the very next write."""
        self.half_close()
        self.reset()

    def end_with(self, segment: str) -> None:
        self.sock.close()
        self.is_over = True
        self.record("->", segment)


ENDS = [Connection.close, Connection.reset]  # the ways to end a connection
