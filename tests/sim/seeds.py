"""The simulator of each stage under seeds that are other ones each day."""
import pathlib
import subprocess
import sys
import time

SEEDS = 4000

day = int(time.time()) // 86_400
for sim in sorted(pathlib.Path().glob("stage*/sim")):
    for faults in ("timed", "aimed"):
        print(sim, faults, flush=True)
        done = subprocess.run(
            [sim, "--faults", faults, "--seed", str(day * SEEDS), "--seeds", str(SEEDS)],
            check=False)
        if done.returncode:
            sys.exit(done.returncode)  # Its receipt has the seed.
