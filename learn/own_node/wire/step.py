"""What the steps of servers, clients and relays share: sockets, checks and the report."""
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
from learn.own_node.wire.connection import Connection, Picture
from learn.own_node.wire.process import CLOCK_S, MIB, POLL_S, START_S, Doubt, Program, Skip

HOST = "127.0.0.1"
IDLE_S = 3.2  # well below IDLE_TIMEOUT_S. Twice as much is well above it.
TICK_S = 0.3  # between two uses of a busy connection
CYCLES = 300  # more than a table of 256 slots holds
CYCLES_S = 2.0  # of a program's sleep, in one run of cycles
UNREAD_MIB = 12  # more than Linux buffers for a peer that does not read
FLOOD_BYTES = 96 * MIB  # more than it buffers on the whole way through a program
STALL_S = 0.03  # Linux delays an ACK for 40 ms or more.
NOT_RENEWED = ("has a timer that runs from the start of a connection. Restart it whenever a byte "
               "moves: only a connection that is silent for 5 s may be closed")

Uses = Dict[str, Callable[[], object]]  # of connections, each by the hint for its failure


def needs_linux(what: str) -> None:
    if not IS_LINUX:
        raise Skip(f"only on Linux can the examiner {what}")


class Step:
    """One run of one step, with a process of its own. A subclass has a method for each step, and
    sets `hint` before each thing that it tries. A hint goes on after "Perhaps your server"."""
    kind = ""  # of program
    growth_cycles = 1400  # A pool of threads may grow for so long.
    # As on a real network. With the large segments of loopback, a write would seldom wait.
    segment_bytes, window_bytes = 1460, MIB // 16

    def __init__(self, program: Program) -> None:
        self.program, self.picture, self.hint = program, Picture(), ""
        self.connections: List[Connection] = []
        self.counts: Counter[str] = collections.Counter()  # of connections, by first letter
        self.listener: Optional[socket.socket] = None
        self.cleanup = contextlib.ExitStack()
        self.cleanup.callback(program.kill)
        self.own_port = 0  # where the examiner listens
        self.cycles = 0  # that check_leaks() has completed

    def adopt(self, end: socket.socket, first_letter: str, arrow: str) -> Connection:
        number = self.counts[first_letter]
        self.counts[first_letter] += 1
        name = chr(ord(first_letter) + number % 26) + str(number // 26 or "")
        connection = Connection(self.cleanup.enter_context(end), name, self.program, self.picture)
        connection.draw(arrow, "connect")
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
        self.picture.draw("the server listens")

    def accept(self, first_letter: str) -> Optional[Connection]:
        assert self.listener
        with contextlib.suppress(socket.timeout, ConnectionError):
            return self.adopt(self.listener.accept()[0], first_letter, "<-")
        return None

    def stop_listening(self) -> None:
        if self.listener:
            self.listener.close()
        self.listener = None
        self.picture.draw("the server is down")

    # --- Checks ---

    def check_sockets(self, sockets_max: int) -> None:
        def has_closed_them() -> bool:
            self.program.settle()
            return self.program.sockets() <= sockets_max
        if has_closed_them():
            return
        self.picture.draw(f"it has {self.program.sockets()} open sockets")
        self.program.wait(f"at most {sockets_max} open sockets", has_closed_them)

    def repeat(self, cycle: Callable[[], object], times: int) -> bool:
        """Returns false if it has stopped early, because the program may pause in each cycle."""
        enough_s = self.program.slept_s + CYCLES_S
        for _ in range(times):
            cycle()
            self.cycles += 1
            if self.program.slept_s > enough_s:
                return False
        return True

    def check_leaks(self, cycle: Callable[[], object], cycles: str) -> None:
        """A lost slot shows when a cycle fails. Other leaks show as growth: a pool or a heap grows
        for a while, but a leak never stops."""
        self.program.settle()
        first = last = self.program.footprint()
        self.cycles = 0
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
        raise Mistake(f"over {self.cycles} {cycles}, it keeps growing: " + ", ".join(
            f"from {old} to {new} {unit}" for old, new, unit in zip(
                first, last, ["threads", "descriptors", "MiB of virtual memory"]) if new > old))

    def check_stalls(self, receiver: Connection, exchange: Callable[[], object]) -> None:
        """A busy machine makes exchanges slow, but does not put the program to sleep."""
        needs_linux("make the kernel delay its ACKs")
        quick, stalls = 0, []
        for _ in range(40):
            # A young connection would acknowledge at once.
            receiver.end.setsockopt(socket.IPPROTO_TCP, getattr(socket, "TCP_QUICKACK"), 0)
            began, slept_s = time.monotonic(), self.program.slept_s
            exchange()
            took_s = time.monotonic() - began
            quick += took_s < STALL_S
            if quick == 5:
                return
            if took_s >= STALL_S and self.program.slept_s > slept_s:
                stalls.append(took_s)
            if len(stalls) > 20:
                raise Doubt(f"expected exchanges without a delay, but {len(stalls)} of them "
                            f"stalled for {min(stalls) * 1000:.0f} ms or more")

    def explain(self, mistake: Mistake) -> str:
        if not self.program.process:
            return f"    {mistake}."
        self.program.settle()  # It may be about to end, and to say why.
        lines = [*self.picture.lines(), "", f"    {mistake}."]
        if self.program.has_ended():
            time.sleep(5 * POLL_S)  # for its last output
            is_sigpipe = self.program.process.poll() == -13
            lines.append(f"    But {self.program.how_it_ended()}{' (SIGPIPE)' * is_sigpipe}.")
        if printed := [*self.program.printed]:
            lines += ["", "Its last output:"]
            lines += [f"  | {plain(line.decode('utf-8', 'replace'))}" for line in printed]
        return "\n".join([*lines, "", f"Perhaps your {self.kind} {mistake.hint or self.hint}."])


class ListenerStep(Step):
    """For a program that listens: a server or a relay."""
    port = 0

    def launch(self, *more_arguments: int) -> Connection:
        """Returns the first connection to it."""
        if not self.port:
            with socket.socket() as free:
                free.bind((HOST, 0))
                self.port = free.getsockname()[1]
        self.program.run(self.port, *more_arguments)
        try:
            return self.connect(START_S, CLOCK_S)  # `go run` compiles first.
        except Mistake as mistake:  # Another process may have taken the port.
            raise Doubt(str(mistake)) from None

    def dial(self) -> Optional[socket.socket]:
        end = socket.socket()
        end.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, MIB // 8)  # Or it would grow.
        end.settimeout(0.2)
        with contextlib.suppress(OSError):
            end.connect((HOST, self.port))
            if end.getsockname() != end.getpeername():  # TCP lets a socket connect to itself.
                return end
        end.close()
        time.sleep(POLL_S / 2)
        return None

    def connect(self, *limits_s: float) -> Connection:
        end = self.program.wait(f"that it listens at {HOST}:{self.port}", self.dial, *limits_s)
        assert end
        return self.adopt(end, "A", "->")

    def burst(self) -> List[Connection]:
        """Connections that arrive together, and fit into the customary backlog of 5."""
        ends = [self.dial() for _ in range(4)]
        return [self.adopt(end, "A", "->") if end else self.connect() for end in ends]

    def leave_early(self, request: bytes) -> None:
        """A client sends and closes, and both arrive together. So the program's first write to it
        brings a reset, and the second one fails. Only Linux can hold the bytes back."""
        client = self.connect()
        client.end.setsockopt(socket.IPPROTO_TCP, getattr(socket, "TCP_CORK"), 1)
        client.send(request)
        client.close()

    def keep_busy(self, uses: Uses) -> None:
        """For IDLE_S, does each use once a tick. The most ordinary one must come first."""
        end = time.monotonic() + IDLE_S
        while time.monotonic() < end:
            next_tick = min(time.monotonic() + TICK_S, end)
            for done, (self.hint, use) in enumerate(uses.items()):
                try:
                    use()
                except Mistake:  # A timer that hits them all may have expired a moment ago.
                    for self.hint, earlier in [*uses.items()][:done]:
                        earlier()
                    self.hint = [*uses][done]
                    raise
            time.sleep(max(0, next_tick - time.monotonic()))

    def crash(self, connection: Connection) -> None:
        """The program's end closes first, so it is the one that stays in TIME_WAIT."""
        if os.name == "nt":
            raise Skip("Windows lets a program bind a port that is in TIME_WAIT")
        assert self.program.process
        processes.kill(self.program.process)
        self.program.settle()
        self.program.kill()
        self.picture.draw("kill -9, and a restart")
        self.hint = ("does not set SO_REUSEADDR before it binds. The old connection holds the "
                     "port for a minute, in the state TIME_WAIT")
        connection.pull()
        connection.close()
