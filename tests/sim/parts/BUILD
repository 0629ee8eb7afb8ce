# The parts of the simulator that are the same for each stage.
load("//tools:cc.bzl", "layer", "shared_sources")
load("//tools:suites.bzl", "test_program")
load("//tools:tree.bzl", "package_files")

package(default_visibility = ["//:__subpackages__"])

package_files()

shared_sources()

layer(
    name = "parts",
    testonly = True,
    files = ["*"],
    without = ["history_judge"],
    deps = ["//common/files"],
)

# Apart, because each test of a stage depends on :parts, and only runs need the checker.
layer(
    name = "history_judge",
    testonly = True,
    files = ["history_judge"],
    deps = [
        ":parts",
        "//tests/chaos:checker",
    ],
)

test_program(
    name = "sim_common_test",
    deps = [
        ":history_judge",
        ":parts",
    ],
    tags = ["thorough"],
)
