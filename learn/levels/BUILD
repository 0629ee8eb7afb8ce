# The tests of the levels, the browser puzzles of `./play levels`: see README.md. No target here
# compiles the C++, because cores.py compiles it to WebAssembly.
load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//tools:python.bzl", "python_test")
load("//tools:stages.bzl", "needs_stage")
load("//tools:tree.bzl", "ALL_PAGES", "code_in", "package_files")

package_files()

python_test(
    name = "table_test",
    data = code_in(["learn"]) + ["//learn:bzl_tables"] + ALL_PAGES,
    program = "tests/table_test.py",
    tags = needs_stage(8),
)

python_test(
    name = "serve_test",
    data = code_in(["learn"]) + ["//learn:bzl_tables"],
    program = "tests/serve_test.py",
    tags = needs_stage(8),
)

# Builds the levels that `args` names, and plays them in Node.js and in a browser.
sh_test(
    name = "levels_test",
    size = "large",
    srcs = ["tests/levels_test.sh"],
    args = [
        "lost-message",
        "election",
        "two-votes",
        "amnesia",
        "empty-leader",
        "repair",
        "figure-8",
        "raft",
    ],
    tags = ["browser", "external", "learn/levels", "local", "manual", "slow"],
)

# The same for all levels, with exhaustive searches that prove that no moves win on the correct
# code. It links the C++ tests that wins generate with the objects of :practice_levels.
sh_test(
    name = "proofs_test",
    size = "enormous",
    srcs = ["tests/levels_test.sh"],
    data = ["//stage6_election:practice_levels"],
    env = {"NIGHTLY": "1"},
    tags = ["external", "local", "manual"],
)
