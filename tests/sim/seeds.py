"""The simulator of each stage, and the judge of its log output, with new seeds each day."""
import pathlib
import subprocess
import sys
import time

SEEDS_OF_PROGRAM = {"sim": 4000, "log_judge": 1000}

day = int(time.time()) // 86_400
for name, seeds in SEEDS_OF_PROGRAM.items():
    for program in sorted(pathlib.Path().glob(f"stage*/{name}")):
        for faults in ("timed", "aimed"):
            print(program, faults, flush=True)
            done = subprocess.run(
                [program, "--faults", faults, "--seed", str(day * seeds), "--seeds", str(seeds)],
                check=False)
            if done.returncode:
                sys.exit(done.returncode)  # Its output has the seed.
