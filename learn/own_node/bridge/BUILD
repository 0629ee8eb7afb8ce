# A learner's node or relay in a real cluster: sources of //stage6_election:own_server.
load("//tools:python.bzl", "python_test")
load("//tools:stages.bzl", "needs_stage")
load("//tools:tree.bzl", "code_in", "package_files")

package_files()

exports_files(glob(["*.cc"]))

python_test(
    name = "own_server_test",
    size = "medium",
    data = [
        "//:play",
        "//learn:bzl_tables",
        "//stage6_election:client",
        "//stage6_election:own_server",
        "//tests/support:servers",
    ] + code_in(["learn"]),
    tags = ["thorough"] + needs_stage(6),
)
