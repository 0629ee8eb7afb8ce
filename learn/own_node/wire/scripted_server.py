"""A fake server for testing a learner's client (docs/own_network.md).

A call is one request that the client gets on stdin, with all its tries. For each try, a script says
whether the server responds, stalls, closes the connection or dies."""
from __future__ import annotations

import contextlib
import dataclasses
import json
import select
import time
from typing import Callable, Dict, List, Optional, Sequence, Tuple

from learn.own_node.program import IS_LINUX
from learn.own_node.verdict import Fields, Mistake
from learn.own_node.wire.connection import OK, Connection, compare, found, line_of, show, text_of
from learn.own_node.wire.process import START_S, WALL_LIMIT_S, TimingMistake
from learn.own_node.wire.step import Step

# The client's timeout for a call that must succeed, and for a call that must time out.
LONG_MS, SHORT_MS = 60_000, 500
EARLY_S, LATE_S = 0.25, 0.8  # A call that times out after SHORT_MS must end between these.
# The docs allow pauses of 1 s. This leaves room for two in a row, as around a try that fails before
# it reaches the server.
PAUSE_MAX_S = 2.2
OUTAGE_S = 2.5  # the length of an outage, in which an uncapped backoff exceeds 1 s
TRIES_MAX = 65  # the most tries of one call during such an outage
# The outcomes of a call.
RESPONSE, UNKNOWN, NOT_EXECUTED = "the response", "unknown", "not_executed"

Action = Callable[[Connection], object]  # the server's reaction to a request


def ignore(_: Connection) -> None:
    """The action that never responds."""


