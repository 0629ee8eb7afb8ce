"""The fuzzer of servers, clients and relays: it generates test cases, and shrinks a failing one.

A test case is a list of moves, such as "send" or "reset". Each move has its own seed, which chooses
its connection, its sizes, and where its data is split. So any sublist of a test case is also a
valid test case."""
from __future__ import annotations

import dataclasses
import random
import time
from typing import Callable, Dict, List, Optional

from learn.own_node.verdict import Fields
from learn.own_node.wire.client import ClientStep
from learn.own_node.wire.connection import (BAD_REQUEST, ENDS, NOT_FOUND, OK, Connection, found,
                                            get, put)
from learn.own_node.wire.relay import Link, RelayStep
from learn.own_node.wire.scripted_server import RESPONSE, UNKNOWN, Action
from learn.own_node.wire.server import ServerStep, ask
from learn.own_node.wire.step import Step
from learn.own_node.wire.words import BAD_LINES, EXTRA_FIELDS, NEAR_MISSES, random_value

TEST_CASES = 3
SHRINK_S = 10  # the time limit of shrinking


class Fuzz(Step):
    """The base class of the fuzzers. A subclass has a method move_NAME for each name in `moves`."""
    moves = ""  # names, separated by spaces; a repeated name makes its move more frequent
    length = 0  # the number of moves in a test case
    played = 0  # the number of moves that have been started

    @classmethod
    def generate(cls, seed: int) -> List[List[Fields]]:
        rng = random.Random(seed)
        return [[{"move": rng.choice(cls.moves.split()), "seed": rng.getrandbits(30)}
                 for _ in range(cls.length)] for _ in range(TEST_CASES)]

    def play(self, moves: List[Fields]) -> None:
        self.begin()
        for move in moves:
            self.played += 1
            getattr(self, f"move_{move['move']}")(random.Random(move["seed"]))
        self.finish()

    def begin(self) -> None:
        raise NotImplementedError

    def finish(self) -> None:
        """Checks the data that is still in flight after the last move."""

    def move_pause(self, _: random.Random) -> None:
        self.program.settle()


@dataclasses.dataclass
class Client:
    """A simulated client. Each uses its own key, so the order among clients does not matter."""
    connection: Connection
    value: Optional[str] = None  # the value that its key should have
    unsent: bytes = b""  # the requests that it has queued
    responses: List[Fields] = dataclasses.field(default_factory=list)  # expected, also for `unsent`

    def send(self, size: int) -> None:
        # While the socket is full, drain() reads responses, so that neither side blocks forever.
        self.connection.send(self.unsent[:size], self.connection.drain)
        self.unsent = self.unsent[size:]

    def read(self) -> None:
        """Checks the responses to all requests that have been sent completely."""
        due = len(self.responses) - self.unsent.count(b"\n")
        ask(self.connection, b"", *self.responses[:due])  # Sends nothing, and expects these.
        del self.responses[:due]


class ServerFuzz(Fuzz, ServerStep):
    moves = "send " * 10 + "pause pause pause read read read half_close reset"
    length = 80

    def begin(self) -> None:
        self.clients = {0: Client(self.start("mishandles this order of events. Follow each "
                                             "buffer through the picture"))}

    def choose(self, rng: random.Random) -> Client:
        """Returns one of three clients, and connects it if it is new or has been closed."""
        slot = rng.randrange(3)
        if slot not in self.clients or self.clients[slot].connection.sock.fileno() < 0:
            self.clients[slot] = Client(self.connect())
        return self.clients[slot]

    def move_send(self, rng: random.Random) -> None:
        client = self.choose(rng)
        key = client.connection.name
        for op in rng.choices(["put", "get", "bad"], [3, 4, 1], k=rng.randint(0, 4)):
            if op == "put":
                client.value = random_value(rng)
                request, response = put(key, client.value), OK
            elif op == "get":
                request = get(key)
                response = NOT_FOUND if client.value is None else found(client.value)
            else:
                request, response = rng.choice(BAD_LINES + NEAR_MISSES) + b"\n", BAD_REQUEST
            client.unsent += request
            client.responses.append(response)
        size = len(client.unsent)
        client.send(rng.choice([size, max(0, size - 1), rng.randint(0, size)]))

    def move_read(self, rng: random.Random) -> None:
        self.choose(rng).read()

    def move_half_close(self, rng: random.Random) -> None:
        client = self.choose(rng)
        client.connection.half_close()
        client.read()
        client.connection.wait_for_end()
        client.connection.close()

    def move_reset(self, rng: random.Random) -> None:
        client = self.choose(rng)
        rng.choice(ENDS)(client.connection)

    def finish(self) -> None:
        for client in self.clients.values():
            if client.connection.sock.fileno() >= 0:
                client.send(len(client.unsent))
                client.read()


