"""Which stages have this folder's suites: see //tests:suites.bzl."""

load("//tools:suites.bzl", "suite", "test_program")

def net_suites():
    """One suite for each detour, in the stage that has the detour's exercises."""
    _detour("stream", stage = 0, deps = ["//common/net/lines"])
    _detour("silence", stage = 1, deps = ["//common/net/socket"])
    _detour("many_clients", stage = 4, deps = ["//common/net/http"])
    _detour("latency", stage = 5, deps = ["//common/net/rpc"])

def _detour(name, stage, deps):
    test_program(
        name = "net_%s_test" % name,
        folder = "//tests/net",
        of = "raft",  # the stage's lowest layer, because these tests use none of its code
        deps = deps + ["//tests/net:headers"],
        suite_copts = ["-fno-access-control"],
        suites = [suite(name + "_test", since = stage, until = stage)],
    )
