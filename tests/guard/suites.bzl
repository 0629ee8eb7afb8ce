"""Which stages have this folder's suites: see //tests:suites.bzl."""

load("//tools:cc.bzl", "each_stage", "raft_cc_library")
load("//tools:suites.bzl", "suite", "test_program")

def guard_suites():
    """The guard and the core together, as a cluster driven by hand."""
    each_stage(
        name = "guarded_cluster",
        folder = "//tests/guard",
        since = 8,
        rule = raft_cc_library,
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
        deps = [":guarded_cluster"],
        of = "guard",
        files = ["guard/*"],
        tags = ["thorough"],
    )
