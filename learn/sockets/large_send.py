"""Passes 100 MB to one non-blocking send, while the peer reads nothing. Detour 1 asks about it."""
import socket

MESSAGE_BYTES = 100_000_000


def main() -> None:
    # The follower never calls accept or recv, as if it were frozen.
    with socket.create_server(("127.0.0.1", 0)) as follower, \
            socket.create_connection(follower.getsockname()) as leader:
        leader.setblocking(False)
        try:
            sent = leader.send(bytes(MESSAGE_BYTES))
        except BlockingIOError:
            print("EAGAIN")
            return
        print("sent all" if sent == MESSAGE_BYTES else "sent a part", f"({sent:,} bytes)")


if __name__ == "__main__":
    main()
