#!/usr/bin/env python3
"""Mutants: the core with one of its safety rules removed, see mutants.bzl.

  mutants.py mutate NAME STAGE SOURCE   prints SOURCE without the rule
  mutants.py kill STAGE [NAME ...]      runs what must notice: all, or some
  mutants.py find                       is the code of all still there?

Bazel builds the mutants for mutants_test, which is the second command, each
night. The third one tells at once who renames a variable.
"""

import collections
import os
import pathlib
import re
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[3]))
from learn import bzl_tables  # noqa: E402

TABLE = pathlib.Path("tests/sim/mutants/mutants.bzl")


def mutate(mutant, source):
    """The file's text with the rule removed; ends the program if it isn't there."""
    try:
        return mutant.applied_to(source.read_text(encoding="utf-8"))
    except ValueError as error:
        sys.exit("%s no longer fits tests/sim/mutants/mutants.bzl: %s" % (source, error))


def line_of(mutant):
    """The number of the line in TABLE at which the mutant begins."""
    text = TABLE.read_text(encoding="utf-8")
    return text.count("\n", 0, text.index(f"@ {mutant.name}, stage {mutant.since}-")) + 1


def find_all():
    """Prints each mutant that no longer fits its file. Returns their number."""
    files = collections.defaultdict(list)  # by the mutant's line, and what is wrong
    for stage in bzl_tables.STAGES:
        built = bzl_tables.mutants() if bzl_tables.is_mutated(stage) else []
        for mutant in built + bzl_tables.hunt_cores():
            if not mutant.is_in(stage):
                continue
            source = mutant.path_in(stage)
            try:
                mutant.applied_to(source.read_text(encoding="utf-8"))
            except (ValueError, OSError) as error:
                files[line_of(mutant), str(error)].append(str(source))
    for (line, error), sources in sorted(files.items()):
        print(f"{TABLE}:{line}: {error}\n  in {', '.join(sources)}", file=sys.stderr)
    return len(files)


def sim_kills(program, mutant):
    """What the simulator says of the mutant; nothing if it notices nothing."""
    seeds = str(mutant.seeds)
    done = subprocess.run(
        [program, "--seeds", seeds, "--no-shrink"],
        capture_output=True,
        text=True,
        check=False)
    said = re.match(r"(seed \d+ .*); replay", done.stderr)
    return said.group(1) if done.returncode == 1 and said else None


def failing_tests(program, suite):
    """The tests of this suite that notice the mutant, as suite.test. In others,
    some would never end."""
    done = subprocess.run([program, suite + "::"], capture_output=True, text=True,
                          errors="replace", check=False)
    return {".".join(names) for names in
            re.findall(r"^failed: raft::(\w+)::(\w+)$", done.stdout, re.M)}


def kill(mutants, stage, names):
    noticed = collections.defaultdict(set)
    survivors = 0
    for mutant in mutants:
        if names and mutant.name not in names:
            continue
        for killer in mutant.killed_by:
            suite = killer.partition(".")[0]
            program = "%s/mutant_%s_%s" % (stage, mutant.name, suite)
            if suite == "sim":
                said = sim_kills(program, mutant)
                failing = {"sim"} if said else set()
            else:
                failing = failing_tests(program, suite)
                said = killer in failing and "fails"
            for test in failing:
                noticed[test.partition(".")[0]].add(mutant.name)
            print("%s: %s: %s" %
                  (mutant.name, killer, said or "SURVIVED, without: " +
                   mutant.rule), flush=True)
            survivors += not said
    print("\nWhat each suite notices:")
    for suite, found in sorted(noticed.items()):
        print("%s: %d, %s" % (suite, len(found), " ".join(sorted(found))))
    return survivors


def main(arguments):
    if len(arguments) == 4 and arguments[0] == "mutate":
        _, name, stage, source = arguments
        sys.stdout.write(mutate(bzl_tables.mutant_named(name, stage), pathlib.Path(source)))
    elif len(arguments) >= 2 and arguments[0] == "kill":
        stage = arguments[1]
        survivors = kill(bzl_tables.judged_in(stage), stage, arguments[2:])
        sys.exit(1 if survivors else 0)
    elif arguments == ["find"]:
        os.chdir(bzl_tables.ROOT)
        sys.exit(1 if find_all() else 0)
    else:
        sys.exit(__doc__)


if __name__ == "__main__":
    main(sys.argv[1:])
