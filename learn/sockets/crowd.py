"""Simulates a thousand clients that retry with exponential backoff. Chapter 1 asks about it."""
import argparse
import collections
import heapq
import random

CLIENTS = 1000
SLOT_MS = 10
SERVED_PER_SLOT = 100  # The server turns all further requests of a slot away.
FIRST_PAUSE_MS = 10.0
LONGEST_PAUSE_MS = 1000.0


def ms_until_all_are_served(has_jitter: bool) -> float:
    draw = random.Random(1)
    served_in_slot: collections.Counter[int] = collections.Counter()
    # For each waiting client: the time of its next attempt, and its pause if that one fails.
    attempts = [(0.0, FIRST_PAUSE_MS)] * CLIENTS
    now = 0.0
    while attempts:
        now, pause = heapq.heappop(attempts)
        slot = int(now // SLOT_MS)
        if served_in_slot[slot] < SERVED_PER_SLOT:
            served_in_slot[slot] += 1
            continue
        wait = draw.uniform(pause / 2, pause) if has_jitter else pause
        heapq.heappush(attempts, (now + wait, min(2 * pause, LONGEST_PAUSE_MS)))
    return now


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--random-pauses", action="store_true",
                        help="shorten each pause at random, by up to half")
    seconds = ms_until_all_are_served(parser.parse_args().random_pauses) / 1000
    print(f"the last client is served after {seconds:.1f} s")


if __name__ == "__main__":
    main()
