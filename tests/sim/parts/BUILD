# The parts of the simulator that are the same for each stage.
load("//tools:cc.bzl", "layer", "shared_sources")
load("//tools:suites.bzl", "suite", "test_program")
load("//tools:tree.bzl", "package_files")

package(default_visibility = ["//:__subpackages__"])

package_files()

shared_sources()

layer(
    name = "parts",
    testonly = True,
    files = [
        "fault_plan",
        "sim_content",
        "sim_disk",
        "sim_network",
        "sim_options",
    ],
    deps = [
        ":headers",
        "//common/files",
    ],
)

layer(
    name = "history_judge",
    testonly = True,
    files = ["history_judge"],
    deps = [
        ":headers",
        "//tests/chaos:checker",
    ],
)

test_program(
    name = "sim_common_test",
    suites = [
        suite("history_judge_test"),
        suite("sim_disk_test"),
        suite("sim_parts_test"),
    ],
    deps = [
        ":history_judge",
        ":parts",
    ],
)
