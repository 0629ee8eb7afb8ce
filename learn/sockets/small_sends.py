"""Sends 1,000 bytes one by one, and counts the packets that carry them. Detour 4 asks about it."""
import socket
import struct

SENDS = 1000
DATA_SEGS_OUT_OFFSET = 156  # of the field tcpi_data_segs_out, in Linux's struct tcp_info


def packets_with_data(connection: socket.socket) -> int:
    """Returns the number of packets with data that the kernel has sent on this connection."""
    info = connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, DATA_SEGS_OUT_OFFSET + 4)
    return int(struct.unpack_from("I", info, DATA_SEGS_OUT_OFFSET)[0])


def main() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server, \
            socket.create_connection(server.getsockname()) as sender, \
            server.accept()[0] as receiver:
        for _ in range(SENDS):
            sender.send(b"!")
        receiver.recv(SENDS, socket.MSG_WAITALL)  # Now all packets have arrived.
        packets = packets_with_data(sender)
    # The names are the options of the detour's question.
    names_by_limit = {1: "just one", 99: "under 100", SENDS - 1: "hundreds", SENDS: "a thousand"}
    name = next(name for limit, name in names_by_limit.items() if packets <= limit)
    print(f"{name} ({packets} packets)")


if __name__ == "__main__":
    main()
