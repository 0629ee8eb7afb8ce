# A node's decisions as plain values, and the sentences that a server logs for them.
load("//tools:cc.bzl", "layer")
load("//tools:suites.bzl", "test_program")
load("//tools:tree.bzl", "package_files")

package(default_visibility = ["//:__subpackages__"])

package_files()

layer(
    name = "decisions",
    files = ["*"],
    deps = ["//common/trace"],
)

test_program(
    name = "common_decisions_test",
    deps = [":decisions"],
)
