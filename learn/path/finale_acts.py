"""The finale's three acts: scripts of faults that real servers of stages 6, 7 and 8 survive.

chaos_run.py runs a script while clients put and get, and finale.py judges the clients' history.
"""
import dataclasses
import pathlib
import select
from collections.abc import Callable

from learn.hunts.recordings import Operation
from learn.path import chaos_run
from learn.path.chaos_run import ChaosRun, names_of
from learn.practice.cluster import NODES, Cluster, text_of
from learn.practice.terminal import Terminal

_NEWCOMERS = (4, 5, 6)  # the nodes that replace the first three in the last act

# Half of the leader's RPC timeout, so a delayed response still counts.
_RESPONSE_DELAY_MS = 250


@dataclasses.dataclass(frozen=True)
class Act:
    stage: str  # the stage's number
    title: str
    script: Callable[[ChaosRun], None]
    options: tuple[str, ...] = ()  # of the servers
    newcomers: tuple[int, ...] = ()  # further nodes, which wait to be added

    def play(self, server: pathlib.Path, terminal: Terminal) -> list[Operation]:
        """Runs the script on a new cluster, prints its narration, and returns the clients'
        history."""
        with Cluster(server, chaos_run.OPTIONS + self.options, megabits_per_second=0,
                     spares=self.newcomers) as cluster:
            history = ChaosRun(cluster, terminal, key_prefix=f"stage{self.stage}-").run(self.script)
        return history


def _elections(run: ChaosRun) -> None:
    run.start(*NODES)
    run.serve("Three clients put and get.")

    crashed = run.leader
    run.kill(crashed)
    run.serve(f"The leader, node {crashed}, crashes.")
    run.start(crashed)
    run.serve(f"Node {crashed} restarts.")

    deposed = run.leader
    run.partition([deposed])
    run.serve(f"The leader, node {deposed}, is cut off. One client keeps asking it.")
    run.heal()
    run.serve("The network heals.")

    _crash_all(run, "They restart, with their terms, votes and logs.")


def _snapshots(run: ChaosRun) -> None:
    run.start(*NODES)
    run.serve("Three clients put and get.")

    behind = min(run.up - {run.leader})
    run.kill(behind)
    run.serve(f"Node {behind} crashes, and falls behind.")
    missed = max(run.status(node).get("commit_index", 0) for node in run.up)

    def has_compacted(node: int) -> bool:
        return bool(run.status(node).get("snapshot_index", 0) >= missed)

    # A running leader keeps entries for a follower that is behind. After a restart they are gone.
    run.wait("to take snapshots", lambda: all(map(has_compacted, run.up)))
    _crash_all(run, "They restart from their snapshots.")
    run.start(behind)
    run.wait(f"to send node {behind} a snapshot", lambda: has_compacted(behind))
    run.serve(f"Node {behind} returns. The entries that it lacks are gone, so it gets a snapshot.")

    other = min(run.up - {behind})
    run.kill(other)
    run.serve(f"Node {other} crashes. Now every write needs node {behind}.")


def _membership(run: ChaosRun) -> None:
    run.start(*NODES, *_NEWCOMERS)
    run.serve(f"Three clients put and get. We will replace {names_of(NODES)} with "
              f"{names_of(_NEWCOMERS)}, in one change.", NODES)

    _partition_before_the_followers_hear(run)
    run.heal()
    run.wait("to undo the change", lambda: all(_members_at(run, node) == set(NODES)
                                               for node in NODES))
    run.serve("The network heals, and the change is undone.", NODES)

    _partition_in_the_joint_configuration(run)
    run.heal()
    run.wait("to finish the change", lambda: _finish_change(run))
    run.kill(*NODES)
    run.serve("The change is done. We switch the old nodes off.")

    _crash_all(run, "They restart, and still know the members.")


