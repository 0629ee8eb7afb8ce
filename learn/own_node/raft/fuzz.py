"""The fuzzer of Raft nodes: it generates test cases (fuzz_case.py) for the rules that a node has
reached, runs them, and shrinks the first that fails."""
from __future__ import annotations

import concurrent.futures
import itertools
import random
import threading
from typing import Callable, Dict, List, NamedTuple, Optional, Tuple

from learn.own_node.raft.fuzz_case import FuzzCase, Move
from learn.own_node.raft.node import Program
from learn.own_node.raft.progress import Progress
from learn.own_node.raft.replay import Failure

# The number of test cases, and of moves in each: after a node's last rule, and after earlier ones.
FINAL_CASES, FINAL_MOVES = 250, 40
EARLY_CASES, EARLY_MOVES = 12, 12
FIXED_MEMBERS_EVERY = 4  # After the rules of joint consensus, every fourth case has no change.
WORKERS = 3


class NewMoves(NamedTuple):
    """Names of moves, separated by spaces. A repeated name makes its move more frequent."""
    as_follower: str = ""
    as_leader: str = ""


# The examiner fuzzes the node after each of these rules. Each rule adds moves to the earlier ones.
MOVES_AFTER_RULE = {
    "vote_after_a_crash": NewMoves(as_follower="peer_campaigns late_message crash"),
    "log_after_a_crash": NewMoves(as_follower="peer_leads peer_leads peer_leads late_message"),
    "later_term": NewMoves(as_follower="peer_campaigns"),
    "next_election": NewMoves(as_follower="wait repeat_move",
                              as_leader="wait late_message crash peer_campaigns node_campaigns"),
    "deposed": NewMoves(as_leader="deliver_some deliver_some exchange_with_some propose propose "
                                  "converge_with_majority repeat_move"),
    "late_read": NewMoves(as_leader="read"),
    "snapshot_for_a_follower": NewMoves(as_follower="peer_sends_snapshot compact",
                                        as_leader="compact compact"),
    "configuration_in_a_snapshot": NewMoves(
        as_follower="peer_changes_members peer_changes_members peer_changes_members",
        as_leader="propose_members propose_members propose_members deliver_some"),
}
LAST_RULE_WITH_FIXED_MEMBERS, LAST_RULE = [*MOVES_AFTER_RULE][-2:]


def generate_case(program: Program, seed: int, length: int, last_rule: str) -> FuzzCase:
    """Returns a test case of at least `length` moves, which need no rule after `last_rule`."""
    if last_rule == LAST_RULE and seed % FIXED_MEMBERS_EVERY == 0:
        last_rule = LAST_RULE_WITH_FIXED_MEMBERS
    return FuzzCase(program, seed, generate_moves(seed, length, last_rule),
                    has_spares=last_rule == LAST_RULE)


def generate_moves(seed: int, length: int, last_rule: str) -> List[Move]:
    """Returns at least `length` moves that need no rule after `last_rule`.

    The moves come in phases with random weights, so that rare combinations occur."""
    rng = random.Random(seed)
    as_follower: List[str] = []
    as_leader: List[str] = []
    for rule, new_moves in MOVES_AFTER_RULE.items():
        as_follower += new_moves.as_follower.split()
        as_leader += new_moves.as_leader.split()
        if rule == last_rule:
            break
    phases = [phase for phase in (as_follower, as_leader) if phase]
    names: List[str] = []
    while len(names) < length:
        phase = rng.choice(phases)
        if phase is as_leader:
            names.append("node_campaigns")
        weights = [rng.choice([1, 1, 5]) for _ in phase]
        names += rng.choices(phase, weights, k=rng.randint(3, 12))
    return [Move(name, rng.getrandbits(30)) for name in names]


def breaks_one_of(rules: List[str], failure: Failure) -> bool:
    """Returns whether the failure breaks one of `rules`, or names no rule."""
    return failure.mistake.rule in ["", *rules]


def fuzz(launch: Callable[[], Program], seed: int, rules: List[str], is_final: bool,
         progress: Progress) -> Optional[Failure]:
    """Runs random test cases that need only `rules`. Returns the first failure, shrunk, or None."""
    count, length = (FINAL_CASES, FINAL_MOVES) if is_final else (EARLY_CASES, EARLY_MOVES)
    seeds = iter(range(seed * 1_000_000, seed * 1_000_000 + count))  # shared by the workers
    failed: Dict[int, Tuple[Failure, FuzzCase]] = {}  # by the seed of the test case
    stop = threading.Event()
    finished = itertools.count(1)
    progress.fuzzing_begins(len(rules), count)

    def work(program: Program) -> None:
        # A worker runs every seed that it takes, so the lowest failing seed is always found.
        for case_seed in seeds:
            case = generate_case(program, case_seed, length, rules[-1])
            failure = case.run()
            progress.case_has_run(next(finished))
            if failure and breaks_one_of(rules, failure):
                failed[case_seed] = failure, case
                stop.set()
            if stop.is_set():
                return

    programs = [launch() for _ in range(WORKERS)]
    with concurrent.futures.ThreadPoolExecutor(WORKERS) as pool:
        try:
            workers = [pool.submit(work, program) for program in programs]
            for worker in workers:
                worker.result()
        finally:
            stop.set()  # After Ctrl-C, the pool waits only for the running test cases.
    if not failed:
        return None
    failure, case = failed[min(failed)]
    progress.shrinking_begins()
    return shrink(launch(), rules, failure, case)


def shrink(program: Program, rules: List[str], failure: Failure, case: FuzzCase) -> Failure:
    """Returns a failure with as few events as it finds by deleting or reseeding random moves."""
    rng = random.Random(0)
    tries = 0  # since the last improvement
    while tries < 4 * len(case.moves):
        moves, at = [*case.moves], rng.randrange(len(case.moves))
        if rng.random() < 0.6:
            del moves[at:at + rng.choice([1, 1, 2, 5, 20])]
        else:
            moves[at] = Move(moves[at].name, rng.getrandbits(30))
        variant = FuzzCase(program, case.seed, moves, case.has_spares)
        new_failure = variant.run()
        tries += 1
        if (new_failure and breaks_one_of(rules, new_failure) and
                len(new_failure.node.transcript) < len(failure.node.transcript)):
            case, failure, tries = variant, new_failure, 0
    return failure
