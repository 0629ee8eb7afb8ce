"""Conversations that are drawn from a seed, and how a failing one is shrunk.

A conversation is a list of moves. Each move has its own seed, which decides its connection, its
sizes and its cuts. So any moves can be left out, and the rest still make a conversation."""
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
from learn.own_node.wire.scripted_server import RESPONSE, UNKNOWN, Act
from learn.own_node.wire.server import ServerStep, ask
from learn.own_node.wire.step import Step
from learn.own_node.wire.words import BAD_LINES, EXTRA_FIELDS, NEAR_MISSES, draw_value

CONVERSATIONS = 3
SHRINK_S = 10


class Fuzz(Step):
    """Has a method move_NAME for each name in `moves`."""
    moves = ""  # Frequent ones stand there several times.
    length = 0  # of a conversation
    played = 0

    @classmethod
    def draw(cls, seed: int) -> List[List[Fields]]:
        chance = random.Random(seed)
        return [[{"move": chance.choice(cls.moves.split()), "seed": chance.getrandbits(30)}
                 for _ in range(cls.length)] for _ in range(CONVERSATIONS)]

    def play(self, moves: List[Fields]) -> None:
        self.begin()
        for move in moves:
            self.played += 1
            getattr(self, f"move_{move['move']}")(random.Random(move["seed"]))
        self.finish()

    def begin(self) -> None:
        raise NotImplementedError

    def finish(self) -> None:
        """Checks what is still on its way."""

    def move_pause(self, _: random.Random) -> None:
        self.program.settle()


@dataclasses.dataclass
class Client:
    """Each has its own key, so the order among clients does not matter."""
    connection: Connection
    value: Optional[str] = None
    unsent: bytes = b""
    responses: List[Fields] = dataclasses.field(default_factory=list)  # also to what is unsent

    def send(self, size: int) -> None:
        self.connection.send(self.unsent[:size], self.connection.take_in)
        self.unsent = self.unsent[size:]

    def read(self) -> None:
        due = len(self.responses) - self.unsent.count(b"\n")
        ask(self.connection, b"", *self.responses[:due])
        del self.responses[:due]


class ServerFuzz(Fuzz, ServerStep):
    moves = "send " * 10 + "pause pause pause read read read half_close reset"
    length = 80

    def begin(self) -> None:
        self.clients = {0: Client(self.start("mishandles this order of events. Follow each "
                                             "buffer through the picture"))}

    def choose(self, chance: random.Random) -> Client:
        slot = chance.randrange(3)
        if slot not in self.clients or self.clients[slot].connection.end.fileno() < 0:
            self.clients[slot] = Client(self.connect())
        return self.clients[slot]

    def move_send(self, chance: random.Random) -> None:
        client = self.choose(chance)
        key = client.connection.name
        for op in chance.choices(["put", "get", "bad"], [3, 4, 1], k=chance.randint(0, 4)):
            if op == "put":
                client.value = draw_value(chance)
                request, response = put(key, client.value), OK
            elif op == "get":
                request = get(key)
                response = NOT_FOUND if client.value is None else found(client.value)
            else:
                request, response = chance.choice(BAD_LINES + NEAR_MISSES) + b"\n", BAD_REQUEST
            client.unsent += request
            client.responses.append(response)
        size = len(client.unsent)
        client.send(chance.choice([size, max(0, size - 1), chance.randint(0, size)]))

    def move_read(self, chance: random.Random) -> None:
        self.choose(chance).read()

    def move_half_close(self, chance: random.Random) -> None:
        client = self.choose(chance)
        client.connection.half_close()
        client.read()
        client.connection.wait_for_end()
        client.connection.close()

    def move_reset(self, chance: random.Random) -> None:
        client = self.choose(chance)
        chance.choice(ENDS)(client.connection)

    def finish(self) -> None:
        for client in self.clients.values():
            if client.connection.end.fileno() >= 0:
                client.send(len(client.unsent))
                client.read()


class ClientFuzz(Fuzz, ClientStep):
    moves = "get get get put put put lose_get lose_put lose_put hang_up"
    length = 16

    def begin(self) -> None:
        self.start("keeps a buffer, a flag or a connection from one try or call to the next")

    def draw_success(self, chance: random.Random) -> Act:
        def in_pieces(connection: Connection) -> None:
            for _ in range(chance.randint(0, 3)):
                size = len(self.owed[connection])
                self.respond(connection, chance.choice([size - 1, chance.randrange(size)]))
                self.program.settle()
            self.respond(connection)
        return in_pieces

    def draw_failure(self, chance: random.Random) -> Act:
        return self.cut_short(chance.choice(ENDS), chance.choice([0, 1, 6, -2]))

    def move_get(self, chance: random.Random, *failures: Act) -> None:
        response = found(draw_value(chance)) if chance.random() < 0.8 else NOT_FOUND
        self.call(*failures, self.draw_success(chance), response=response,
                  extra=chance.choice(EXTRA_FIELDS)).expect(RESPONSE)

    def move_put(self, chance: random.Random) -> None:
        self.call(self.draw_success(chance), put=draw_value(chance)).expect(RESPONSE)

    def move_lose_get(self, chance: random.Random) -> None:
        self.move_get(chance, *[self.draw_failure(chance) for _ in range(chance.randint(1, 2))])

    def move_lose_put(self, chance: random.Random) -> None:
        self.call(self.draw_failure(chance), put=draw_value(chance)).expect(UNKNOWN)

    def move_hang_up(self, chance: random.Random) -> None:
        self.hang_up(chance.choice(ENDS))


class RelayFuzz(Fuzz, RelayStep):
    moves = "send " * 10 + "pause pause pause read read read half_close reset"
    length = 80

    def begin(self) -> None:
        self.links: Dict[int, Link] = {0: self.start(
            "mishandles this order of events. Follow each buffer and socket through the picture")}

    def choose(self, chance: random.Random, is_last_use: bool = False) -> Link:
        slot = chance.randrange(3)
        if slot not in self.links:
            self.links[slot] = self.link()
        return self.links.pop(slot) if is_last_use else self.links[slot]

    def move_send(self, chance: random.Random) -> None:
        chance.choice(self.choose(chance)).send(draw_value(chance).encode()[1:])

    def move_read(self, chance: random.Random) -> None:
        chance.choice(self.choose(chance)).check()

    def move_half_close(self, chance: random.Random) -> None:
        up, down = self.choose(chance, is_last_use=True)
        up.source.half_close()
        down.send(draw_value(chance).encode())
        up.check()
        up.sink.wait_for_end()
        down.finish(Connection.close)

    def move_reset(self, chance: random.Random) -> None:
        stream = chance.choice(self.choose(chance, is_last_use=True))
        stream.source.reset()
        stream.sink.wait_for_end()
        stream.sink.close()

    def finish(self) -> None:
        for link in self.links.values():
            for stream in link:
                stream.check()


def shrink(moves: List[Fields], fails: Callable[[List[Fields]], bool]) -> List[Fields]:
    """Leaves out moves that the failure does not need: first in large runs, at last one by one."""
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
