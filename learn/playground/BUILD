# The playground: a simulated cluster that a learner controls with typed commands. See README.md.
# Its C++ engine is built once for each stage: see suites.bzl.
load("//tools:cc.bzl", "layer", "shared_sources")
load("//tools:python.bzl", "python_test")
load("//tools:stages.bzl", "STAGES", "needs_stage", "stages_with")
load("//tools:suites.bzl", "suite", "test_program")
load("//tools:tree.bzl", "ALL_CODE", "ALL_PAGES", "code_in", "course_glob", "package_files", "pages_in")

package(default_visibility = ["//:__subpackages__"])

# The files named here are data, and count as code.
package_files(no_pages = ["missions/*.md", "watch/*.md"])

shared_sources()

# The engine's sources that don't depend on the stage, and so are compiled only once.
layer(
    name = "parts",
    testonly = True,
    files = [
        "client_guarantees",
        "crashes",
        "details",
        "elected_leader_missions",
        "fixed_leader_missions",
        "guarantees",
        "guess",
        "language",
        "links",
        "log_guarantees",
        "mission",
        "progress_guarantees",
        "rehearsal_process",
        "report",
        "shows",
        "traffic",
        "words",
    ],
    deps = [
        ":headers",
        "//common",
        "//learn:driver",
    ],
)

test_program(
    name = "playground_common_test",
    suites = [suite("language_test")],
    deps = [
        ":parts",
        "//tests/sim/parts:headers",
    ],
    tags = ["thorough"],
)

filegroup(
    name = "sources",
    srcs = course_glob(
        ["*.py", "missions/*.md", "watch/*.md"],
        exclude = ["*_test.py"],
    ) + ["//learn/practice:sources"],
)

python_test(
    name = "table_test",
    data = [":sources"],
)

python_test(
    name = "main_test",
    size = "medium",
    args = ["stage6_election/practice_playground.json"],
    data = [
        ":sources",
        "//stage6_election:practice_playground",
    ] + code_in(["common", "stage6_election", "tests"]) + pages_in(["docs"]),
    tags = ["local", "thorough"] + needs_stage(6),
)

_STAGES = stages_with("peers")

python_test(
    name = "missions_test",
    size = "medium",
    data = [":sources"] + ["//%s:playground" % stage for stage in _STAGES],
    tags = ["thorough"] + needs_stage(8),
)

python_test(
    name = "scripts_test",
    size = "large",
    args = ["stage2_naive_repl/practice_playground.json"],
    data = [":sources"] + ["//%s:practice_playground" % stage for stage in _STAGES] +
           code_in(["common", "operations", "tests"] + STAGES),
    tags = ["local", "thorough"] + needs_stage(8),
)

python_test(
    name = "keys_test",
    size = "medium",
    args = ["stage2_naive_repl/practice_playground.json"],
    data = ALL_CODE + ALL_PAGES + [
        "//stage2_naive_repl:practice_2.1",
        "//stage2_naive_repl:practice_playground",
    ],
    tags = ["local", "thorough"] + needs_stage(8),  # The sandbox may have no terminals.
)
