"""What the hunts link, in the stage whose core they use: see //tests:suites.bzl."""

load("//learn/hunts:hunts.bzl", "HUNTS", "LEVEL_BUGS")
load("//learn/practice:kit.bzl", "practice_variants")
load("//tools:cc.bzl", "combined_library", "each_stage", "raft_cc_test", "stage_number")

_STAGE = 6

def hunt_suites():
    """To be called when the stage's mutants are declared."""
    if stage_number() != _STAGE:
        return
    _library("hunt_nodes", ["cluster.cc", "follower.cc", "nodes.cc", "observer.cc"], [":paper_helpers"])
    _library("hunt_runner", ["runner.cc"], [":hunt_nodes", "//tests/support:test_main"])
    _library("hunt_simulator", ["random_run.cc", "random_steps.cc", "simulator.cc"], [":hunt_nodes"])
    _library("hunt_steps", ["steps.cc"], [":hunt_nodes"])
    _library("hunt_history", ["history.cc"], [":hunt_nodes", "//tests/chaos:chaos_lib"])

    # The solutions pass on the course's core. All else is proved each night.
    _library("hunt_solutions", ["tasks/%s.cc" % hunt["name"] for hunt in HUNTS], [":hunt_steps"], copts = ["-O0"])
    raft_cc_test(
        name = "hunt_solutions_test",
        srcs = [],
        args = ["raft::hunt::"],
        tags = ["learn/hunts"],
        deps = [":hunt_solutions"],
    )

    for hunt in HUNTS:
        deps = ([":" + hunt["library"]] if "library" in hunt else []) + [":hunt_runner"]
        variants = {"course": deps}
        for core in hunt["right"] + hunt["bugs"].keys():
            variants[core] = [":mutant_" + core] + deps
        practice_variants("hunt_" + hunt["name"], variants)

    # For the tests that the levels print: see //learn/levels:proofs_test.
    variants = {core: [":mutant_" + core, ":hunt_runner"] for core in LEVEL_BUGS}
    practice_variants("levels", dict(variants, course = [":hunt_runner"]))

def _library(name, srcs, deps, **kwargs):
    each_stage(
        name = name,
        folder = "//learn/hunts",
        srcs = srcs,
        rule = combined_library,
        testonly = True,
        alwayslink = True,
        tags = ["manual"],
        deps = deps + ["//learn/hunts:headers"],
        of = "raft",
        **kwargs
    )
