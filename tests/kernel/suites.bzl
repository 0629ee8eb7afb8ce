"""Which stages have this folder's suites: see //tests:suites.bzl."""

load("//tools:suites.bzl", "suite", "test_program")

def kernel_suites():
    """One suite for each socket exercise, in the stage that has the exercise."""
    _trials(0, ["send", "line"], "//common/net/lines")
    _trials(1, ["wait", "connect", "bind"], "//common/net/socket")
    _trials(4, ["accept", "output"], "//common/net/http")
    _trials(5, ["request", "call"], "//common/net/rpc")

def _trials(stage, names, tested):
    test_program(
        name = "kernel_trials_test",
        folder = "//tests/kernel",
        of = "raft",  # the stage's lowest layer, because these tests use none of its code
        deps = ["//tests/kernel", tested],
        suite_copts = ["-fno-access-control"],
        suites = [suite(name + "_trial_test", since = stage, until = stage) for name in names],
        tags = ["thorough"],
    )
