"""A correct relay for docs/own_network.md: relay.py PORT TARGET_PORT"""
import contextlib
import socket
import sys
import threading


def copy(source: socket.socket, sink: socket.socket) -> None:
    try:
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while piece := source.recv(1 << 16):
            sink.sendall(piece)
        sink.shutdown(socket.SHUT_WR)  # The other direction stays open.
    except OSError:
        for end in source, sink:  # This wakes the other direction's thread.
            with contextlib.suppress(OSError):
                end.shutdown(socket.SHUT_RDWR)


def serve(client: socket.socket) -> None:
    with contextlib.suppress(OSError), client, socket.socket() as target:
        target.connect(("127.0.0.1", int(sys.argv[2])))
        back = threading.Thread(target=copy, args=(target, client))
        back.start()
        copy(client, target)
        back.join()


listener = socket.create_server(("127.0.0.1", int(sys.argv[1])))
while True:
    threading.Thread(target=serve, args=(listener.accept()[0],)).start()
