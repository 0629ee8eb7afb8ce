"""Which stages have this folder's suites: see //tests:suites.bzl."""

load("//tools:cc.bzl", "combined_library", "each_stage")
load("//tools:suites.bzl", "suite", "test_program")

def guard_suites():
    """The guard and the core together, as a cluster driven by hand."""

    # The helpers of the core's suites, with a guard before each node.
    each_stage(
        name = "paper_guarded_helpers",
        folder = "//tests/paper",
        srcs = ["hand_driven.cc", "compactions.cc", "changing_cluster.cc"],
        since = 8,
        rule = combined_library,
        copts = ["-include", "tests/guard/guarded.h"],
        testonly = True,
        deps = ["//tests/guard:headers"],
        of = "guard",
    )

    # These suites also exercise the core. ./practice runs the programs named
    # paper_* on a learner's core: see its kit.bzl.
    test_program(
        name = "paper_guard_test",
        suites = [
            suite("origin_test", since = 8),
            suite("lost_data_test", since = 8),
            suite("founders_test", since = 8),
            suite("namesake_test", since = 8),
        ],
        folder = "//tests/guard",
        deps = [":paper_guarded_helpers"],
        of = "guard",
        files = ["guard/*"],
    )