@dataclasses.dataclass
class Call:
    """One request, the server's script for it, and what has happened so far."""
    request: Fields
    response: Fields
    actions: Sequence[Action]  # one for each try; the last one also applies to all further tries
    extra: Fields  # further fields of the response, which the client need not print
    tries: List[float] = dataclasses.field(default_factory=list)  # the time of each arrival
    responses: int = 0  # the number of responses that the server has sent completely
    outcome: str = ""  # RESPONSE, UNKNOWN or NOT_EXECUTED, once the client has printed it
    took_s: float = 0

    def expect(self, *outcomes: str) -> Call:
        """Checks that the client has printed one of `outcomes`."""
        if self.outcome not in outcomes:
            raise TimingMistake(f"expected {outcomes[0]} on stdout, but got {self.outcome}")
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
    # buffer in segments, so small segments keep it small. If segments arrive out of order, which
    # happens even on loopback, Linux enlarges the buffer up to 30 times. With these values, even
    # the largest buffer holds only 0.8 MiB.
    if IS_LINUX:
        segment_bytes, window_bytes = 256, 4096

    def start(self, hint: str, timeout_ms: int = LONG_MS) -> None:
        """Starts the server and the client, makes one successful call, and then sets `hint`."""
        self.calls: Dict[str, Call] = {}  # by key: each call has its own
        self.pending: Dict[Connection, bytes] = {}  # the responses that have not been sent
        self.asked: Dict[Connection, Call] = {}  # the call whose request arrived last on each
        # Each timer has a deadline, and the functions to call then.
        self.timers: List[Tuple[float, Sequence[Callable[[], object]]]] = []
        self.is_frozen = False  # The server neither accepts nor reads.
        self.listen()
        self.hint = ("does not start, sends no newline, or does not flush what it sends or prints. "
                     "Debug output belongs on stderr")
        self.launch(timeout_ms)
        self.succeed()
        self.hint = hint

    def launch(self, timeout_ms: int) -> None:
        self.connections.clear()  # follow() allows extra time until the first connection.
        self.program.run(self.own_port, timeout_ms, is_client=True)

    def call(self, *actions: Action, put: Optional[str] = None, response: Optional[Fields] = None,
             key: str = "", extra: Optional[Fields] = None) -> Call:
        """Makes a call, and returns it when it has ended: a get, or a put of the value `put`."""
        call = self.plan(*actions, put=put, response=response, key=key, extra=extra)
        self.tell(line_of(call.request))
        return self.follow(call)

    def plan(self, *actions: Action, put: Optional[str] = None, response: Optional[Fields] = None,
             key: str = "", extra: Optional[Fields] = None) -> Call:
        """Prepares a call, but does not give it to the client. REQUIRES: the key is new."""
        key = key or f"k{len(self.calls) + 1}"
        self.calls[key] = Call(
            {"op": "get", "key": key} if put is None else {"op": "put", "key": key, "value": put},
            response or (found(f"value of {key}") if put is None else OK),
            actions or [self.respond], extra or {})
        return self.calls[key]

    def tell(self, text: bytes) -> None:
        """Writes to the client's stdin."""
        self.trace.record(text, "in", "->")
        self.told_at = time.monotonic()
        self.program.tell(text)

    def follow(self, call: Call) -> Call:
        """Serves the client until it prints the call's outcome."""
        lines = self.program.lines
        self.program.wait("that it connects", lambda: self.connections or self.serve(call) or
                          lines.qsize(), START_S, WALL_LIMIT_S)
        try:
            while lines.empty():
                self.program.wait("a line on stdout", lambda: self.serve(call) or lines.qsize(),
                                  PAUSE_MAX_S + 0.5)
        except TimingMistake:
            self.check_nothing_is_unfinished(call)
            raise
        call.took_s, self.timers = time.monotonic() - self.told_at, []
        printed = lines.get()
        self.trace.record(printed or "its output ends", "out", "<-")
        call.outcome = text_of(printed).strip()
        if call.outcome not in (UNKNOWN, NOT_EXECUTED):
            if not printed or not call.tries:
                raise Mistake("expected the server's response to this request on stdout")
            if not call.responses:
                raise TimingMistake(f"it prints {show(printed)}, although the server has not sent "
                                    "a whole response to this request")
            compare(printed, call.response)
            call.outcome = RESPONSE
        call.check_at_most_once()
        return call

    def check_nothing_is_unfinished(self, call: Call) -> None:
        """Raises TimingMistake if the client has printed a line without its newline."""
        if not (text := bytes(self.program.unfinished)):
            return
        self.trace.record(text, "out", "<-")
        is_cut = not call.responses and text.startswith(b"{")
        raise TimingMistake(
            f"expected a line on stdout, but it has printed {show(text)} without a newline",
            hint="prints the start of a response that was cut off. Only a line that ends "
            "with a newline is a response" if is_cut else
            "does not end its output with a newline, or does not flush after it")

    def serve(self, current: Call) -> bool:
        """Runs one round of the event loop. Returns whether a try of `current` has arrived."""
        now = time.monotonic()
        for deadline, callbacks in [*self.timers]:
            if deadline <= now:
                self.timers.remove((deadline, callbacks))
                for callback in callbacks:
                    callback()
        if self.is_frozen or not self.listener:
            time.sleep(0.002)
            return False
        tries = len(current.tries)
        alive = {connection.sock: connection for connection in self.alive()}
        # The client's output does not wake select(), and usually comes at once.
        pause_s = 0.0002 if time.monotonic() < self.told_at + 0.002 else 0.002
        for sock in select.select([self.listener, *alive], [], [], pause_s)[0]:
            if sock is self.listener:
                self.accept("A")
                if len(alive) > 100:
                    raise Mistake("it opens one connection after the other, and closes none")
                continue
            connection = alive[sock]
            connection.drain()
            while b"\n" in connection.unread and not connection.is_over:
                self.receive(connection, current)
            if connection.is_over:
                sock.close()
        return len(current.tries) > tries

    def receive(self, connection: Connection, current: Call) -> None:
        """Handles one request. It may belong to an earlier call, or to a later one on stdin."""
        line, call = connection.line(), current
        with contextlib.suppress(ValueError, LookupError, TypeError):
            call = self.calls[json.loads(line)["key"]]
        compare(line, call.request)
        call.tries.append(time.monotonic())
        call.check_at_most_once()
        if call.responses > 1:  # One response may have been too late for a timeout per try.
            raise TimingMistake(f"it keeps sending {show(line)}, although the server has responded "
                                "to it. Any response ends a call")
        if len(call.tries) > TRIES_MAX:
            raise Mistake(f"it has sent one request {len(call.tries)} times in "
                          f"{call.tries[-1] - call.tries[0]:.1f} s", hint="does not pause between "
                          "tries, or always for a moment only. Start with 10 ms, and double that")
        self.pending[connection] = self.pending.get(connection, b"") + line_of(
            {**call.response, **call.extra})
        self.asked[connection] = call
        if not call.outcome:
            call.actions[min(len(call.tries), len(call.actions)) - 1](connection)

    def alive(self) -> List[Connection]:
        return [connection for connection in self.connections if not connection.is_over]

    def after(self, seconds: float, *actions: Callable[[], object]) -> None:
        """Schedules callbacks. They are canceled when the current or next call ends."""
        self.timers.append((time.monotonic() + seconds, actions))

    def during_request(self, action: Action) -> None:
        """Calls `action` as soon as the start of the next call's request has arrived. The server
        reads no more until `action` returns. REQUIRES: the request is too large for one read."""
        for connection in self.alive():
            if connection.unread:
                action(connection)
                return
        self.after(0, lambda: self.during_request(action))

    def respond(self, connection: Connection, size: Optional[int] = None) -> None:
        """Sends the pending response, or its slice [:size]."""
        owed = self.pending[connection]
        self.pending[connection] = owed[len(owed[:size]):]
        if not self.pending[connection]:
            self.asked[connection].responses += 1
        connection.send(owed[:size])

    def cut_short(self, end: Action, size: int = 6) -> Action:
        """Returns an action that sends the first `size` bytes of the response, and calls `end`."""
        def action(connection: Connection) -> None:
            self.respond(connection, size)
            self.program.settle()
            end(connection)
        return action

    def hang_up(self, end: Action = Connection.close) -> None:
        """Ends all connections."""
        for connection in self.alive():
            end(connection)
        self.program.settle()

    def die(self) -> None:
        self.stop_listening()
        self.hang_up()

    def succeed(self) -> None:
        """Makes calls until one succeeds. On a busy machine, a short timeout may end a few."""
        if all(self.call().outcome != RESPONSE for _ in range(8)):
            raise TimingMistake("eight calls in a row fail, although the server responds")

    def in_time(self, attempt: Callable[[], Call], *outcomes: str, early_s: float = 0,
                late_s: float = LATE_S) -> None:
        """Checks that a call ends with one of `outcomes`, in [early_s, late_s).

        A busy machine can only make a call longer, so the best of five attempts counts."""
        for _ in range(5):
            call = attempt()
            if early_s <= call.took_s < late_s and call.outcome in outcomes:
                return
        call.expect(*outcomes)
        raise TimingMistake(f"the timeout is {SHORT_MS} ms, but the call ends after "
                            f"{call.took_s * 1000:.0f} ms")
