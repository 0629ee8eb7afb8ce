"""The steps that test a learner's relay: one method for each row in docs/own_network.md.

The examiner acts as both sides: the clients A, B, C, and the server's connections a, b, c."""
from __future__ import annotations

import os
import select
from typing import Callable, List, NamedTuple, Optional

from learn.own_node.verdict import Mistake
from learn.own_node.wire.connection import BUFFER_SIZES, ENDS, LARGE, Connection, put, show
from learn.own_node.wire.process import MIB, POLL_S
from learn.own_node.wire.step import (FLOOD_BYTES, IDLE_S, NOT_RENEWED, UNREAD_MIB, ListenerStep,
                                      Uses, needs_linux)
from learn.own_node.wire.words import BAD_LINES, NEAR_MISSES, WORDS

BLOCK = LARGE.encode()[1:]  # One byte less than 1 MiB. An odd size lines up with no buffer.


class Stream:
    """One direction through the relay."""

    def __init__(self, source: Connection, sink: Connection) -> None:
        self.source, self.sink = source, sink
        self.pending = bytearray()  # the bytes that were sent, but not yet checked at the sink

    def send(self, data: bytes) -> None:
        self.pending += data
        self.source.send(data, self.sink.drain)

    def flood(self, bytes_max: int = UNREAD_MIB * MIB) -> int:
        """Sends without reading at the sink, until the relay stops reading. Returns the size."""
        self.sink.record("", "does not read yet")
        sent = self.source.flood(BLOCK, bytes_max)
        self.pending += (BLOCK * (sent // len(BLOCK) + 1))[:sent]
        self.sink.program.settle()
        return sent

    def check(self) -> None:
        """Checks that exactly the bytes that were sent arrive at the sink."""
        sink = self.sink
        while self.pending or sink.unread:
            if not self.pending.startswith(sink.unread):
                same = len(os.path.commonprefix([bytes(self.pending), bytes(sink.unread)]))
                raise Mistake(f"expected {show(self.pending[same:]) or 'nothing'} on {sink.name}\n"
                              f"    but got  {show(sink.unread[same:])}")
            del self.pending[:len(sink.unread)]
            sink.unread.clear()
            if self.pending:
                expected = f"{len(self.pending):,} more bytes on {sink.name}"
                if sink.is_over:
                    sink.ended_before(expected)
                sink.program.wait(expected, sink.try_receive)

    def carry(self, data: bytes) -> None:
        """Sends `data`, and checks that it arrives."""
        self.send(data)
        self.check()

    def trickle(self) -> None:
        """Sends one byte, which makes the connection active on both sides of the relay."""
        self.carry(b".")
        self.sink.note_traffic()

    def finish(self, end: Callable[[Connection], None]) -> None:
        """Ends the source with `end`, checks that the sink sees the end, and closes the sink."""
        end(self.source)
        self.check()
        self.sink.wait_for_end()
        self.check()
        self.sink.close()


class Link(NamedTuple):
    """Both directions of one client's connection through the relay."""
    up: Stream  # from the client to the server
    down: Stream

    def exchange(self) -> Link:
        """Checks a line in each direction. Returns this link, for chaining."""
        self.up.carry(f"ping {self.up.source.name}\n".encode())
        self.down.carry(f"pong {self.up.source.name}\n".encode())
        return self


class RelayStep(ListenerStep):
    kind = "relay"

    def start(self, hint: str) -> Link:
        """Starts the server and the relay, sets `hint`, and returns the first link."""
        self.unpaired: List[Connection] = []  # the server's connections that have no client yet
        self.listen()
        self.hint = "does not start, or listens elsewhere. Its last two arguments are the ports"
        client = self.launch(self.own_port)
        self.hint = "does not connect to the second port, or does not forward what it reads"
        link, self.hint = self.link(client), hint
        return link

    def link(self, client: Optional[Connection] = None, is_hasty: bool = False) -> Link:
        """Pairs a client, by default a new one, with the server's connection that gets its
        greeting. With `is_hasty`, a new client half-closes right after the greeting. On Linux, the
        connection, the greeting and the FIN then arrive together."""
        client = client or self.connect(is_deferred=is_hasty)
        greeting = f"hello {client.name}\n".encode()
        if is_hasty:
            client.cork()
            client.send(greeting)
            client.half_close()
        else:
            client.send(greeting)
        server = self.program.wait(f"{show(greeting)} at the server", lambda: self.find(greeting))
        assert server
        self.unpaired.remove(server)
        del server.unread[:len(greeting)]
        return Link(Stream(client, server), Stream(server, client))

    def find(self, greeting: bytes) -> Optional[Connection]:
        """Polls the server's sockets once. Returns the connection with `greeting`, if any."""
        assert self.listener
        socks = [self.listener, *(server.sock for server in self.unpaired)]
        ready = select.select(socks, [], [], POLL_S)[0]
        for server in [server for server in self.unpaired if server.sock in ready]:
            server.drain()
            if server.is_over:
                server.close()
                self.unpaired.remove(server)
        if self.listener in ready and (new := self.accept("a")):
            self.unpaired.append(new)
        greeted = (server for server in self.unpaired if server.unread.startswith(greeting))
        return next(greeted, None)

    # --- The steps ---

    def forwarding(self) -> None:
        link = self.start("copies in one direction only, or only once")
        link.exchange().exchange()

    def end_of_stream(self) -> None:
        link = self.start("does not expect a read of 0 bytes. It means that this side is done: "
                          "tell the other side, and keep accepting")
        link.up.finish(Connection.close)
        self.link().exchange().down.finish(Connection.close)
        self.connect().close()
        self.program.settle()
        self.link().exchange()

    def byte_stream(self) -> None:
        link = self.start("lets the two sides take turns. Either one may send at any time")
        for stream in link.up, link.up, link.down, link.down:
            stream.carry(b"one more line\n")
        self.hint = "waits for a newline, or treats the bytes as text. Forward each read as it is"
        for stream in link:
            for data in b"x", b"\xe2\x82", b"\xac \r\n", bytes(range(256)):
                stream.carry(data)
        self.hint = "gives a meaning to some bytes or lines. A relay does not know the protocol"
        # These are hard cases for a parser of the key/value protocol, and invalid requests.
        for stream in link:
            for data in (b"\0", b"\xff", b"\x04", b"\n", put("k", "".join(WORDS)),
                         *(line + b"\n" for line in BAD_LINES + NEAR_MISSES)):
                stream.carry(data)
        self.hint = ("is off by one, or expects more bytes whenever a read fills its buffer, and "
                     "does not flush until they come")
        for stream in link:
            for size in (*BUFFER_SIZES, MIB):
                stream.carry(BLOCK[:size])
        self.hint = "connects to the server only when the client has sent something"
        client = self.connect()
        server = self.program.wait("that it connects to the server", lambda: self.accept("a"))
        assert server
        Stream(server, client).carry(b"the server speaks first\n")

    def concurrency(self) -> None:
        links = [self.start("serves one client at a time, or has one connection to the server for "
                            "all of them")]
        links += [self.link().exchange()]
        links[0].exchange()
        self.hint = ("has too few threads or slots for connections, or accepts only one of those "
                     "that arrive together")
        for _ in range(24):
            links += [self.link(client) for client in self.burst()]
        self.hint = "mixes up connections, or loses track of one when others arrive or leave"
        for link in links[::3]:
            link.up.finish(Connection.close)
        del links[::3]
        streams = [stream for link in links for stream in link]
        for stream in streams:
            stream.send(f"to {stream.sink.name}\n".encode())
        for stream in streams:
            stream.check()

    def short_write(self) -> None:
        for stream in self.start("ignores how many bytes a write has taken, or treats EAGAIN as "
                                 "an error. Keep the rest, and write it when there is room"):
            stream.flood()
            stream.check()
        needs_linux("be sure that a write was short")

    def slow_reader(self) -> None:
        link = self.start("")
        for stalled, opposite in link, link[::-1]:
            self.hint = ("blocks in a write while it holds a lock, or in a thread that another "
                         "connection or the opposite direction needs")
            stalled.flood()
            for stream in (*self.link(), opposite):
                stream.carry(BLOCK[::-1][:MIB // 8])
            self.hint = "sends from a buffer that other bytes have overwritten"
            stalled.check()
        needs_linux("be sure that a write had to wait")

    def half_close(self) -> None:
        up, down = self.start("closes both directions when one of them ends, or drops bytes that "
                              "still wait. Pass the FIN on with shutdown(), after the last byte")
        up.flood()
        up.source.half_close()
        self.program.settle()
        up.check()
        up.sink.wait_for_end()
        self.program.settle()
        down.carry(b"a response after the client's FIN\n")
        for _ in range(5):  # The last bytes and the FIN arrive together.
            request, response = self.link()
            request.source.cork()
            request.send(b"a request\n")
            request.source.half_close()
            request.check()
            response.send(b"a response\n")
            response.finish(Connection.close)
        self.hint = "drops a client whose FIN arrives before the connection to the server is ready"
        for _ in range(10):
            request, response = self.link(is_hasty=True)
            request.sink.wait_for_end()
            response.send(b"a response\n")
            response.finish(Connection.close)
        self.hint = ("drops bytes that still wait when both sides have sent their FIN, or closes "
                     "with a reset, as SO_LINGER with 0 s does. A reset discards unsent bytes")
        down.flood()
        down.finish(Connection.close)
        up, down = self.link()
        up.source.half_close()
        up.sink.wait_for_end()
        down.flood(MIB // 2)  # This fits into the kernel's buffers, so the relay can close early.
        down.source.close()
        self.program.settle()
        down.check()

    def reset(self) -> None:
        self.start("does not expect that a read fails with ECONNRESET").up.source.reset()
        self.program.settle()
        self.link().down.source.reset()
        self.program.settle()
        self.hint += ", or that a connection is already dead when accept() returns it"
        for _ in range(5):
            for client in self.burst():
                client.reset()
            self.link().exchange()
        self.hint = ("does not expect that a write fails with ECONNRESET or EPIPE. In C and C++, "
                     "ignore the signal SIGPIPE")
        for direction in 0, 1:
            for end in Connection.reset, Connection.break_pipe:
                stream = self.link()[direction]
                stream.flood()
                end(stream.sink)
                self.program.settle()
                self.link().exchange()

    def backpressure(self) -> None:
        for stream in self.start(""):
            sent = stream.flood(FLOOD_BYTES)
            if sent >= FLOOD_BYTES:
                raise Mistake(f"it has read {sent // MIB} MiB from {stream.source.name}, although "
                              f"{stream.sink.name} reads nothing. They are piling up in its memory",
                              hint="keeps reading, however many bytes wait. Stop reading from one "
                              "side until the other side has taken them")
            self.hint = "drops a connection that only had to wait, or never resumes reading"
            stream.check()
        needs_linux("tell a program that has stopped reading from a slow one")

    def descriptor_leak(self) -> None:
        self.start("does not close both sockets on every path. When one connection fails, end the "
                   "other one, and wake a thread that is blocked on it with shutdown()")
        before = self.program.sockets()
        for direction in 0, 1:
            for end in ENDS:
                for _ in range(3):
                    self.link().exchange()[direction].finish(end)
                self.check_sockets(before + 2)
            for _ in range(3):  # This time, the relay sees a write fail, and not a read.
                stream = self.link()[direction]
                stream.flood()
                stream.sink.reset()
                stream.source.close()
            self.check_sockets(before + 2)
        needs_linux("count a program's sockets")

    def thread_leak(self) -> None:
        def send_nothing() -> None:
            self.connect().close()
            if self.cycles % 4 == 3:  # More connections would not fit into the relay's backlog.
                self.link().up.finish(Connection.close)

        def leave_early() -> None:
            up, down = self.link()
            up.source.close()
            up.sink.wait_for_end()
            # The relay's first write to the client causes a reset, and a later write fails.
            down.source.try_send(BLOCK)
            down.source.close()
        needs_linux("count a program's threads")
        self.start("keeps something of each connection: a thread that never ends, a thread or a "
                   "child process that nobody waits for, a buffer, or a slot in a table")
        self.check_leaks(lambda: self.link()[self.cycles % 2].finish(Connection.close),
                         "connections that both sides have closed")
        self.check_leaks(lambda: self.link().up.finish(Connection.reset),
                         "connections that the client has reset")
        self.check_leaks(lambda: self.link().down.finish(Connection.reset),
                         "connections that the server has reset")
        self.check_leaks(send_nothing, "connections that have sent nothing")
        self.check_leaks(leave_early, "connections that have ended before their responses")

    def busy_waiting(self) -> None:
        needs_linux("see whether a program sleeps")
        link = self.start("polls without blocking, or asks for POLLOUT while it has nothing to "
                          "write")
        self.program.check_sleeps()
        self.hint = "keeps reading from a side that has ended"
        self.link().up.source.half_close()
        for direction in 0, 1:
            self.link()[direction].source.reset()
        self.program.check_sleeps()
        self.hint = ("retries at once after EAGAIN, or asks for POLLIN on a connection that it "
                     "does not want to read from")
        for stream in link:
            stream.flood()
        self.program.check_sleeps()

    def idle(self) -> None:
        def both_ways() -> None:
            for stream in busy:
                stream.trickle()

        def one_way_each() -> None:
            upload.up.trickle()
            download.down.trickle()
        silent = self.start("serves one client at a time")
        busy, upload, download, slow, streaming, stalled = [self.link() for _ in range(6)]
        for link in slow, streaming:
            link.up.source.half_close()
        stalled.down.flood()
        one_way = ("has an idle timeout for each direction. A connection is idle only if no byte "
                   "moves in either direction")
        grace = ("closes a connection some time after the client's half-close. After that FIN, the "
                 "server may still send for as long as it likes")
        uses: Uses = {NOT_RENEWED: both_ways, one_way: one_way_each, grace: streaming.down.trickle}
        self.keep_busy(uses)
        self.hint = "has a timeout of less than 5 s on a socket, perhaps left over from connect()"
        silent.up.source.record("", f"has been silent for {IDLE_S} s")
        silent.exchange()
        self.hint = "gives a side less than 5 s to read what waits for it"
        stalled.down.check()
        self.hint = grace
        slow.up.source.record("", f"half-closed {IDLE_S} s ago")
        slow.down.carry(b"a slow response\n")
        self.keep_busy(uses)
        self.hint = one_way
        upload.exchange()
        download.exchange()

    def nagle(self) -> None:
        link = self.start("does not set TCP_NODELAY on both of its sockets. The kernel holds a "
                          "second write back until the first is acknowledged, and the receiver "
                          "delays that ACK")
        for stream, back in link, link[::-1]:
            def exchange() -> None:
                stream.carry(b"head,")
                stream.carry(b"body\n")
                back.carry(b"ok\n")
            self.check_stalls(stream.sink, exchange)

    def restart(self) -> None:
        self.crash(self.start("").up.source)
        self.link(self.launch(self.own_port)).exchange()

    def dead_server(self) -> None:
        def turn_away() -> None:
            client = self.connect()
            client.send(b"anybody there?\n")
            self.program.wait(f"that it closes {client.name}", client.try_receive, sleep_limit_s=3)
            client.close()
        link = self.start("does not expect that connect() fails. Close the client's connection, "
                          "and keep accepting")
        before = self.program.sockets()
        self.stop_listening()
        link.down.finish(Connection.close)
        for _ in range(6):
            turn_away()
        self.hint = "does not close both sockets when connect() fails"
        self.check_sockets(before)
        self.hint = "remembers that the server was down"
        self.listen()
        self.link().exchange()
        self.stop_listening()
        self.hint = "keeps a slot, a thread or a buffer of each client whose connect() has failed"
        self.check_leaks(turn_away, "clients that came while the server was down")
        self.trace.record(f"{self.cycles} clients have come while the server was down")
        self.listen()
        self.link().exchange()
        self.program.kill()
        self.stop_listening()
        self.trace.record("the relay starts again")
        self.hint = ("needs the server when it starts. Nodes start in any order: connect to the "
                     "server only for a client")
        self.port = 0  # This picks a new port: only the step `restart` tests reusing one.
        self.launch(self.own_port).close()
        turn_away()
        self.listen()
        self.link().exchange()
