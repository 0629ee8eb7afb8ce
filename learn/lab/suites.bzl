"""Which stages have the laboratory: see //tests:suites.bzl."""

load("//tests/sim/mutants:mutants.bzl", "MUTANTS")
load("//tools:cc.bzl", "combined_library", "each_stage", "raft_cc_binary", "raft_cc_library")

# Copies of the laboratory, each with a core that lacks a rule.
_FLAWED_LABS = [
    ":mutant_%s_lab" % mutant["name"]
    for mutant in MUTANTS
    if "lab" in mutant["programs"]
]

def lab_suites():
    """What goes wrong when members change, and what cures it (§6)."""
    _each_stage(
        name = "lab_lib",
        srcs = [
            "experiments.cc",
            "lab_cluster.cc",
            "lab_story.cc",
            "schedules.cc",
        ],
        rule = combined_library,
        testonly = True,
        deps = [":paper_helpers"],
    )
    _each_stage(
        name = "lab_main",
        rule = raft_cc_library,
        testonly = True,
        alwayslink = True,
        deps = [":lab_lib", "//common/program:basics"],
    )
    _each_stage(
        name = "lab",
        srcs = [],
        rule = raft_cc_binary,
        testonly = True,
        data = _FLAWED_LABS,
        deps = [":lab_main"],
    )
    _each_stage(
        name = "lab_test",
        data = [":lab"],
        tags = ["nightly"],  # as the mutants that it runs
    )

def _each_stage(**kwargs):
    each_stage(folder = "//learn/lab", of = "raft", since = 8, **kwargs)
