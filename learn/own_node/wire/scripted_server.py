"""The server that a client is examined against. For each try of a call, a script says what it does:
respond, stall, close or die."""
from __future__ import annotations

import contextlib
import dataclasses
import json
import select
import time
from typing import Callable, Dict, List, Optional, Sequence, Tuple

from learn.own_node.program import IS_LINUX
from learn.own_node.verdict import Fields, Mistake
from learn.own_node.wire.connection import OK, Connection, compare, found, line_of, show
from learn.own_node.wire.process import CLOCK_S, START_S, Doubt
from learn.own_node.wire.step import Step

LONG_MS, SHORT_MS = 60_000, 500  # the timeout of a call that must succeed, and of one that can't
EARLY_S, LATE_S = 0.25, 0.8  # A call that ends at SHORT_MS ends between these.
PAUSE_MAX_S = 2.2  # The page says one second. A client may pause twice between two tries.
OUTAGE_S = 2.5  # A pause that doubles without a cap has passed a second by then.
TRIES_MAX = 65  # in that time
RESPONSE, UNKNOWN, NOT_EXECUTED = "the response", "unknown", "not_executed"

Act = Callable[[Connection], object]  # what the server does when a request has arrived


def ignore(_: Connection) -> None:
    """An Act."""


@dataclasses.dataclass
class Call:
    request: Fields
    response: Fields
    acts: Sequence[Act]  # one for each try; the last one is also for all further tries
    extra: Fields  # further fields of the response, which the client need not print
    tries: List[float] = dataclasses.field(default_factory=list)  # when the request arrived
    responses: int = 0  # that the server has sent completely
    outcome: str = ""  # as the client has printed it
    took_s: float = 0

    def expect(self, *outcomes: str) -> Call:
        if self.outcome not in outcomes:
            raise Doubt(f"expected {outcomes[0]} on stdout, but got {self.outcome}")
        return self

    def check_at_most_once(self) -> None:
        cause = "retries after any failure"
        if any("get" in self.request.get(field, "") for field in ("key", "value")):
            cause += ", or takes a put for a get if its key or value contains that word"
        if self.request["op"] == "put" and len(self.tries) > 1:
            raise Mistake(f"it sends {show(line_of(self.request))} a second time", hint=f"{cause}. "
                          "The first put may have been applied, and another client's put after "
                          "it: the second one would undo that")
        if self.request["op"] == "put" and self.tries and self.outcome == NOT_EXECUTED:
            raise Mistake(f"it prints not_executed, but the server has received "
                          f"{show(line_of(self.request))}", hint="treats all failures alike, or "
                          "keeps trying after the call has ended. Once a put may have been sent, "
                          "its outcome is unknown")