def _partition_before_the_followers_hear(run: ChaosRun) -> None:
    """Cuts the leader and the new nodes off, and then begins the change. The old followers know
    nothing of it, and elect a leader. So the old leader's side must commit nothing, although it has
    all of the new members."""
    def begins_change() -> bool:
        run.heal()
        leader = run.find_leader()
        if leader not in NODES:
            return False
        run.partition([leader, *_NEWCOMERS])
        # A leader without a majority steps down. On a busy machine, it may do that first.
        return _request_change(run, leader, witness=leader)

    run.wait("to begin the change", begins_change)
    leader = run.leader
    followers = set(NODES) - {leader}
    run.serve(f"Node {leader} begins the change, but reaches only the new nodes, so it must commit "
              f"nothing. {names_of(followers).capitalize()} know nothing of the change.")


def _partition_in_the_joint_configuration(run: ChaosRun) -> None:
    """Cuts the old followers off in the middle of the change. They are a majority of the old
    members, and one of them has the joint configuration. They must elect nobody, because the new
    members go on without them."""
    leader = run.leader
    informed, unaware = sorted(set(NODES) - {leader})
    others = [leader, *_NEWCOMERS]
    run.set_faults(unaware, drop_to=others, drop_from=others)
    # The leader appends the new configuration as soon as `informed` has confirmed the joint one.
    # Delaying that confirmation gives us time to cut the link before the new entry arrives.
    run.set_faults(informed, delay_ms=_RESPONSE_DELAY_MS)
    has_begun = _request_change(run, leader, witness=informed)
    run.set_faults(informed, delay_ms=_RESPONSE_DELAY_MS, drop_from=others)

    def has_left_joint() -> bool:
        return _members_at(run, leader) == set(_NEWCOMERS)

    if has_begun:
        run.wait("to continue the change", lambda: has_left_joint() or not _leads(run, leader))
    if not has_left_joint():
        # On a busy machine the confirmation may come too late. Then no side has a quorum.
        run.tell("We try again. This machine is too busy to split the network at the right moment, "
                 "so there is no second partition.")
        return
    run.partition([informed, unaware])
    run.serve(f"We try again. In the middle of the change, {names_of([informed, unaware])} are "
              "cut off. They are a majority of the old members, but must elect nobody.", _NEWCOMERS)


def _finish_change(run: ChaosRun) -> bool:
    """Returns whether the change is finished. Requests it again if the leader does not have it."""
    leader = run.find_leader()
    if leader in _NEWCOMERS:
        return _members_at(run, leader) == set(_NEWCOMERS)
    if leader and not _knows_of_change(run, leader):
        _request_change(run, leader, witness=leader)
    return False


def _request_change(run: ChaosRun, leader: int, witness: int) -> bool:
    """Asks the leader for the change. Returns True as soon as `witness` has the change in its log,
    and False if the leader responds before that."""
    members = [{"id": node, "client": text_of(run.cluster.clients[node]),
                "peer": text_of(run.cluster.peers[node])} for node in _NEWCOMERS]
    connection = run.send(leader, "/v1/members", {"members": members})

    def has_response() -> bool:
        readable, _, _ = select.select([connection.sock], [], [], 0)
        return bool(readable)

    run.wait("to begin the change", lambda: _knows_of_change(run, witness) or has_response())
    return _knows_of_change(run, witness)


def _members_at(run: ChaosRun, node: int) -> set[int]:
    """Returns the members of the node's latest configuration; if it is joint, old and new ones."""
    return {member["id"] for member in run.status(node).get("members", [])}


def _knows_of_change(run: ChaosRun, node: int) -> bool:
    return _members_at(run, node) >= set(_NEWCOMERS)


def _leads(run: ChaosRun, node: int) -> bool:
    return run.status(node).get("role") == "leader"


def _crash_all(run: ChaosRun, restart_narration: str) -> None:
    nodes = sorted(run.up)
    run.kill(*nodes)
    run.tell(f"{names_of(nodes).capitalize()} crash at once.")
    run.start(*nodes)
    run.serve(restart_narration)


ACTS = (
    Act("6", "Elections", _elections),
    Act("7", "Snapshots", _snapshots, options=("--snapshot-log-bytes", "2000")),
    Act("8", "Membership changes", _membership, newcomers=_NEWCOMERS),
)
