"""The base classes of the steps for servers, clients and relays: sockets, checks and the report."""
from __future__ import annotations

import collections
import contextlib
import os
import socket
import time
from typing import Callable, Counter, Dict, List, Optional

from learn import processes
from learn.own_node.program import IS_LINUX
from learn.own_node.verdict import Mistake, plain
from learn.own_node.wire.connection import Connection, Trace
from learn.own_node.wire.process import (MIB, POLL_S, START_S, WALL_LIMIT_S, Program, Skip,
                                         TimingMistake)

HOST = "127.0.0.1"
SIGPIPE = 13  # The module signal lacks it on Windows.
IDLE_S = 3.2  # well below the idle timeout of 5 s, while twice as much is well above it
TICK_S = 0.3  # the interval between two uses of a busy connection
CYCLES = 300  # the repetitions in a leak check: more than a table of 256 slots holds
CYCLES_S = 2.0  # A batch of cycles stops early once the program has slept this long.
UNREAD_MIB = 12  # more than Linux buffers for a peer that does not read
FLOOD_BYTES = 96 * MIB  # more than Linux buffers on both sides of a program
STALL_S = 0.03  # Linux delays an ACK for 40 ms or more.
# The hint for an idle timer that traffic does not restart.
NOT_RENEWED = ("has a timer that runs from the start of a connection. Restart it whenever a byte "
               "moves: only a connection that is silent for 5 s may be closed")

# Functions that each use a connection. The key is the hint to show if that function fails.
Uses = Dict[str, Callable[[], object]]


def needs_linux(what: str) -> None:
    """Skips the step outside Linux. `what` completes "only on Linux can the examiner ..."."""
    if not IS_LINUX:
        raise Skip(f"only on Linux can the examiner {what}")


