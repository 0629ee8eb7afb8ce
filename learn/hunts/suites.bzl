"""Declares the targets of the hunts (./practice hunt) in the package of the stage that they test.

hunts.bzl lists the hunts and their cores. //tests:suites.bzl calls hunt_suites() for each stage."""

load("//learn/hunts:hunts.bzl", "HUNTS", "LEVEL_BUGS", "STAGE", "STAGE_CORES")
load("//learn/practice:kit.bzl", "practice_variants")
load("//tools:cc.bzl", "combined_library", "each_stage", "raft_cc_test", "stage_number")

_RUNNER = "//learn/hunts:runner"

def hunt_suites():
    """Declares this stage's targets for hunts. Call it after the stage's mutants are declared."""
    stage = stage_number()
    if stage == 0:
        _light_library("store", [":store", "//tests/parts:headers"])
        _hunts(":hunt_store", tags = ["nightly"])
    if stage in (2, 3):
        _light_library("kv_cluster", [":raft"])
    if stage == 3:
        _hunts(":hunt_kv_cluster", tags = ["nightly"])
    if stage == 4:
        _light_library("session_cluster", [":replica"])
        _hunts(":hunt_session_cluster", tags = ["nightly"])
    if stage in (7, 8):
        _library(
            "hunt_text_cluster",
            ["text_cluster.cc"],
            [":paper_helpers", "//learn/hunts:calls"],
        )
        _hunts(":hunt_text_cluster", tags = ["nightly"])
    if stage == 6:
        _library(
            "hunt_nodes",
            ["cluster.cc", "follower.cc", "nodes.cc", "observer.cc"],
            [":paper_helpers"],
        )
        _library(
            "hunt_simulator",
            ["random_run.cc", "random_steps.cc", "simulator.cc"],
            [":hunt_nodes"],
        )
        _library("hunt_steps", ["steps.cc"], [":hunt_nodes"])
        _library("hunt_history", ["history.cc"], [":hunt_nodes", "//tests/chaos:chaos_lib"])
        _hunts(":hunt_nodes", solutions_need = [":hunt_steps"])

        # A level (./play levels) can print a win as a test. //learn/levels:proofs_test links such
        # tests with these cores.
        _variants("levels", LEVEL_BUGS, [":hunt_nodes"])

def _hunts(library, solutions_need = [], tags = []):
    """Declares the hunts of this stage, which all link `library`. `solutions_need` lists further
    libraries for the course's solutions."""
    here = "stage%d_" % stage_number()
    hunts = [hunt for hunt in HUNTS if hunt.get("stage", STAGE).startswith(here)]
    for hunt in hunts:
        own = [":" + hunt["library"]] if "library" in hunt else []
        _variants("hunt_" + hunt["name"], hunt["right"] + hunt["bugs"].keys(), own + [library])

    # This test checks only that the solutions pass on the course's core.
    # //learn/hunts:verdicts_test checks each night that they find the bugs.
    tasks = ["tasks/%s.cc" % hunt["name"] for hunt in hunts]
    _library("hunt_solutions", tasks, solutions_need + [library])
    raft_cc_test(
        name = "hunt_solutions_test",
        srcs = [],
        args = ["raft::hunt::"],
        tags = ["learn/hunts", "thorough"] + tags,
        deps = [":hunt_solutions"],
    )

def _variants(name, cores, libraries):
    """Declares a kit with the course's core, and one with each of `cores`."""
    variants = {"course": libraries + [_RUNNER]}
    for core in cores:
        # Such a core is an earlier stage's unchanged code, and is named after its package.
        if core in STAGE_CORES:
            variants[core] = ["//" + core + library for library in libraries] + [_RUNNER]
        else:
            variants[core] = [":mutant_" + core] + libraries + [_RUNNER]
    practice_variants(name, variants)

def _light_library(name, deps):
    """Declares the library of hunt A, B or C. It does not depend on the helpers of the course's
    tests, so it builds faster."""
    combined_library(
        name = "hunt_" + name,
        testonly = True,
        srcs = ["//learn/hunts:%s.cc" % name],
        alwayslink = True,
        tags = ["manual"],
        visibility = ["//:__subpackages__"],
        deps = deps + ["//learn/hunts:calls"],
    )

def _library(name, srcs, deps):
    """Compiles sources of //learn/hunts against this stage's headers, as one translation unit."""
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
    )
