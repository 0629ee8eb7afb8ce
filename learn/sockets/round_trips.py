"""Times round trips to an echo server on this machine. Detour 4 asks about it."""
import argparse
import socket
import statistics
import time

ROUND_TRIPS = 21
SLOW_SECONDS = 0.03  # A round trip on one machine normally takes less than a millisecond.


def typical_seconds(port: int, size: int) -> float:
    """The median time to send `size` bytes, and to receive all of them back."""
    times = []
    with socket.create_connection(("127.0.0.1", port)) as server:
        for _ in range(ROUND_TRIPS):
            start = time.monotonic()
            server.sendall(bytes(size))
            server.recv(size, socket.MSG_WAITALL)
            times.append(time.monotonic() - start)
    return statistics.median(times)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("port", type=int)
    parser.add_argument("sizes", type=int, nargs="+", metavar="BYTES",
                        help="prints fast or slow for messages of each size")
    options = parser.parse_args()
    print(*("slow" if typical_seconds(options.port, size) > SLOW_SECONDS else "fast"
            for size in options.sizes))


if __name__ == "__main__":
    main()
