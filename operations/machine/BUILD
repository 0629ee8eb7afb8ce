# Runs a user's program as a replicated state machine.
load("//tools:cc.bzl", "layer", "raft_cc_library")
load("//tools:suites.bzl", "test_program")
load("//tools:tree.bzl", "package_files")

package(default_visibility = ["//:__subpackages__"])

package_files()

layer(
    name = "machine",
    files = ["*"],
    without = ["fake_process_test"],
    deps = [
        "//common/files",
        "//common/net/socket",
        "//common/program:basics",
        "//common/program:service",
        "//common/server:options",
        "//common/store",
        "//common/threads",
    ],
)

raft_cc_library(
    name = "fake_process",
    testonly = True,
    hdrs = ["fake_process_test.h"],
    deps = [":machine"],
)

test_program(
    name = "machine_test",
    deps = [":fake_process"],
    shard_count = 4,
    tags = ["thorough"],
)
