# A learner's node or relay in a real cluster: sources of //stage6_election:own_server.
# A relay is a learner's program that carries the messages between the nodes.
load("//tools:python.bzl", "python_test")
load("//tools:stages.bzl", "needs_stage")
load("//tools:tree.bzl", "code_in", "package_files")

# Declares this folder's files as targets, for the tests that read the source tree.
package_files()

exports_files(glob(["*.cc"]))

# code_in() lists these folders' files, without Markdown. needs_stage(6) leaves the test out of
# `//...` in the git tags of earlier stages.
python_test(
    name = "own_server_test",
    size = "medium",
    data = [
        "//:play",
        "//stage6_election:client",
        "//stage6_election:own_server",
        "//tools:stages.bzl",
    ] + code_in(["learn", "tests/console"]),
    tags = needs_stage(6),
)
