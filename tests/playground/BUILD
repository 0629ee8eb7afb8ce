# Compares the playground's simulated cluster with real servers: see README.md.
load("//tools:python.bzl", "python_test")
load("//tools:stages.bzl", "needs_stage")
load("//tools:tree.bzl", "package_files")

package_files()

_DATA = glob(["*.py"]) + [
    "//learn/playground:sources",
    "//learn/timeline:sources",
    "//tests/support:servers",
] + [
    "//%s:%s" % (stage, program)
    for stage in ["stage3_log_repl", "stage6_election", "stage8_membership"]
    for program in ["node_server", "playground"]
]

python_test(
    name = "agreement_test",
    size = "medium",
    data = _DATA,
    tags = ["thorough"] + needs_stage(8),
)

python_test(
    name = "random_test",
    size = "enormous",
    data = _DATA,
    tags = ["manual"],
)