class Step:
    """One run of one step, with a new process of the program.

    A subclass has a method for each step, and sets `hint` before each check. A hint completes the
    sentence "Perhaps your server ...", or client, or relay."""
    kind = ""  # "server", "client" or "relay"
    growth_cycles = 1400  # A thread pool may keep growing for this many cycles.
    # These sizes resemble a real network. With loopback's large segments, a write seldom blocks.
    segment_bytes, window_bytes = 1460, MIB // 16

    def __init__(self, program: Program) -> None:
        self.program, self.trace, self.hint = program, Trace(), ""
        self.connections: List[Connection] = []
        # The connections so far, by their names' first letter.
        self.counts: Counter[str] = collections.Counter()
        self.listener: Optional[socket.socket] = None
        self.cleanup = contextlib.ExitStack()
        self.cleanup.callback(program.kill)
        self.own_port = 0  # the port on which the examiner listens
        self.cycles = 0  # the cycles that check_leaks() has completed

    def adopt(self, sock: socket.socket, first_letter: str, arrow: str) -> Connection:
        """Wraps a new socket in a Connection, and names it: A, B, ..., Z, A1, B1, and so on.
        `arrow` is for the trace: "->" if the examiner has connected, "<-" if the program has."""
        number = self.counts[first_letter]
        self.counts[first_letter] += 1
        name = chr(ord(first_letter) + number % 26) + str(number // 26 or "")
        connection = Connection(self.cleanup.enter_context(sock), name, self.program, self.trace)
        connection.record(arrow, "connect")
        self.connections.append(connection)
        return connection

    # --- The examiner listens ---

    def listen(self, backlog: int = 128) -> None:
        if IS_LINUX and not self.own_port:  # This keeps the port while the listener is closed.
            holder = self.cleanup.enter_context(socket.socket())
            holder.bind((HOST, 0))
            holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            self.own_port = holder.getsockname()[1]
        self.listener = self.cleanup.enter_context(
            socket.create_server((HOST, self.own_port), backlog=backlog))
        self.own_port = self.listener.getsockname()[1]
        self.listener.settimeout(POLL_S)
        self.listener.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, self.window_bytes)
        if IS_LINUX:
            self.listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, self.segment_bytes)
        self.trace.record("the server listens")

    def accept(self, first_letter: str) -> Optional[Connection]:
        """Returns the next connection, or None if none arrives within POLL_S."""
        assert self.listener
        with contextlib.suppress(socket.timeout, ConnectionError):
            return self.adopt(self.listener.accept()[0], first_letter, "<-")
        return None

    def stop_listening(self) -> None:
        if self.listener:
            self.listener.close()
        self.listener = None
        self.trace.record("the server is down")

    # --- Checks ---

    def check_sockets(self, sockets_max: int) -> None:
        """Raises Mistake if the program keeps more than `sockets_max` sockets open."""
        def has_closed_them() -> bool:
            self.program.settle()
            return self.program.sockets() <= sockets_max
        if has_closed_them():
            return
        self.trace.record(f"it has {self.program.sockets()} open sockets")
        self.program.wait(f"at most {sockets_max} open sockets", has_closed_them)

    def repeat(self, cycle: Callable[[], object], times: int) -> bool:
        """Calls `cycle` repeatedly. Returns False if it stops early because the program sleeps too
        long, as it may if it pauses in each cycle."""
        enough_s = self.program.slept_s + CYCLES_S
        for _ in range(times):
            cycle()
            self.cycles += 1
            if self.program.slept_s > enough_s:
                return False
        return True

    def check_leaks(self, cycle: Callable[[], object], cycles: str) -> None:
        """Repeats `cycle`, and raises Mistake if the program leaks. `cycles` names them in reports.

        A leaked slot of a fixed table eventually makes a cycle fail. Other leaks show as growth: a
        pool or a heap grows for a while, but a leak never stops."""
        self.program.settle()
        first = last = self.program.footprint()
        self.cycles = 0
        # From CYCLES cycles on, the check passes when 100 cycles add less than 5 to the sum of
        # threads, descriptors and MiB. It also passes if the program sleeps too long. It fails once
        # that sum has grown by 200, and `growth_cycles` cycles are over.
        while self.cycles < self.growth_cycles or sum(last) < sum(first) + 200:
            try:
                if not self.repeat(cycle, 100 if self.cycles else CYCLES - 100):
                    return
            except Mistake as mistake:
                mistake.args = (f"after {self.cycles} {cycles}: {mistake}",)
                raise
            self.program.settle()
            before, last = last, self.program.footprint()
            if self.cycles >= CYCLES and sum(last) < sum(before) + 5:
                return
        units = ["threads", "descriptors", "MiB of virtual memory"]
        growth = [f"from {old} to {new} {unit}"
                  for old, new, unit in zip(first, last, units) if new > old]
        raise Mistake(f"over {self.cycles} {cycles}, it keeps growing: " + ", ".join(growth))

    def check_stalls(self, receiver: Connection, exchange: Callable[[], object]) -> None:
        """Raises TimingMistake if Nagle's algorithm and `receiver`'s delayed ACKs stall `exchange`.

        A slow exchange counts only if the program slept: a busy machine does not cause that."""
        needs_linux("make the kernel delay its ACKs")
        # Five quick exchanges pass the check, and stalls in over half of the 40 fail it.
        quick, stalls = 0, []
        for _ in range(40):
            # Linux would otherwise acknowledge at once on a new connection.
            receiver.sock.setsockopt(socket.IPPROTO_TCP, getattr(socket, "TCP_QUICKACK"), 0)
            began, slept_s = time.monotonic(), self.program.slept_s
            exchange()
            took_s = time.monotonic() - began
            quick += took_s < STALL_S
            if quick == 5:
                return
            if took_s >= STALL_S and self.program.slept_s > slept_s:
                stalls.append(took_s)
            if len(stalls) > 20:
                raise TimingMistake(f"expected exchanges without a delay, but {len(stalls)} of "
                                    f"them stalled for {min(stalls) * 1000:.0f} ms or more")

    def explain(self, mistake: Mistake) -> str:
        """Returns the report: the trace, the mistake, the program's last output, and the hint."""
        if not self.program.process:
            return f"    {mistake}."
        self.program.settle()  # The program may be about to exit, and to print why.
        lines = [*self.trace.lines(), "", f"    {mistake}."]
        if self.program.has_ended():
            time.sleep(5 * POLL_S)  # for its last output
            signal_name = " (SIGPIPE)" if self.program.process.poll() == -SIGPIPE else ""
            lines.append(f"    But {self.program.how_it_ended()}{signal_name}.")
        if printed := [*self.program.printed]:
            lines += ["", "Its last output:"]
            lines += [f"  | {plain(line.decode('utf-8', 'replace'))}" for line in printed]
        return "\n".join([*lines, "", f"Perhaps your {self.kind} {mistake.hint or self.hint}."])


