"""One test case of the fuzzer: it sends a node the messages of a correct cluster, in random order.

A test case is a list of moves, such as "a peer campaigns" or "the node crashes". Each move has its
own seed, and the simulated peers always follow the paper. So any sublist of a test case is also a
valid test case, which lets fuzz.py minimize a failure."""
from __future__ import annotations

import random
from typing import List, NamedTuple, Optional

from learn.own_node.raft.configuration import configuration_of, is_joint, is_quorum
from learn.own_node.raft.conversation import Conversation
from learn.own_node.raft.known_node import PersistentState
from learn.own_node.raft.node import Log, Node, Program
from learn.own_node.raft.peer import Peer
from learn.own_node.raft.replay import Failure
from learn.own_node.verdict import Fields, Mistake

# Small numbers make ties and other coincidences frequent.
CLUSTER_SIZES = 2, 3, 4, 5, 5, 5, 5, 6
# Where the members change: the number of all nodes, and of those in a configuration.
POOL_SIZES = 3, 4, 5, 5, 6
MEMBER_COUNTS = 2, 2, 3, 3, 3, 3, 4, 5
ELECTION_TICKS = 6, 10  # the range of the election timeout
HEARTBEAT_TICKS = 1
# Each command that clients send, and its relative frequency.
COMMANDS = {"x": 6, "y": 6, 'say "é\n\\" ': 1, "🙂 " * 9: 1, "long " * 2000: 0.2}


class Move(NamedTuple):
    name: str  # a method of FuzzCase
    seed: int


