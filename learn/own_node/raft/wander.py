"""Generated conversations with one node: all that a right cluster can say, in any order.

A conversation is a list of moves, each with a chance of its own, and the others of the cluster do
what Figure 2 says. So any part of a conversation is one, too: it can be shortened."""
from __future__ import annotations

import concurrent.futures
import random
from typing import Callable, Dict, List, Optional, Tuple

from learn.own_node.raft.conversation import Conversation, Peer, request_vote
from learn.own_node.raft.node import Node, Program
from learn.own_node.raft.replay import Found
from learn.own_node.verdict import Fields, Mistake

# Small numbers, so that they are often equal.
SIZES = 2, 3, 4, 5, 5, 5, 5, 6
ELECTION_TICKS = 6, 10
HEARTBEAT_TICKS = 1
TEXTS = "x", "y", 'say "é\n\\" ', "🙂 " * 9, "long " * 2000
TALKS, MOVES = 250, 40
FIRST_TALKS, FIRST_MOVES = 12, 12  # of each stage but the last
WORKERS = 3
Move = Tuple[str, int]


class Talk(Conversation):
    def __init__(self, program: Program, seed: int, moves: List[Move]) -> None:
        self.seed, self.moves, self.chance = seed, moves, random.Random(seed)
        size = self.chance.choice(SIZES)
        super().__init__(Node(program, self.chance.randint(1, size), size, ELECTION_TICKS,
                              HEARTBEAT_TICKS, self.chance.getrandbits(20)))
        self.delay = self.chance.choice([0.1, 0.3, 0.6])
        self.mail: List[Fields] = []  # to the node, also what it has got: it may come again
        self.doomed = 0

    def run(self) -> Optional[Found]:
        count = 0
        try:
            self.start()
            for count, (name, seed) in enumerate(self.moves, 1):
                self.chance = random.Random(seed)
                getattr(self, name)()
        except Mistake as mistake:
            self.moves = self.moves[:count]
            return self.node, mistake
        finally:
            self.node.program.kill()
        return None

    def some(self, at_least: int = 0) -> List[int]:
        count = self.chance.choice([at_least, len(self.peers), self.chance.randint(
            at_least, len(self.peers))])
        return self.chance.sample(sorted(self.peers), count)

    def send(self, message: Fields) -> None:
        """It comes now, or as a late one, or never."""
        self.mail.append(message)
        if self.chance.random() >= self.delay:
            self.arrive(message)

    def arrive(self, message: Fields) -> None:
        result = self.tell(message)
        if result:
            self.peers[message["from"]].take(result, self.judge.is_majority)

    # --- Moves ---

    def late(self) -> None:
        """Another one of its term wants its vote, too. Or a message comes, perhaps again."""
        term = self.judge.term
        rivals = [peer for peer in self.peers.values() if peer.last()[0] < term]
        rival = max(rivals, key=Peer.last, default=None)
        if rival and rival.term < term and self.chance.random() < 0.4:
            self.arrive(rival.stand(term))
        elif rival and self.judge.role == "follower" and self.chance.random() < 0.4:
            self.tell(request_vote(rival.number, term, rival.last()[::-1]))  # It has lost.
        elif self.mail:
            self.arrive(self.chance.choice(self.mail[-self.chance.choice([3, 9, 99]):]))

    def crash(self) -> None:
        """Now, or as soon as one thing of those to remember is another one."""
        self.doomed = self.chance.randint(1, 5)
        if self.chance.random() < 0.3:
            self.die()

    def die(self) -> None:
        """What came before comes again: does the node remember?"""
        self.doomed = 0
        self.start()
        self.late()

    def tell(self, event: Fields) -> Fields:
        memory = self.judge.memory()
        result = super().tell(event)
        if self.doomed and self.judge.memory()[self.doomed - 1] != memory[self.doomed - 1]:
            self.die()
        return result

    def stand(self) -> None:
        """One of the others wants votes."""
        peers = [*self.peers.values()]
        peer = self.chance.choice([self.chance.choice(peers), max(peers, key=Peer.last)])
        self.send(self.elect(peer, self.some()))

    def elect(self, peer: Peer, voters: List[int]) -> Fields:
        """Returns what it asks."""
        request = peer.stand(max(peer.term + 1, self.judge.term + self.chance.choice([0, 0, 1])))
        for voter in voters:
            if voter != peer.number:
                peer.take(self.peers[voter].hear(request), self.judge.is_majority)
        return request

    def lead(self) -> None:
        """One of the others has new entries, and says something to the node."""
        peer = max(self.peers.values(), key=lambda peer: (peer.leads, peer.term))
        if not peer.leads or self.chance.random() < 0.2:
            # Each that can win without the node, and perhaps without what the node has.
            peers = sorted(self.peers.values(), key=Peer.last)
            peer = self.chance.choice(peers[min(len(self.peers), self.judge.size // 2 + 1) - 1:])
            peer.term = max(other.term for other in peers)
            self.send(self.elect(peer, [*self.peers]))
        entries = peer.log.entries
        for _ in range(self.chance.choice([0, 0, 1, 1, 2] * 9 + [120])):
            entries.append((peer.term, self.text()))
        for other in self.peers if self.chance.random() < 0.5 else []:
            if other != peer.number and peer.leads:
                peer.take(self.peers[other].hear(peer.append_entries(0, len(entries))),
                          self.judge.is_majority)
        if peer.leads:
            self.speak(peer)

    def speak(self, peer: Peer) -> None:
        entries = peer.log.entries
        same = 0  # In the end, a leader finds out where its log and the node's part.
        while self.judge.log.entries[same:same + 1] == entries[same:same + 1] != []:
            same += 1
        new = sum(term == peer.term for term, _ in entries)  # A new leader begins before these.
        prev = self.chance.choice([same, same, len(entries), len(entries) - new,
                                   self.chance.randint(0, len(entries))])
        self.send(peer.append_entries(prev, prev + self.chance.choice([0, 1, 2, 9])))

    def install(self) -> None:
        """A leader thinks that the node needs a snapshot."""
        leaders = [peer for peer in self.peers.values() if peer.leads and peer.commit_index]
        if not leaders:
            return self.lead()
        peer = self.chance.choice(leaders)
        return self.send(peer.install_snapshot(self.chance.randint(1, peer.commit_index)))

    def wait(self) -> None:
        self.tick(self.chance.choice([1, 1, 1, 1, 2, 2, 3, 3, 3, 25]))

    def insist(self) -> None:
        """The same happens again and again: does it put off an election, or a heartbeat?"""
        seed = self.chance.getrandbits(30)
        moves = ["late", "late", "lead"] + ["install"] * ("install" in dict(self.moves))
        move = "serve" if self.judge.role == "leader" else self.chance.choice(moves)
        for _ in range(5):
            self.chance = random.Random(seed)
            getattr(self, move)()
            self.tick(ELECTION_TICKS[0] - 2)

    def hear(self) -> None:
        """Some of what the node has sent arrives."""
        for request in self.take_requests():
            if self.chance.random() < 0.7:
                self.send(self.peers[request["to"]].hear(request))

    def campaign(self) -> None:
        """Nobody speaks until the node stands."""
        leader = max(self.peers.values(), key=lambda peer: (peer.leads, peer.term))
        if leader.leads and self.chance.random() < 0.6:
            self.arrive(leader.append_entries(0, len(leader.log.entries)))
        patience = self.chance.choice([1, 1, 1, 1, 3])
        for _ in range(patience * (ELECTION_TICKS[1] + 2)):
            if self.judge.role == "follower" or patience > 1:
                self.tick()
        self.exchange(*self.some()) if self.chance.random() < 0.7 else self.hear()

    def ask(self) -> None:
        self.command(self.text())

    def text(self) -> str:
        return self.chance.choices(TEXTS, [6, 6, 1, 1, 0.2])[0]

    def serve(self) -> None:
        self.exchange(*self.some())

    def rest(self) -> None:
        self.calm(*self.some((len(self.peers) + 1) // 2))

    def compact(self) -> None:
        index = self.judge.log.snapshot_index
        if self.judge.commit_index > index:
            index = self.chance.randint(index + 1, self.judge.commit_index)
            self.tell(self.judge.log.snapshot(index))


# What may happen after these rules, with all of before: while others lead, and while the node does.
STAGES = {
    "vote_after_a_crash": ("stand late crash", ""),
    "log_after_a_crash": ("lead lead lead late", ""),
    "later_term": ("stand", ""),
    "next_election": ("wait insist", "wait late crash stand campaign"),
    "deposed": ("", "hear hear serve ask ask rest insist"),
    "late_read": ("", "read"),
    "snapshot_for_a_follower": ("install compact", "compact compact"),
}


def draw(seed: int, length: int, last: str = "") -> List[Move]:
    """In each phase other moves are frequent, or absent: so rare ones meet."""
    chance = random.Random(seed)
    phases: List[List[str]] = [[], []]
    for stage, moves in STAGES.items():
        for phase, more in zip(phases, moves):
            phase += more.split()
        if stage == last:
            break
    names: List[str] = []
    while len(names) < length:
        phase = chance.choice([phase for phase in phases if phase])
        names += ["campaign"] * (phase is phases[1])
        names += chance.choices(phase, [chance.choice([1, 1, 5]) for _ in phase],
                                k=chance.randint(3, 12))
    return [(name, chance.getrandbits(30)) for name in names]


def converse(launch: Callable[[], Program], seed: int, rules: List[str]) -> Optional[Found]:
    """Conversations in which none but these rules are needed. The first that breaks one."""
    count, moves = (TALKS, MOVES) if rules[-1] == [*STAGES][-1] else (FIRST_TALKS, FIRST_MOVES)
    seeds = iter(range(seed * 1_000_000, seed * 1_000_000 + count))
    wrong: Dict[int, Tuple[Found, Talk]] = {}

    def work(program: Program) -> None:
        for number in seeds:
            talk = Talk(program, number, draw(number, moves, rules[-1]))
            found = talk.run()
            if found and found[1].rule in ["", *rules]:
                wrong[number] = found, talk
                list(seeds)  # The others end, too.

    with concurrent.futures.ThreadPoolExecutor(WORKERS) as pool:
        try:
            list(pool.map(work, [launch() for _ in range(WORKERS)]))
        finally:
            list(seeds)  # after Ctrl-C
    return shorten(launch(), rules, *wrong[min(wrong)]) if wrong else None


def shorten(program: Program, rules: List[str], found: Found, talk: Talk) -> Found:
    """Leaves out moves that the mistake does not need, or gives one another chance."""
    chance = random.Random(0)
    tries = 0
    while tries < 4 * len(talk.moves):
        moves, at = [*talk.moves], chance.randrange(len(talk.moves))
        if chance.random() < 0.6:
            del moves[at:at + chance.choice([1, 1, 2, 5, 20])]
        else:
            moves[at] = moves[at][0], chance.getrandbits(30)
        other = Talk(program, talk.seed, moves)
        same = other.run()
        tries += 1
        if same and same[1].rule in ["", *rules] and len(same[0].talk) < len(found[0].talk):
            talk, found, tries = other, same, 0
    return found
