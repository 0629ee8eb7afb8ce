"""The stages, and what each one has.

This file is also Python: the course's tools read it through learn/bzl_tables.py.

To add a stage:

1. Copy the last stage's folder, and add the copy's name to STAGES. The copy inherits all tests
   of the last stage, and ./play, ./check and //tests:compare find it.
2. Write the code, the stage's own suite in place of the copied one, and shared suites whose
   `since` is its number. If other tests or the console must know of the new feature, add it to
   FIRST_WITH. New options and subcommands name their first stage, as in common/cli/commands.cc.
3. Rewrite its lesson.parts and its chapter, and delete its copy of EXTRAS.md. The first two of
   these commands say what is missing, and the others write TESTS.md and the flags for editors:

     python3 tools/stages.py check
     python3 tests/chapters.py --text STAGE
     python3 tools/tests_page.py --write
     python3 tools/clangd.py --write

4. In README.md, add a row to the table of stages, and a column to "What each stage survives".
   The Debian package and the operator's pages stay at stage 8 until you change them.
"""

# In a line each: `stages.py tags` deletes those of later stages.
STAGES = [
    "stage0_kv",
    "stage1_client",
    "stage2_naive_repl",
    "stage3_log_repl",
    "stage4_cluster_client",
    "stage5_rpc",
    "stage6_election",
    "stage7_compaction",
    "stage8_membership",
]

# What stages have, and the number of the first one that has it.
FIRST_WITH = {
    "prompt": 1,
    "retries": 1,  # and a time limit
    "peers": 2,
    "log": 3,
    "http": 4,
    "sessions": 4,  # so a client may ask any server, again and again
    "rpcs": 5,
    "elections": 6,
    "snapshots": 7,
    "guard": 8,  # against operators' mistakes; also backups, restores and salvage
    "ttl": 8,  # keys with a ttl, and clients that wait for a change: locks
    "members": 8,  # that change, and what protects a cluster meanwhile
    "pre_vote": 8,  # before an election; who hears its leader refuses (diss. §9.6)
    "check_quorum": 8,  # a leader without a majority steps down (diss. §6.2)
    "tls": 8,
}

# What an experiment has added to a single stage, such as {6: ["check_quorum"]}. That stage's
# tests, simulator and log output then expect it: see docs/change_raft.md.
ADDED_TO = {}

def what_has(stage):
    """What there is, and whether the stage has it: {"log": True, "tls": False}."""
    number = int(stage[len("stage")])
    added = ADDED_TO.get(number, [])
    if any([what not in FIRST_WITH for what in added]):
        fail("tools/stages.bzl: ADDED_TO takes lists of names from FIRST_WITH, not %s" % str(added))
    return {what: first <= number or what in added for what, first in FIRST_WITH.items()}

def defines_of(stage):
    """The macros of a stage's own C++: RAFT_HAS_LOG is true or false."""
    return ["RAFT_STAGE=\"%s\"" % stage] + [
        "RAFT_HAS_%s=%s" % (what.upper(), str(is_so).lower())
        for what, is_so in what_has(stage).items()
    ]

def stages_with(what):
    """Those that have "elections", say."""
    return [stage for stage in STAGES if what_has(stage)[what]]

# Those that have a simulator.
LOG_STAGES = stages_with("log")

def needs_stage(number):
    """The tags of a target that `//...` has from this stage on.

    For tests of several stages: in the git tag of an earlier one, they are left
    alone.
    """
    return [] if len(STAGES) > number else ["manual"]
