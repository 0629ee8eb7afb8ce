#!/usr/bin/env python3
"""Differential testing: random scripts of playground commands must give the same results in
the simulation and on real servers. See README.md.

    random_test.py                    100 scripts for each stage
    random_test.py STAGE FIRST LAST   the scripts with the seeds FIRST to LAST
"""
import concurrent.futures
import sys

from learn import processes
from tests.playground.comparison import Difference, compare
from tests.playground.scripts import random_script
from tests.playground.simulation import STAGES

_AT_ONCE = 8  # scripts that run in parallel; each mostly waits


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
    if sys.argv[1:]:
        agreements = [all_agree(*map(int, sys.argv[1:]))]
    else:
        agreements = [all_agree(stage) for stage in STAGES]
    sys.exit(0 if all(agreements) else 1)