class ClientFuzz(Fuzz, ClientStep):
    """Plays the server."""
    moves = "get get get put put put lose_get lose_put lose_put hang_up"
    length = 16

    def begin(self) -> None:
        self.start("keeps a buffer, a flag or a connection from one try or call to the next")

    def random_success(self, rng: random.Random) -> Action:
        """Returns an action that sends the response in up to four pieces."""
        def in_pieces(connection: Connection) -> None:
            for _ in range(rng.randint(0, 3)):
                size = len(self.pending[connection])
                self.respond(connection, rng.choice([size - 1, rng.randrange(size)]))
                self.program.settle()
            self.respond(connection)
        return in_pieces

    def random_failure(self, rng: random.Random) -> Action:
        """Returns an action that ends the connection before the response is complete."""
        # The second argument is how many bytes are sent first; -2 means all but the last two.
        return self.cut_short(rng.choice(ENDS), rng.choice([0, 1, 6, -2]))

    def move_get(self, rng: random.Random, *failures: Action) -> None:
        response = found(random_value(rng)) if rng.random() < 0.8 else NOT_FOUND
        self.call(*failures, self.random_success(rng), response=response,
                  extra=rng.choice(EXTRA_FIELDS)).expect(RESPONSE)

    def move_put(self, rng: random.Random) -> None:
        self.call(self.random_success(rng), put=random_value(rng)).expect(RESPONSE)

    def move_lose_get(self, rng: random.Random) -> None:
        self.move_get(rng, *[self.random_failure(rng) for _ in range(rng.randint(1, 2))])

    def move_lose_put(self, rng: random.Random) -> None:
        self.call(self.random_failure(rng), put=random_value(rng)).expect(UNKNOWN)

    def move_hang_up(self, rng: random.Random) -> None:
        self.hang_up(rng.choice(ENDS))


class RelayFuzz(Fuzz, RelayStep):
    """Plays the clients and the server on both sides of a relay, which forwards their bytes."""
    moves = "send " * 10 + "pause pause pause read read read half_close reset"
    length = 80

    def begin(self) -> None:
        self.links: Dict[int, Link] = {0: self.start(
            "mishandles this order of events. Follow each buffer and socket through the picture")}

    def choose(self, rng: random.Random, is_last_use: bool = False) -> Link:
        """Returns one of three links. With `is_last_use`, a new link takes its place next time."""
        slot = rng.randrange(3)
        if slot not in self.links:
            self.links[slot] = self.link()
        return self.links.pop(slot) if is_last_use else self.links[slot]

    def move_send(self, rng: random.Random) -> None:
        rng.choice(self.choose(rng)).send(random_value(rng).encode()[1:])

    def move_read(self, rng: random.Random) -> None:
        rng.choice(self.choose(rng)).check()

    def move_half_close(self, rng: random.Random) -> None:
        up, down = self.choose(rng, is_last_use=True)
        up.source.half_close()
        down.send(random_value(rng).encode())
        up.check()
        up.sink.wait_for_end()
        # The relay may have forwarded the first response before it handled the FIN.
        down.send(b"a response after the client's FIN\n")
        down.finish(Connection.close)

    def move_reset(self, rng: random.Random) -> None:
        stream = rng.choice(self.choose(rng, is_last_use=True))
        stream.source.reset()
        stream.sink.wait_for_end()
        stream.sink.close()

    def finish(self) -> None:
        for link in self.links.values():
            for stream in link:
                stream.check()


def shrink(moves: List[Fields], fails: Callable[[List[Fields]], bool]) -> List[Fields]:
    """Removes the moves that a failure does not need: first in large chunks, finally one by one."""
    deadline, size = time.monotonic() + SHRINK_S, len(moves)
    while size := size // 2:
        at = 0
        while at < len(moves) and time.monotonic() < deadline:
            fewer = moves[:at] + moves[at + size:]
            if fails(fewer):
                moves = fewer
            else:
                at += size
    return moves
