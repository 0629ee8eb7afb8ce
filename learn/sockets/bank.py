"""An HTTP server that books each request as a payment, and prints how many it has booked.

After the second payment it hangs up without a response. Detour 4 asks about it.
"""
import argparse
import socket
import sys

UNANSWERED_PAYMENT = 2


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("port", type=int)
    server = socket.create_server(("127.0.0.1", parser.parse_args().port))
    print("listening", file=sys.stderr)
    booked = 0
    while True:
        with server.accept()[0] as client, client.makefile("rb") as lines:
            for line in lines:
                if line != b"\r\n":  # A request without a body ends with an empty line.
                    continue
                booked += 1
                print(f"booked={booked}", flush=True)
                if booked == UNANSWERED_PAYMENT:
                    break
                client.sendall(b"HTTP/1.1 204 No Content\r\n\r\n")


if __name__ == "__main__":
    main()
