"""The stages, and what each one has. A new stage is added here.

This file is also Python: the course's tools read it through learn/bzl_tables.py.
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
