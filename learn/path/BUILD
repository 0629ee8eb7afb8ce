# The path through the course, see table.py.
load("//tools:python.bzl", "python_test")
load("//tools:stages.bzl", "needs_stage")

# The table fits the exercises, levels, hunts and pages, and ./practice follows it.
python_test(
    name = "path_test",
    size = "medium",
    data = glob(["*.py"]) + ["//learn/hunts:sources"],
    reads_tree = True,
    tags = ["thorough"] + needs_stage(8),
)
