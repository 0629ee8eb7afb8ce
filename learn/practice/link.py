"""A network link in front of a node: a TCP relay that can be slow or silent.

Loopback is a poor model of a network: its segments have 64 KiB, it has no speed limit, and
a dead process's kernel still responds. A Link supplies what is missing, without root.

A Link differs from a real one in two ways. Each node has its own, so the leader's
followers don't share a speed. And the relay's kernel acknowledges every byte, so a
silent link simulates only a power failure after the ACK. tests/net/real_links_test.py
repeats the experiments on real links.
"""
import contextlib
import socket
import threading
import time

Address = tuple[str, int]

_SEGMENT_BYTES = 1460  # the largest TCP payload in an Ethernet frame
_WINDOW_BYTES = 32 * 1024
_PIECE_BYTES = 4096  # After so many bytes, another connection gets its turn.
_CATCH_UP_SECONDS = 0.2  # how much lost time a thread that overslept may make up


def ethernet_socket() -> socket.socket:
    """Returns a socket with Ethernet's segment size and a small receive window. Linux sizes the
    peer's send buffer by these, so the peer gets short writes as on a real network."""
    result = socket.socket()
    result.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, _SEGMENT_BYTES)
    result.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, _WINDOW_BYTES)
    return result


class Link:
    """Relays each connection to `address` on to `target`. All connections share the bandwidth."""

    def __init__(self, target: Address, megabits_per_second: float) -> None:
        self._target = target
        self._bytes_per_second = megabits_per_second * 1e6 / 8
        self._listening = ethernet_socket()
        self._listening.bind((target[0], 0))
        self._listening.listen()
        self.address: Address = self._listening.getsockname()
        self._lock = threading.Lock()  # guards the fields below
        self._free_at = 0.0  # the time at which the link will have sent all bytes so far
        self._is_silent = False
        self._open: set[socket.socket] = set()
        self._silenced: set[socket.socket] = set()
        threading.Thread(target=self._accept, daemon=True).start()

    def go_silent(self) -> None:
        """Simulates a power failure of the target's machine: its connections never carry another
        byte, and no FIN or reset tells the other end."""
        with self._lock:
            self._is_silent = True
            self._silenced |= self._open

    def come_back(self) -> None:
        """Lets new connections work again. Those that were silenced stay silent."""
        with self._lock:
            self._is_silent = False

    def close(self) -> None:
        with self._lock:
            for sock in [self._listening, *self._open]:
                with contextlib.suppress(OSError):
                    sock.shutdown(socket.SHUT_RDWR)  # wakes its thread
                sock.close()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):  # close() ends the loop.
            while True:
                incoming, outgoing = self._listening.accept()[0], socket.socket()
                with self._lock:
                    self._open |= {incoming, outgoing}
                    if self._is_silent:
                        self._silenced |= {incoming, outgoing}
                        continue
                outgoing.connect_ex(self._target)  # After a failure, recv() fails.
                for source, sink in (incoming, outgoing), (outgoing, incoming):
                    sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                    threading.Thread(target=self._pump, args=(source, sink),
                                     daemon=True).start()

    def _pump(self, source: socket.socket, sink: socket.socket) -> None:
        """Relays one direction of a connection until it ends or is silenced."""
        with contextlib.suppress(OSError):
            while (piece := source.recv(_PIECE_BYTES)) and sink not in self._silenced:
                self._sleep_for_transmission(len(piece))
                sink.sendall(piece)
        with self._lock, contextlib.suppress(OSError):
            if sink not in self._silenced:
                self._open.discard(sink)
                sink.shutdown(socket.SHUT_RDWR)  # ends the other direction's thread

    def _sleep_for_transmission(self, size: int) -> None:
        """Sleeps for as long as the link needs to transmit `size` bytes."""
        with self._lock:
            now = time.monotonic()
            self._free_at = (max(self._free_at, now - _CATCH_UP_SECONDS)
                             + size / self._bytes_per_second)
            seconds = self._free_at - now
        time.sleep(max(seconds, 0))