class ScriptedServer(Step):
    """Gives the client a request, serves it by a script, and checks what the client prints."""
    kind = "client"
    # A put of 1 MiB must overflow the client's send buffer, or no write is short. Linux sizes that
    # buffer by our segments, and up to 30 times larger once loopback has reordered some. With
    # these values, even the largest buffer holds only 0.8 MiB.
    if IS_LINUX:
        segment_bytes, window_bytes = 256, 4096

    def start(self, hint: str, timeout_ms: int = LONG_MS) -> None:
        """Afterwards the client has a connection, if it keeps one."""
        self.calls: Dict[str, Call] = {}  # by key: each call has its own
        self.owed: Dict[Connection, bytes] = {}  # the responses that have not been sent
        self.asked: Dict[Connection, Call] = {}  # whose request has arrived last
        self.timers: List[Tuple[float, Sequence[Callable[[], object]]]] = []
        self.is_frozen = False  # The server neither accepts nor reads.
        self.listen()
        self.hint = ("does not start, sends no newline, or does not flush what it sends or prints. "
                     "Debug output belongs on stderr")
        self.launch(timeout_ms)
        self.succeed()
        self.hint = hint

    def launch(self, timeout_ms: int) -> None:
        self.connections.clear()  # Until it connects, it gets time to start.
        self.program.run(self.own_port, timeout_ms, is_client=True)

    def call(self, *acts: Act, put: Optional[str] = None, response: Optional[Fields] = None,
             key: str = "", extra: Optional[Fields] = None) -> Call:
        """A get, or a put of this value."""
        call = self.plan(*acts, put=put, response=response, key=key, extra=extra)
        self.tell(line_of(call.request))
        return self.follow(call)

    def plan(self, *acts: Act, put: Optional[str] = None, response: Optional[Fields] = None,
             key: str = "", extra: Optional[Fields] = None) -> Call:
        """A call that the client has not been told yet. REQUIRES: no call has had this key."""
        key = key or f"k{len(self.calls) + 1}"
        self.calls[key] = Call(
            {"op": "get", "key": key} if put is None else {"op": "put", "key": key, "value": put},
            response or (found(f"value of {key}") if put is None else OK), acts or [self.respond],
            extra or {})
        return self.calls[key]

    def tell(self, text: bytes) -> None:
        self.picture.draw(text, "in", "->")
        self.told_at = time.monotonic()
        self.program.tell(text)

    def follow(self, call: Call) -> Call:
        """Serves the client until it prints the call's outcome."""
        lines = self.program.lines
        self.program.wait("that it connects", lambda: self.connections or self.serve(call) or
                          lines.qsize(), START_S, CLOCK_S)
        try:
            while lines.empty():
                self.program.wait("a line on stdout", lambda: self.serve(call) or lines.qsize(),
                                  PAUSE_MAX_S + 0.5)
        except Doubt:
            self.check_nothing_is_unfinished(call)
            raise
        call.took_s, self.timers = time.monotonic() - self.told_at, []
        printed = lines.get()
        self.picture.draw(printed or "its output ends", "out", "<-")
        call.outcome = printed.decode("utf-8-sig", "replace").strip()
        if call.outcome not in (UNKNOWN, NOT_EXECUTED):
            if not printed or not call.tries:
                raise Mistake("expected the server's response to this request on stdout")
            if not call.responses:
                raise Doubt(f"it prints {show(printed)}, although the server has not sent a whole "
                            "response to this request")
            compare(printed, call.response)
            call.outcome = RESPONSE
        call.check_at_most_once()
        return call

    def check_nothing_is_unfinished(self, call: Call) -> None:
        if not (text := bytes(self.program.unfinished)):
            return
        self.picture.draw(text, "out", "<-")
        is_cut = not call.responses and text.startswith(b"{")
        raise Doubt(f"expected a line on stdout, but it has printed {show(text)} without a newline",
                    hint="prints the start of a response that was cut off. Only a line that ends "
                    "with a newline is a response" if is_cut else
                    "does not end its output with a newline, or does not flush after it")

    def serve(self, current: Call) -> bool:
        """One round of the server's event loop. Returns whether the call's request has arrived."""
        for timer in [timer for timer in self.timers if timer[0] <= time.monotonic()]:
            self.timers.remove(timer)
            for action in timer[1]:
                action()
        if self.is_frozen or not self.listener:
            time.sleep(0.002)
            return False
        tries, alive = len(current.tries), {one.end: one for one in self.alive()}
        # Nothing wakes select() when the client prints, which it mostly does at once.
        pause_s = 0.0002 if time.monotonic() < self.told_at + 0.002 else 0.002
        for end in select.select([self.listener, *alive], [], [], pause_s)[0]:
            if end is self.listener:
                self.accept("A")
                if len(alive) > 100:
                    raise Mistake("it opens one connection after the other, and closes none")
                continue
            connection = alive[end]
            connection.take_in()
            while b"\n" in connection.unread and not connection.is_over:
                self.receive(connection, current)
            if connection.is_over:
                end.close()
        return len(current.tries) > tries

    def receive(self, connection: Connection, current: Call) -> None:
        """The request may be that of an earlier call, or of one that waits on stdin."""
        line, call = connection.line(), current
        with contextlib.suppress(ValueError, LookupError, TypeError):
            call = self.calls[json.loads(line)["key"]]
        compare(line, call.request)
        call.tries.append(time.monotonic())
        call.check_at_most_once()
        if call.responses > 1:  # One may have come too late for a client that limits each try.
            raise Doubt(f"it keeps sending {show(line)}, although the server has responded to it. "
                        "Any response ends a call")
        if len(call.tries) > TRIES_MAX:
            raise Mistake(f"it has sent one request {len(call.tries)} times in "
                          f"{call.tries[-1] - call.tries[0]:.1f} s", hint="does not pause between "
                          "tries, or always for a moment only. Start with 10 ms, and double that")
        self.owed[connection] = self.owed.get(connection, b"") + line_of(
            {**call.response, **call.extra})
        self.asked[connection] = call
        if not call.outcome:
            call.acts[min(len(call.tries), len(call.acts)) - 1](connection)

    def alive(self) -> List[Connection]:
        return [connection for connection in self.connections if not connection.is_over]

    def after(self, seconds: float, *actions: Callable[[], object]) -> None:
        """Only while the current call lasts, or the next one if there is none."""
        self.timers.append((time.monotonic() + seconds, actions))

    def respond(self, connection: Connection, size: Optional[int] = None) -> None:
        """Sends what the server owes, or so many bytes of it."""
        owed = self.owed[connection]
        self.owed[connection] = owed[len(owed[:size]):]
        self.asked[connection].responses += not self.owed[connection]
        connection.send(owed[:size])

    def cut_short(self, end: Act, size: int = 6) -> Act:
        """The Act that sends the start of the response, and then does `end`."""
        def act(connection: Connection) -> None:
            self.respond(connection, size)
            self.program.settle()
            end(connection)
        return act

    def hang_up(self, end: Act = Connection.close) -> None:
        for connection in self.alive():
            end(connection)
        self.program.settle()

    def die(self) -> None:
        self.stop_listening()
        self.hang_up()

    def succeed(self) -> None:
        """On a busy machine, a short timeout may end a call that would have succeeded."""
        if all(self.call().outcome != RESPONSE for _ in range(8)):
            raise Doubt("eight calls in a row fail, although the server responds")

    def in_time(self, attempt: Callable[[], Call], *outcomes: str, early_s: float = 0,
                late_s: float = LATE_S) -> None:
        """A busy machine only makes a call longer. So the best of five counts."""
        for _ in range(5):
            call = attempt()
            if early_s <= call.took_s < late_s and call.outcome in outcomes:
                return
        call.expect(*outcomes)
        raise Doubt(f"the timeout is {SHORT_MS} ms, but the call ends after "
                    f"{call.took_s * 1000:.0f} ms")
