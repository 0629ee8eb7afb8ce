"""The steps that test a learner's client: one method for each row in docs/own_network.md.

The fake server (scripted_server.py) is slow, dies or freezes at the worst moment."""
from __future__ import annotations

import socket
import time

from learn.own_node.verdict import Mistake
from learn.own_node.wire.connection import (BUFFER_SIZES, ENDS, LARGE, NOT_FOUND, Connection, found,
                                            line_of)
from learn.own_node.wire.process import TimingMistake
from learn.own_node.wire.scripted_server import (EARLY_S, LATE_S, LONG_MS, NOT_EXECUTED, OUTAGE_S,
                                                 PAUSE_MAX_S, RESPONSE, SHORT_MS, UNKNOWN, Call,
                                                 ScriptedServer, ignore)
from learn.own_node.wire.step import HOST, needs_linux
from learn.own_node.wire.words import EXTRA_FIELDS, METACHARACTERS, PROTOCOL_WORDS, WORDS


class ClientStep(ScriptedServer):
    def connecting(self) -> None:
        self.start("does not print the response as it is, or exits after one request")
        self.call(put="blue").expect(RESPONSE)
        self.hint = "treats not_found as a failure. It is a response like any other"
        self.call(response=NOT_FOUND).expect(RESPONSE)
        self.hint = "does not expect that a response has extra fields, or gives them a meaning"
        for extra in EXTRA_FIELDS:
            self.call(put="blue", extra=extra).expect(RESPONSE)
            self.call(extra=extra).expect(RESPONSE)
            self.call(response=NOT_FOUND, extra=extra).expect(RESPONSE)
        self.hint = ("gives a meaning to some keys or values, or counts characters as bytes. They "
                     "are only data, even if they look like a word of the protocol")
        for word in WORDS:
            self.call(put=word).expect(RESPONSE)
            self.call(key=word, response=found(word)).expect(RESPONSE)

    def keep_alive(self) -> None:
        self.start("connects for each request. Keep the connection for the next one")
        self.call(put="a").expect(RESPONSE)
        self.call(response=NOT_FOUND).expect(RESPONSE)
        self.call(put="b").expect(RESPONSE)
        if len(self.connections) > 1:
            raise Mistake(f"expected one connection, but it has made {len(self.connections)}")

    def partial_read(self) -> None:
        def in_pieces(connection: Connection) -> None:
            for size in 1, 4, -4, -1, None:
                self.respond(connection, size)
                self.program.settle()
        self.start("treats one read as the response. Read until the newline")
        self.call(in_pieces).expect(RESPONSE)
        self.call(in_pieces, response=found("{blue}")).expect(RESPONSE)
        self.call(self.cut_short(self.respond, -3), response=found("{blue}")).expect(RESPONSE)
        self.hint = "decodes each read. Collect bytes, and decode whole lines"
        self.call(in_pieces, response=found("5 €")).expect(RESPONSE)
        self.hint = ("treats one read from stdin as one request, or waits for stdin while a "
                     "request is still in its buffer. Several requests may arrive together")
        calls = [self.plan(put="blue"), self.plan(), self.plan(response=NOT_FOUND)]
        self.tell(b"".join(line_of(call.request) for call in calls))
        for call in calls:
            self.follow(call).expect(RESPONSE)

    def large(self) -> None:
        self.start("ignores how many bytes a write has taken, or has a buffer of a fixed size")
        # Stop reading until the client sleeps. Otherwise, one write may take the whole request.
        self.during_request(lambda _: self.program.settle())
        self.call(put=LARGE).expect(RESPONSE)
        for _ in range(3):
            self.call(response=found(LARGE)).expect(RESPONSE)
        self.hint = "is off by one, or expects more bytes whenever a read fills its buffer"
        for size in BUFFER_SIZES:
            self.call(response=found(LARGE[:size - len(line_of(found("")))])).expect(RESPONSE)
        self.hint = "takes an empty value for a missing one"
        self.call(put="").expect(RESPONSE)
        self.call(response=found("")).expect(RESPONSE)

    def lost_response(self) -> None:
        self.start("")
        for action in (*ENDS, self.cut_short(Connection.close)):
            self.hint = "does not expect that a read returns 0 bytes or fails before the newline"
            for _ in range(2):  # on a connection that has been used, and on a new one
                self.call(action, put="blue").expect(UNKNOWN)
            self.hint = "keeps the dead connection, or the bytes that it has read from it"
            self.call(put="red").expect(RESPONSE)
        self.hint = "searches the whole request for a word. Only the field op says what it is"
        for word in (*PROTOCOL_WORDS, "budget", "{op:get}", "".join(METACHARACTERS)):
            self.call(Connection.close, put=word).expect(UNKNOWN)
            self.call(Connection.close, put="blue", key=word).expect(UNKNOWN)
            self.call().expect(RESPONSE)  # A success keeps the client's backoff from growing.

    def broken_pipe(self) -> None:
        self.start("does not expect that a write fails with EPIPE. In C and C++, ignore SIGPIPE")
        self.during_request(Connection.break_pipe)
        self.call(put=LARGE)
        self.hint = "keeps the dead connection, or the bytes that it could not send"
        self.call(put="red").expect(RESPONSE)

    def retry(self) -> None:
        self.start("gives up on a get, or keeps bytes of the failed try. A get is idempotent, so "
                   "it may be sent again")
        self.call(self.cut_short(Connection.close), Connection.reset, self.respond).expect(RESPONSE)
        self.hint = "searches the whole request for a word. Only the field op says what it is"
        for key in "put", "value":
            self.call(Connection.close, self.respond, key=key).expect(RESPONSE)
        self.call(Connection.close, put="blue").expect(UNKNOWN)
        self.die()
        self.hint = "gives up when connect() is refused. Nothing was sent, so even a put may retry"
        self.after(0.2, self.program.settle, self.listen)
        self.call(put="red").expect(RESPONSE)
        self.program.kill()
        self.die()
        self.trace.record("the client starts again")
        self.hint = "connects when it starts, and does not expect that this fails"
        self.launch(LONG_MS)
        self.after(0.1, self.program.settle, self.program.settle, self.listen)
        self.call(put="green").expect(RESPONSE)

    def stale_connection(self) -> None:
        def respond_and_close(connection: Connection) -> None:
            connection.cork()
            self.respond(connection)
            connection.close()
        self.start("writes into a connection that the server closed long ago. The write succeeds, "
                   "and the outcome is needlessly unknown. Check first whether the socket is "
                   "readable")
        for end in ENDS:
            self.hang_up(end)
            self.call(put="blue").expect(RESPONSE)
        self.hint = "sees that the connection has ended, and ignores the response before the end"
        for _ in range(3):
            self.call(respond_and_close, put="red").expect(RESPONSE)
            self.program.settle()

    def backoff(self) -> None:
        def first_pause_s() -> float:
            """Returns the time between a get's first try, which fails, and its second."""
            tries = self.call(Connection.close, self.respond).expect(RESPONSE).tries
            return tries[1] - tries[0]

        def overloaded(connection: Connection) -> None:
            """Closes each connection for OUTAGE_S, and for longer if a pause exceeds a second."""
            times.append(time.monotonic())
            pause_s, down_s = times[-1] - times[-2], times[-1] - times[0]
            if pause_s > PAUSE_MAX_S:
                raise TimingMistake(f"it pauses for {pause_s:.1f} s")
            is_down = down_s < OUTAGE_S * (3 if pause_s > PAUSE_MAX_S / 2 else 1)
            if is_down:
                connection.close()
            else:
                self.respond(connection)
        self.start("counts its tries, or lets its pause grow beyond a second. Only the timeout "
                   "ends a call")
        usual_s = max(first_pause_s(), first_pause_s())
        times = [time.monotonic()]
        self.call(overloaded).expect(RESPONSE)
        self.hint = "keeps its long pause after a success. Start each call with the short one"
        if all(first_pause_s() > 3 * usual_s + 0.1 for _ in range(5)):
            raise TimingMistake(f"its first pause was {usual_s * 1000:.0f} ms before the outage, "
                                "and is much longer in each of five calls after it")
        needs_linux("see the pause after a refused connect")
        # The outage has left many connections in TIME_WAIT. A connect that meets one of them sleeps
        # briefly, which would pass for a pause. So the server moves to a new port.
        self.program.kill()
        self.die()
        self.own_port = 0
        self.trace.record("the client starts again")
        self.start("does not pause after a refused connect")
        self.die()
        self.after(0.05, self.program.check_sleeps, self.listen)
        self.call().expect(RESPONSE)

    def timeout(self) -> None:
        def unanswered_put() -> Call:
            self.succeed()
            # A timer or deadline left over from that call would now end the next call early.
            time.sleep(0.4)
            began = time.monotonic()

            def watch(connection: Connection) -> None:
                if connection.is_over and time.monotonic() < began + EARLY_S:
                    raise TimingMistake("it closes the connection long before the timeout")
                self.after(0, lambda: watch(connection))
            return self.call(watch, put="blue")
        self.start("retries forever, pauses beyond the timeout, or forgets that it has sent "
                   "nothing", SHORT_MS)
        self.die()
        self.in_time(lambda: self.call(put="red"), NOT_EXECUTED)
        self.listen()
        self.hint = ("waits without a timeout, or keeps a timer or a deadline from before this "
                     "request. The timeout is its last argument")
        self.in_time(unanswered_put, UNKNOWN, early_s=EARLY_S)
        self.die()
        self.hint = "remembers from an earlier call that it has sent something"
        self.in_time(lambda: self.call(put="red"), NOT_EXECUTED)

    def deadline(self) -> None:
        def drip(connection: Connection) -> None:  # JSON may start with any number of spaces.
            if not connection.is_over:
                connection.try_send(b" ")
                self.after(0.1, lambda: drip(connection))
        self.start("has a timeout for each try. Compute one deadline for the whole call", SHORT_MS)
        self.in_time(lambda: self.call(lambda connection: self.after(0.33, connection.close),
                                       ignore),
                     UNKNOWN, NOT_EXECUTED)
        self.hint = "has a timeout for each read. Give each read only the time that is left"
        self.in_time(lambda: self.call(drip, put="blue"), UNKNOWN)
        self.hint = "has no timeout for a write, which blocks when the buffers are full"
        self.is_frozen = True
        self.trace.record("the server stops reading")
        self.in_time(lambda: self.call(put=LARGE), UNKNOWN, NOT_EXECUTED, late_s=2 * LATE_S)
        # Other systems may refuse a connect when the accept queue is full.
        needs_linux("leave a connect unanswered")
        self.die()
        self.listen(backlog=1)
        for other in (self.cleanup.enter_context(socket.socket()) for _ in range(4)):
            other.setblocking(False)
            other.connect_ex((HOST, self.own_port))
        self.trace.record("but its accept queue is full: a connect gets no response")
        self.hint = "has no timeout for connect(), or forgets that it has sent nothing"
        self.in_time(lambda: self.call(put="red"), NOT_EXECUTED)

    def late_response(self) -> None:
        self.start("keeps the connection or its buffer after a timeout. The late response does "
                   "not say which request it belongs to: close the connection", SHORT_MS)
        for action, value in (ignore, None), (ignore, "blue"), (self.cut_short(ignore), None):
            self.call(action, put=value).expect(UNKNOWN, NOT_EXECUTED)
            self.succeed()

    def endless_response(self) -> None:
        def flood(connection: Connection) -> None:
            connection.send(b'{"ok":true,"value":"' + LARGE.encode() * 17)  # 17 MiB, no newline
        self.start("collects bytes until a newline arrives, without a limit")
        try:
            self.call(flood, put="blue").expect(UNKNOWN)
        except Mistake:
            self.program.settle()
            assert self.program.process
            if (self.program.process.poll() or 0) > 0:
                return  # The client may exit with an error, as some libraries do at their limit.
            raise
        self.hint = "keeps the connection, although it has lost the start of the line"
        self.call().expect(RESPONSE)

    def descriptor_leak(self) -> None:
        def fail_in_each_way(times: int) -> None:
            for end in ENDS * times:
                self.call(end, put="blue")
                self.succeed()
                self.hang_up(end)
                self.succeed()

        def lose_two_connections() -> None:
            end = ENDS[self.cycles % 2]
            self.call(end, put="blue")
            self.succeed()
            for connection in self.alive():
                end(connection)
        self.start("forgets a socket without closing it: after an error, a timeout or a refused "
                   "connect, or when the server has closed it", SHORT_MS)
        fail_in_each_way(1)  # A runtime may open sockets of its own when it first needs them.
        before = self.program.sockets()
        fail_in_each_way(2)
        self.die()
        self.after(0.1, self.listen)
        self.call()
        if not self.listener:
            self.listen()
        self.call(ignore, put="blue")
        self.succeed()
        needs_linux("count a program's sockets")
        self.check_sockets(before)
        self.hint = "keeps something of each call: a thread that is never joined, or a buffer"
        self.check_leaks(self.call, "calls")
        self.hint = "keeps something of each connection: a thread, a buffer, or a slot in a table"
        self.check_leaks(lose_two_connections, "lost responses and as many closed connections")

    def busy_waiting(self) -> None:
        def respond_slowly(connection: Connection) -> None:
            self.hint = "polls its socket without blocking"
            self.program.check_sleeps()
            self.respond(connection, 6)
            self.program.check_sleeps()
            self.hint = "gives up on a put before the timeout that its last argument sets"
            self.after(1.1, lambda: self.respond(connection))

        def read_slowly(_: Connection) -> None:
            self.trace.record("the server stops reading for a moment")
            time.sleep(0.05)  # A client that pauses between its writes fills its buffer late.
            self.program.check_sleeps()
        needs_linux("see whether a program sleeps")
        self.start("polls stdin or its socket without blocking")
        self.program.check_sleeps()
        self.call(respond_slowly, put="blue").expect(RESPONSE)
        self.hint = "keeps reading from a connection that has ended"
        self.hang_up()
        self.program.check_sleeps()
        self.hint = "retries a write at once after EAGAIN. Wait until there is room"
        self.call().expect(RESPONSE)
        self.during_request(read_slowly)
        self.call(put=LARGE).expect(RESPONSE)

    def nagle(self) -> None:
        self.start("writes a request in two parts. The kernel holds the second one back until the "
                   "first is acknowledged, and the server delays that ACK. Write once, or set "
                   "TCP_NODELAY")
        self.check_stalls(self.connections[-1], self.call)
