"""The steps that test a learner's server: one method for each row in docs/own_network.md.

The examiner acts as clients that are awkward, but keep the protocol."""
from __future__ import annotations

import itertools

from learn.own_node.verdict import Fields, Mistake
from learn.own_node.wire.connection import (BAD_REQUEST, BUFFER_SIZES, ENDS, LARGE, NOT_FOUND, OK,
                                            Connection, compare, found, get, put)
from learn.own_node.wire.process import MIB
from learn.own_node.wire.step import (FLOOD_BYTES, IDLE_S, NOT_RENEWED, UNREAD_MIB, ListenerStep,
                                      Uses, needs_linux)
from learn.own_node.wire.words import BAD_LINES, NEAR_MISSES, WORDS

# A client that reads 1 MiB every TICK_S needs more than twice IDLE_S for this many MiB.
BUSY_MIB = 30


def ask(client: Connection, requests: bytes, *responses: Fields) -> Connection:
    """Sends `requests`, and checks that `responses` arrive. Returns `client`, for chaining."""
    client.send(requests)
    for response in responses:
        compare(client.line(), response)
    return client


class ServerStep(ListenerStep):
    kind = "server"
    growth_cycles = 2200

    def start(self, hint: str, value: str = "") -> Connection:
        """Starts the server, sets `hint`, and returns a client. Puts `value`, if any, under "k"."""
        self.hint = "does not start, or listens elsewhere. The port is its last argument"
        client, self.hint = self.launch(), hint
        return ask(client, put("k", value), OK) if value else client

    def visit(self, value: str = "v") -> Connection:
        """Connects a new client, checks that "k" has `value`, and returns the client."""
        return ask(self.connect(), get("k"), found(value))

    def stop_reading(self, client: Connection) -> Connection:
        """Requests more than the kernel can buffer, and reads nothing. REQUIRES: "k" is LARGE."""
        client.send(get("k") * UNREAD_MIB)
        client.record("", f"does not read its {UNREAD_MIB} MiB of responses yet")
        self.program.settle()
        return client

    # --- The steps ---

    def listening(self) -> None:
        client = self.start("sends no newline, does not flush, or reads until the connection ends")
        ask(client, put("color", "blue"), OK)
        self.hint = "closes the connection after one response, or forgets the value"
        ask(client, get("color"), found("blue"))
        self.hint = "does not expect a key that is absent"
        ask(client, get("size"), NOT_FOUND)

    def end_of_stream(self) -> None:
        self.start("does not expect a read of 0 bytes. It means that the client is done: close "
                   "this connection, and accept the next one", "v").close()
        self.program.settle()
        self.connect().close()
        self.program.settle()
        client = ask(self.connect(), put("other", "v"), OK)
        self.hint = "has one map for each connection"
        ask(client, get("k"), found("v"))

    def framing(self) -> None:
        client = self.start("treats one read as one request, or responds out of order. TCP keeps "
                            "no boundaries between writes: only a newline ends a request")
        ask(client, put("k", "1") + get("k") + put("k", "2") + get("k"),
            OK, found("1"), OK, found("2"))
        self.hint = "waits for more bytes while whole lines are still in its buffer"
        ask(client, (get("k") + get("size")) * 200, *[found("2"), NOT_FOUND] * 200)

    def partial_read(self) -> None:
        client = self.start("")
        drops = "does not keep what follows the last newline until the rest arrives"
        holds = ("holds a response back while the start of the next request is in its buffer. "
                 "Respond to each whole line, and flush before a read that may block")
        decodes = ("decodes each read, or counts characters as bytes. A read may end inside a "
                   "character: collect bytes, and decode whole lines")
        for value, first_hint, hint in ("blue", holds, drops), ("5 € 🙂", decodes, decodes):
            request = put("k", value)
            for cut in range(1, len(request)):
                self.hint = first_hint
                # The first response proves that the server has read the piece after its request.
                ask(client, put("k", "-") + request[:cut], OK)
                self.hint = hint
                ask(ask(client, request[cut:], OK), get("k"), found(value))
        self.hint = "waits only once for the rest of a line, or takes a short read for its end"
        for piece in b"{", b'"op":"get",', b'"key":"absent"', b"}":
            client.send(piece)
            self.program.settle()
        ask(client, b"\n", NOT_FOUND)

    def large(self) -> None:
        client = self.start("has a buffer of a fixed size, or a library that limits lines", LARGE)
        self.hint += ". Or it ignores how many bytes a write has taken"
        ask(client, get("k"), found(LARGE))
        self.hint = "applies the limit of 2 MiB to the connection, and not to each line"
        ask(client, put("k", LARGE) * 3, OK, OK, OK)
        self.hint = "is off by one, or expects more bytes whenever a read fills its buffer"
        for size in BUFFER_SIZES:
            value = LARGE[:size - len(put("k", ""))]
            ask(ask(client, put("k", value), OK), get("k"), found(value))
        self.hint = "takes an empty value for a missing one"
        ask(ask(client, put("k", ""), OK), get("k"), found(""))
        self.hint = "has room for only so many keys"
        for keys in ([f"k{first}.{number}" for number in range(100)] for first in range(11)):
            ask(client, b"".join(put(key, key) for key in keys), *[OK] * len(keys))
            ask(client, get(keys[-1]) + get("k0.0"), found(keys[-1]), found("k0.0"))

    def bad_request(self) -> None:
        client = self.start("trusts what comes from the network, or skips a line silently")
        for line in BAD_LINES:
            ask(client, line + b"\n", BAD_REQUEST)
        ask(client, b'{"op":"get","key":"k\n', {})  # A simple parser may take it for a get.
        self.hint = ("searches the line for a word, or takes a key or a value for the name of a "
                     "field. Keys and values are only data, and op is exactly get or put")
        for line in NEAR_MISSES:
            ask(client, line + b"\n", BAD_REQUEST)
        self.hint = "discards the rest of its buffer after a bad line, or applies a part of one"
        ask(client, b"hello\n" + get("k"), BAD_REQUEST, NOT_FOUND)
        self.hint = ("gives a meaning to some values, or ends a line at a character other than "
                     "\\n. A value is only data, even if it looks like a word of the protocol")
        for value in WORDS:
            ask(ask(client, put("k", value), OK), get("k"), found(value))
        self.hint = ("gives a meaning to some keys, or takes two keys for the same one. A key is "
                     "only data, even if it looks like a word of the protocol")
        for number, key in enumerate(WORDS):
            ask(ask(client, get(key), NOT_FOUND), put(key, f"v{number}"), OK)
            ask(client, get(key), found(f"v{number}"))
        self.hint = "loses a key when others are stored"
        for number, key in enumerate(WORDS):
            ask(client, get(key), found(f"v{number}"))

    def concurrency(self) -> None:
        first = self.start("blocks in a read for one client. Give each client a thread or a task, "
                           "or ask poll() which socket is ready", "v")
        second = self.visit()
        self.hint = "has one buffer for all connections, or blocks until a line is complete"
        ask(first, get("k") + get("k")[:9], found("v"))
        ask(second, put("other", "w"), OK)
        ask(first, get("k")[9:], found("v"))
        self.hint = "blocks until a new client has sent something"
        self.connect()
        self.visit()
        self.hint = ("has too few threads or slots for connections, or accepts only one of those "
                     "that arrive together")
        for _ in range(24):
            first.send(put("other", LARGE[:MIB // 16]))  # This keeps an event loop busy.
            for client in self.burst():
                ask(client, get("k"), found("v"))
            ask(first, b"", OK)
        self.hint = "loses track of a connection when others arrive or leave"
        for client in self.connections[::3]:
            client.close()
        others = [ask(client, get("k")) for client in self.connections if not client.is_over]
        for client in others:
            ask(client, b"", found("v"))

    def short_write(self) -> None:
        client = self.start("ignores how many bytes a write has taken, or treats EAGAIN as an "
                            "error. Keep the rest, and write it when there is room. With "
                            "epoll, wait for that by EPOLL_CTL_MOD", LARGE)
        ask(self.stop_reading(client), b"", *[found(LARGE)] * UNREAD_MIB)
        self.hint = "sends a new response while the rest of an earlier one is still waiting"
        self.stop_reading(client)
        for _ in range(UNREAD_MIB):
            ask(client, get("size"), found(LARGE))
        ask(client, b"", *[NOT_FOUND] * UNREAD_MIB)
        needs_linux("be sure that a write was short")

    def slow_reader(self) -> None:
        client = self.start("blocks in a write while it holds a lock, or in a thread that other "
                            "clients need", LARGE)
        for slow in [client, *self.burst()]:
            self.stop_reading(slow)
        other = LARGE[::-1]
        ask(self.connect(), put("k", other) + get("k"), OK, found(other))
        self.hint = "sends from a buffer that another client's request has overwritten"
        for _ in range(UNREAD_MIB):
            compare(client.line(), found(LARGE), found(other))
        needs_linux("be sure that a write had to wait")

    def half_close(self) -> None:
        client = self.start("closes as soon as it sees the end of the stream, while requests or "
                            "responses are still waiting", LARGE)
        self.stop_reading(client).half_close()
        self.program.settle()
        ask(client, b"", *[found(LARGE)] * UNREAD_MIB)
        for hasty in self.burst():
            hasty.cork()
            ask(hasty, get("size") * 2).half_close()
        for hasty in self.connections[1:]:
            ask(hasty, b"", NOT_FOUND, NOT_FOUND)
        self.hint = "does not close its end after the last response: it stays in CLOSE_WAIT"
        for each in self.connections:
            each.wait_for_end()
        self.hint = "executes an unfinished line, spins on it, or keeps it for the next connection"
        client = ask(self.connect(), put("k", "a value that is cut off")[:-10])
        client.half_close()
        client.wait_for_end()
        client.close()
        self.program.settle()
        self.visit(LARGE)

    def reset(self) -> None:
        self.start("does not expect that a read fails with ECONNRESET", LARGE).reset()
        self.program.settle()
        self.hint += ", or that a connection is already dead when accept() returns it"
        for _ in range(5):
            for client in self.burst():
                client.reset()
            self.visit(LARGE).close()
        self.hint = ("does not expect that a write fails with ECONNRESET or EPIPE, or keeps a lock "
                     "or a buffer of that client. In C and C++, ignore the signal SIGPIPE")
        for end in Connection.reset, Connection.break_pipe:
            end(self.stop_reading(self.connect()))
            self.program.settle()
            ask(self.connect(), put("other", "v") + get("k"), OK, found(LARGE))

    def backpressure(self) -> None:
        client = self.start("keeps reading, however many responses wait. Stop reading from a "
                            "client until it has taken them: TCP then stops the client")
        value = LARGE[:MIB // 16]
        pair = put("k", value) + get("k")
        sent = client.flood(pair, FLOOD_BYTES)
        if sent >= FLOOD_BYTES:
            raise Mistake(f"it has read {sent // MIB} MiB of requests, although none of their "
                          "responses was read. One or the other is piling up in its memory")
        self.hint = "stops reading from all clients when one of them is slow"
        ask(self.connect(), get("size"), NOT_FOUND)
        self.hint = "drops a client that only had to wait, or never resumes reading"
        ask(client, b"", *[OK, found(value)] * (sent // len(pair)))
        needs_linux("tell a program that has stopped reading from a slow one")

    def endless_line(self) -> None:
        client = self.start("has a limit of less than 2 MiB", "v")
        ask(client, b"x" * 1_900_000 + b"\n", BAD_REQUEST)
        self.hint = "collects bytes until a newline arrives, without a limit"
        client.send(put("k", LARGE * 3)[:-3], client.drain)
        self.program.wait("that it closes the connection after 2 MiB of one line",
                          lambda: client.unread or client.try_receive())
        self.hint = "keeps the connection, although it has lost the start of the line"
        ask(client, b"\n" + get("k")).half_close()
        client.wait_for_end()
        if b'"v"' in client.unread:
            raise Mistake("expected that it closes the connection, but it serves the next request")
        self.hint = "exits, or stores a part of the line"
        self.program.settle()
        self.visit()

    def data_race(self) -> None:
        self.start("shares a buffer among threads, or uses the map without a lock", "v")
        values = [letter * (MIB // 32 << at) for at, letter in enumerate("abcd")]
        allowed = [found(value) for value in values]
        work = [(client, (put("k", value) + get("k") * 2) * 4)
                for client, value in zip(self.burst(), values)]
        enough_s = self.program.cpu_s() + 0.3  # The test stops after this much CPU time.
        for _ in range(40):
            if self.program.cpu_s() > enough_s:
                break
            for client, requests in work:
                client.send(requests, client.drain)
            for client, _ in work * 4:
                compare(ask(client, b"", OK).line(), *allowed)
                compare(client.line(), *allowed)

    def descriptor_leak(self) -> None:
        needs_linux("count a program's sockets")
        self.start("does not close the socket on every path: also after an error in a read or a "
                   "write, inside a line, and after a line that is too long", LARGE)
        before = self.program.sockets()
        for last_bytes in b"", get("k")[:9], get("k") * UNREAD_MIB, LARGE.encode() * 3:
            for end in ENDS:
                for _ in range(3):
                    end(ask(ask(self.connect(), get("size"), NOT_FOUND), last_bytes))
                self.check_sockets(before + 2)

    def thread_leak(self) -> None:
        def end_after(last_bytes: bytes) -> None:
            client = ask(self.connect(), last_bytes)
            client.half_close()
            client.wait_for_end()
            client.close()
            if self.cycles % 50 == 49:  # A server without a free slot may also just close.
                self.visit().close()

        def leave_early() -> None:
            self.leave_early(get("k") * 3)
            if self.cycles % 4 == 3:  # More connections would not fit into the server's backlog.
                self.visit().close()
        needs_linux("count a program's threads")
        self.start("keeps something of each connection: a thread that never ends, one that is "
                   "neither joined nor detached, a buffer, or a slot in a table", "v")
        self.check_leaks(lambda: self.visit().close(), "connections that the client has closed")
        self.check_leaks(lambda: self.visit().reset(), "connections that the client has reset")
        self.check_leaks(lambda: end_after(b""), "connections that have sent nothing")
        self.check_leaks(lambda: end_after(get("k")[:9]), "connections that have ended in a line")
        self.check_leaks(leave_early, "connections that have ended before their responses")
        client = self.connect()
        self.hint = "keeps something of each invalid line, or tolerates only so many"
        self.check_leaks(lambda: ask(client, b"hello\n", BAD_REQUEST), "invalid lines")
        self.hint = "keeps something of each request: a buffer, or the value that a put replaces"
        request = put("k", LARGE[:MIB // 16])
        self.check_leaks(lambda: ask(client, request, OK), "puts of the same key")

    def busy_waiting(self) -> None:
        needs_linux("see whether a program sleeps")
        client = self.start("polls without blocking, or asks for POLLOUT while it has nothing to "
                            "write", LARGE)
        self.program.check_sleeps()
        self.hint = "keeps reading from a connection that has ended"
        self.visit(LARGE).close()
        self.visit(LARGE).reset()
        self.program.check_sleeps()
        self.hint = ("retries at once after EAGAIN, or asks for POLLIN on a connection that it "
                     "does not want to read from")
        ask(self.stop_reading(client), get("k"))
        self.stop_reading(self.connect()).half_close()
        ask(self.connect(), get("k")[:9])
        self.program.check_sleeps()

    def idle(self) -> None:
        def read_on() -> None:
            ask(reader, b"", found(LARGE))
            if next(reads) % 6 == 0:  # The buffers hold less, so the server has just written.
                reader.note_traffic()
        used = self.start("does not respond to a put", "v")
        ask(used, put("large", LARGE), OK)
        # SO_SNDTIMEO starts again after each partial write, so it may outlast the wait of `late`.
        # This client never reads, so it can watch for a close during the whole idle timeout.
        stalled = ask(self.connect(), get("large") * UNREAD_MIB)
        stalled.record("", "does not read its responses")
        self.program.settle()
        late = ask(self.connect(), get("large") * UNREAD_MIB)
        late.half_close()
        silent, unfinished = self.connect(), ask(self.connect(), get("k")[:9])
        busy, writer = self.connect(), ask(self.connect(), put("other", "")[:-3])
        reader, reads = ask(self.connect(), get("large") * BUSY_MIB), itertools.count(1)
        only_lines = "restarts its idle timer only for a whole line. Any byte counts"
        only_reads = "restarts its idle timer only when it reads. Bytes that it writes count, too"
        uses: Uses = {NOT_RENEWED: lambda: ask(busy, get("k"), found("v")),
                      only_lines: lambda: writer.send(b"x"), only_reads: read_on}
        self.keep_busy(uses)
        self.hint = "has a timeout of less than 5 s on its sockets"
        for client, request in (used, get("k")), (silent, get("k")), (unfinished, get("k")[9:]):
            client.record("", f"has been silent for {IDLE_S} s")
            ask(client, request, found("v"))
        impatient = "gives a client less than 5 s to read its responses"
        self.hint = (f"{impatient}, perhaps only after a half-close. A client that has sent its "
                     "FIN still reads")
        late.record("", f"half-closed {IDLE_S} s ago, and reads its responses only now")
        for _ in range(UNREAD_MIB):
            stalled.check_not_closed_early()
            ask(late, b"", found(LARGE))
        self.keep_busy({**uses, impatient: stalled.check_not_closed_early})
        self.hint = NOT_RENEWED
        ask(used, get("k"), found("v"))
        self.hint = only_lines
        ask(writer, put("other", "")[-3:], OK)
        self.hint = only_reads
        for _ in range(BUSY_MIB + 1 - next(reads)):
            ask(reader, b"", found(LARGE))
        self.visit()

    def nagle(self) -> None:
        client = self.start("does not set TCP_NODELAY on each connection. Two requests arrive "
                            "together, so it writes twice in a row, even with one write for each "
                            "response. The kernel holds the second write back until the first is "
                            "acknowledged, and the client delays that ACK", "v")
        self.check_stalls(client, lambda: ask(client, get("k") * 2, found("v"), found("v")))

    def restart(self) -> None:
        self.crash(self.start("does not respond to a put", "v"))
        ask(self.launch(), put("k", "v"), OK)
