"""Reserves ports for servers that are about to start: one port, or those of a local cluster."""
import random
import socket

# Offsets from the base port, for a cluster of up to nine nodes. A relay is a learner's program
# that listens on a node's peer port, and forwards the traffic to the node.
CLIENT_OFFSETS = range(0, 10)
PEER_OFFSETS = range(101, 110)
BEHIND_RELAY_OFFSETS = range(201, 204)  # the peer ports of three nodes behind relays


def reserve_port() -> socket.socket:
    """Returns a socket that holds a port of the kernel's choice. A server may listen on that port,
    but the kernel gives it to nobody else. tests/support/reserved_port.h explains the method."""
    reserved = socket.socket()
    reserved.bind(("127.0.0.1", 0))
    reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    return reserved


class Ports:
    """Reserves the ports of a local cluster, which lie at fixed distances from a random `base`."""

    def __init__(self) -> None:
        self.sockets: list[socket.socket] = []
        # The base is a multiple of ten, like the default of 7000, and is below the kernel's
        # ephemeral ports. The console listens on it, and browsers refuse the port 10080.
        while not self.reserve(random.randrange(10_100, 32_000, 10)):
            self.release()

    def reserve(self, base: int) -> bool:
        self.base = base
        try:
            for port in (*CLIENT_OFFSETS, *PEER_OFFSETS, *BEHIND_RELAY_OFFSETS):
                reserved = socket.socket()
                self.sockets.append(reserved)
                reserved.bind(("127.0.0.1", base + port))
                # After bind(), so that bind() fails for a port that is taken, but a server with the
                # same option can still use this one.
                reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            return True
        except OSError:
            return False

    def release(self) -> None:
        for reserved in self.sockets:
            reserved.close()
        self.sockets = []
