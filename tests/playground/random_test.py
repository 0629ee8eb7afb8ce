#!/usr/bin/env python3
"""Random scripts give the same tables and answers on the simulation and on real servers.

    random_test.py                    100 scripts for each stage
    random_test.py STAGE FIRST LAST   those with these seeds
"""
import concurrent.futures
import sys

from learn import processes
from tests.playground.comparison import Difference, compare
from tests.playground.scripts import random_script
from tests.playground.simulation import STAGES

_AT_ONCE = 8  # A script mostly waits.


def agrees(stage: int, seed: int) -> bool:
    try:
        compare(stage, random_script(stage, seed))
    except Difference as difference:
        print(f"Stage {stage}, seed {seed}: {difference}", flush=True)
        return False
    return True


def all_agree(stage: int, first: int = 1, last: int = 100) -> bool:
    with concurrent.futures.ThreadPoolExecutor(_AT_ONCE) as pool:
        results = list(pool.map(lambda seed: agrees(stage, seed), range(first, last + 1)))
    print(f"Stage {stage}: {sum(results)} of {len(results)} scripts agree.", flush=True)
    return all(results)


if __name__ == "__main__":
    processes.exit_on_signals()
    runs = [list(map(int, sys.argv[1:]))] if sys.argv[1:] else [[stage] for stage in STAGES]
    sys.exit(not all([all_agree(*run) for run in runs]))