class FuzzCase(Conversation):
    """One test case. `seed` chooses the cluster, the node's id, and the rate of delays."""

    def __init__(self, program: Program, seed: int, moves: List[Move],
                 has_spares: bool = False) -> None:
        """With `has_spares`, only some nodes are members at first, perhaps not the tested one."""
        self.seed, self.moves, self.has_spares = seed, moves, has_spares
        self.rng = random.Random(seed)
        self.ids = [*range(1, self.rng.choice(POOL_SIZES if has_spares else CLUSTER_SIZES) + 1)]
        node_id = self.rng.choice(self.ids)
        founders = self.random_members(node_id) if has_spares else self.ids
        super().__init__(Node(program, node_id, founders, ELECTION_TICKS, HEARTBEAT_TICKS,
                              seed=self.rng.getrandbits(20)),
                         spares=[node for node in self.ids if node not in founders])
        self.delay_probability = self.rng.choice([0.1, 0.3, 0.6])
        # All messages to the node. Delivered messages stay here, because they may arrive again.
        self.messages: List[Fields] = []
        self.crash_field = ""  # The node crashes when this field of PersistentState changes.

    def run(self) -> Optional[Failure]:
        """Plays the moves. After a failure, it discards the moves that it has not reached."""
        played = 0
        try:
            self.start()
            for move in self.moves:
                played += 1
                self.rng = random.Random(move.seed)
                getattr(self, move.name)()
        except Mistake as mistake:
            self.moves = self.moves[:played]
            return Failure(self.node, mistake)
        finally:
            self.node.program.kill()
        return None

    def tell(self, event: Fields) -> Fields:
        """Also crashes the node if the event changes `crash_field`."""
        before = self.judge.persistent_state()
        result = super().tell(event)
        after, field = self.judge.persistent_state(), self.crash_field
        if field and getattr(after, field) != getattr(before, field):
            self.crash_now()
        return result

    def crash_now(self) -> None:
        """Kills and restarts the node. A late message then tests its memory."""
        self.crash_field = ""
        self.start()
        self.late_message()

    def send(self, message: Fields) -> None:
        """Delivers a message now, or leaves it to late_message(), which may never pick it."""
        self.messages.append(message)
        if self.rng.random() >= self.delay_probability:
            self.arrive(message)

    def arrive(self, message: Fields) -> None:
        """Delivers a message to the node, and the result of an RPC to its sender."""
        result = self.tell(message)
        if result:
            self.peers[message["from"]].handle_result(result)

    def random_peers(self) -> List[int]:
        count = self.rng.choice([0, len(self.peers), self.rng.randint(0, len(self.peers))])
        return self.rng.sample(sorted(self.peers), count)

    def random_members(self, favorite: int) -> List[int]:
        """Returns at least two nodes, which usually include `favorite`."""
        count = min(self.rng.choice(MEMBER_COUNTS), len(self.ids))
        members = self.rng.sample(self.ids, count)
        if favorite not in members and self.rng.random() < 0.5:
            members[0] = favorite
        return sorted(members)

    def other_members(self, log: Log) -> List[int]:
        """Returns members that differ from those at the end of `log`."""
        while True:
            members = self.random_members(self.judge.id)
            if tuple(members) != log.configuration()[-1]:
                return members

    def random_command(self) -> str:
        return self.rng.choices([*COMMANDS], [*COMMANDS.values()])[0]

    def latest_leader(self) -> Peer:
        """Returns the leading peer with the latest term, or a follower if no peer leads."""
        return max(self.peers.values(), key=lambda peer: (peer.leads, peer.term))

    def hold_election(self, peer: Peer, voters: List[int]) -> Fields:
        """Lets `peer` ask other peers for their votes. Returns its RequestVote."""
        request = peer.campaign(max(peer.term + 1, self.judge.term + self.rng.choice([0, 0, 1])))
        for voter in voters:
            if voter != peer.id:
                result = self.peers[voter].handle_request(request)
                peer.handle_result(result)
        return request

    def find_leader(self) -> Peer:
        """Returns the latest leader among the peers, or one that has just campaigned. That one may
        need the node's vote, and so not lead."""
        peer = self.latest_leader()
        if peer.leads and peer.is_removed() and self.rng.random() < 0.5:
            peer.leads = False
        if not peer.leads or self.rng.random() < 0.2:
            # Elect any peer that can win without the node's vote. It may lack the node's entries.
            peers = sorted(self.peers.values(), key=Peer.last_term_and_index)
            peer = self.rng.choice([peer for peer in peers if self.can_win(peer)] or peers[-1:])
            peer.term = max(other.term for other in peers)
            self.send(self.hold_election(peer, [*self.peers]))
        return peer

    def can_win(self, candidate: Peer) -> bool:
        """Returns whether `candidate` would campaign, and win with the votes of peers alone."""
        voters = {peer.id for peer in self.peers.values()
                  if peer.last_term_and_index() <= candidate.last_term_and_index()}
        return not candidate.is_removed() and is_quorum(candidate.log.configuration(), voters)

    def replicate_to_peers(self, leader: Peer) -> None:
        for other in self.peers.values():
            if other is not leader and leader.leads:
                request = leader.append_entries(0, len(leader.log.entries))
                leader.handle_result(other.handle_request(request))

    def send_entries(self, leader: Peer) -> None:
        """Sends the node an AppendEntries that starts at a likely or a random index."""
        entries = leader.log.entries
        common = 0  # A real leader eventually finds the end of the common prefix.
        for node_entry, leader_entry in zip(self.judge.log.entries, entries):
            if node_entry != leader_entry:
                break
            common += 1
        own = sum(term == leader.term for term, _ in entries)  # A new leader starts before these.
        prev = self.rng.choice([common, common, len(entries), len(entries) - own,
                                self.rng.randint(0, len(entries))])
        self.send(leader.append_entries(prev, prev + self.rng.choice([0, 1, 2, 9])))

    # --- Moves ---

    def late_message(self) -> None:
        """Delivers a rival's RequestVote of the node's term, or a delayed or duplicate message."""
        term = self.judge.term
        rivals = [peer for peer in self.peers.values() if peer.last_term_and_index()[0] < term]
        rival = max(rivals, key=Peer.last_term_and_index, default=None)
        if rival and rival.term < term and self.rng.random() < 0.4:
            self.arrive(rival.campaign(term))
        elif rival and self.judge.role == "follower" and self.rng.random() < 0.4:
            self.tell(rival.vote_request(term))  # The rival has lost, and ignores the result.
        elif self.messages:
            recent = self.messages[-self.rng.choice([3, 9, 99]):]
            self.arrive(self.rng.choice(recent))

    def crash(self) -> None:
        """Crashes the node now, or when a randomly chosen persistent field next changes."""
        self.crash_field = self.rng.choice(PersistentState._fields)
        if self.rng.random() < 0.3:
            self.crash_now()

    def peer_campaigns(self) -> None:
        """Lets a random peer, or the peer with the most up-to-date log, start an election."""
        peers = [*self.peers.values()]
        peer = self.rng.choice([self.rng.choice(peers), max(peers, key=Peer.last_term_and_index)])
        self.send(self.hold_election(peer, self.random_peers()))

    def peer_leads(self) -> None:
        """Lets a peer lead, append entries, and send the node an AppendEntries."""
        peer = self.find_leader()
        if not peer.leads:
            return
        for _ in range(self.rng.choice([0, 0, 1, 1, 2] * 9 + [120])):  # rarely a large batch
            peer.log.entries.append((peer.term, self.random_command()))
        if self.rng.random() < 0.5:
            self.replicate_to_peers(peer)
        if peer.leads:
            self.send_entries(peer)

    def peer_changes_members(self) -> None:
        """Lets a peer lead, append C_old,new or C_new if it may, and send the node entries."""
        peer = self.find_leader()
        if not peer.has_committed_configuration():
            self.replicate_to_peers(peer)
        if peer.leads and peer.has_committed_configuration() and not peer.is_removed():
            old = peer.log.configuration()
            new = old[1:] if is_joint(old) else configuration_of(*old, self.other_members(peer.log))
            peer.log.entries.append((peer.term, new))
        if self.rng.random() < 0.3:
            self.replicate_to_peers(peer)
        if peer.leads and self.rng.random() < 0.5:
            self.send(peer.append_entries(0, len(peer.log.entries)))
        elif peer.leads:
            self.send_entries(peer)

    def peer_sends_snapshot(self) -> None:
        """Sends the node a leader's snapshot. Plays peer_leads() if no leader has committed."""
        leaders = [peer for peer in self.peers.values() if peer.leads and peer.commit_index]
        if not leaders:
            return self.peer_leads()
        peer = self.rng.choice(leaders)
        return self.send(peer.install_snapshot(self.rng.randint(1, peer.commit_index)))

    def wait(self) -> None:
        self.tick(self.rng.choice([1, 1, 1, 1, 2, 2, 3, 3, 3, 25]))

    def repeat_move(self) -> None:
        """Repeats one move between ticks, to see whether it delays an election or a heartbeat."""
        seed = self.rng.getrandbits(30)
        moves = [self.late_message, self.late_message, self.peer_leads]
        if any(move.name == "peer_sends_snapshot" for move in self.moves):
            moves.append(self.peer_sends_snapshot)
        play = self.exchange_with_some if self.judge.role == "leader" else self.rng.choice(moves)
        for _ in range(5):
            self.rng = random.Random(seed)
            play()
            self.tick(ELECTION_TICKS[0] - 2)  # too few for an election timeout

    def deliver_some(self) -> None:
        """Delivers most of the node's requests to its peers, and loses the others."""
        for request in self.take_requests():
            if self.rng.random() < 0.7:
                self.send(self.peers[request["to"]].handle_request(request))

    def node_campaigns(self) -> None:
        """Sends ticks until the node starts an election, and then lets some peers vote."""
        leader = self.latest_leader()
        if leader.leads and self.rng.random() < 0.6:  # An up-to-date log helps the node to win.
            self.arrive(leader.append_entries(0, len(leader.log.entries)))
        timeouts = self.rng.choice([1, 1, 1, 1, 3])
        for _ in range(timeouts * (ELECTION_TICKS[1] + 2)):
            if self.judge.role == "follower" or timeouts > 1:
                self.tick()
        if self.rng.random() < 0.7:
            self.exchange_with_some()
        else:
            self.deliver_some()

    def propose(self) -> None:
        self.command(self.random_command())

    def propose_members(self) -> None:
        self.change(*self.other_members(self.judge.log))

    def exchange_with_some(self) -> None:
        self.exchange(*self.random_peers())

    def converge_with_majority(self) -> None:
        reachable = self.random_peers()
        for peer in self.rng.sample(sorted(self.peers), len(self.peers)):
            if peer not in reachable and not self.judge.is_majority({self.judge.id, *reachable}):
                reachable.append(peer)
        self.converge(*reachable)

    def compact(self) -> None:
        """Lets the node replace some committed entries with a snapshot."""
        index = self.judge.log.snapshot_index
        if self.judge.commit_index > index:
            index = self.rng.randint(index + 1, self.judge.commit_index)
            self.tell(self.judge.log.snapshot(index))
