# A learner's node or relay in a real cluster: sources of //stage6_election:own_server.
load("//tools:python.bzl", "python_test")
load("//tools:stages.bzl", "needs_stage")

exports_files(glob(["*.cc"]))

python_test(
    name = "own_server_test",
    size = "medium",
    data = [
        "//stage6_election:client",
        "//stage6_election:own_server",
    ],
    reads_tree = True,
    tags = needs_stage(6),
)