class ListenerStep(Step):
    """The base class of the steps for a program that listens: a server or a relay."""
    port = 0

    def launch(self, *more_arguments: int) -> Connection:
        """Starts the program, and returns the first connection to it."""
        if not self.port:
            with socket.socket() as free:
                free.bind((HOST, 0))
                self.port = free.getsockname()[1]
        self.program.run(self.port, *more_arguments)
        try:
            # The limits for sleep and CPU time are generous, because `go run` compiles first.
            return self.connect(START_S, WALL_LIMIT_S)
        except Mistake as mistake:  # Another process may have taken the port.
            raise TimingMistake(str(mistake)) from None

    def dial(self, is_deferred: bool = False) -> Optional[socket.socket]:
        """Tries once to connect to the program.

        With `is_deferred`, Linux holds the handshake's last ACK back for up to 200 ms, to send it
        with the first bytes. So these have already arrived when the program's accept() returns."""
        sock = socket.socket()
        if is_deferred and IS_LINUX:
            with contextlib.suppress(OSError):  # WSL 1 has only some of Linux's options.
                sock.setsockopt(socket.IPPROTO_TCP, getattr(socket, "TCP_DEFER_ACCEPT"), 1)
        # A fixed size keeps Linux from growing the buffer, so the program's writes can fill it.
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, MIB // 8)
        sock.settimeout(0.2)
        with contextlib.suppress(OSError):
            sock.connect((HOST, self.port))
            if sock.getsockname() != sock.getpeername():  # TCP lets a socket connect to itself.
                return sock
        sock.close()
        time.sleep(POLL_S / 2)
        return None

    def connect(self, *limits_s: float, is_deferred: bool = False) -> Connection:
        """Waits for a new connection. `limits_s` are the time limits of Program.wait()."""
        sock = self.program.wait(f"that it listens at {HOST}:{self.port}",
                                 lambda: self.dial(is_deferred), *limits_s)
        assert sock
        return self.adopt(sock, "A", "->")

    def burst(self) -> List[Connection]:
        """Opens four connections at once, which fit into the customary backlog of 5."""
        socks = [self.dial() for _ in range(4)]
        return [self.adopt(sock, "A", "->") if sock else self.connect() for sock in socks]

    def leave_early(self, request: bytes) -> None:
        """Connects, sends `request` and closes, so that the bytes and the FIN arrive together.

        The program's first write then causes a reset, and its second write fails. This needs
        Linux."""
        client = self.connect()
        client.cork()
        client.send(request)
        client.close()

    def keep_busy(self, uses: Uses) -> None:
        """Calls each of `uses` every TICK_S, for IDLE_S. The most ordinary use must come first."""
        end = time.monotonic() + IDLE_S
        while time.monotonic() < end:
            next_tick = min(time.monotonic() + TICK_S, end)
            for position, (hint, use) in enumerate(uses.items()):
                self.hint = hint
                try:
                    use()
                except Mistake:
                    # A timer that closes all connections may just have expired. If so, an earlier
                    # use now also fails, and its hint is the better one.
                    for earlier_hint, earlier_use in [*uses.items()][:position]:
                        self.hint = earlier_hint
                        earlier_use()
                    self.hint = hint
                    raise
            time.sleep(max(0, next_tick - time.monotonic()))

    def crash(self, connection: Connection) -> None:
        """Kills the program. Its end of `connection` closes first, and so stays in TIME_WAIT."""
        if os.name == "nt":
            raise Skip("Windows lets a program bind a port that is in TIME_WAIT")
        assert self.program.process
        processes.kill(self.program.process)
        self.program.settle()
        self.program.kill()
        self.trace.record("kill -9, and a restart")
        self.hint = ("does not set SO_REUSEADDR before it binds. The old connection holds the "
                     "port for a minute, in the state TIME_WAIT")
        connection.try_receive()
        connection.close()
