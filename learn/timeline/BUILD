# Traces as a space-time diagram in the browser. Learners run it as //tools:timeline.
load("//tools:python.bzl", "python_test")
load("//tools:tree.bzl", "course_glob", "package_files")

package(default_visibility = ["//:__subpackages__"])

package_files()

filegroup(
    name = "sources",
    srcs = ["//learn:sources"] + course_glob(
        ["*.py"],
        exclude = ["*_test.py"],
    ),
)

python_test(
    name = "timeline_test",
    data = [":sources"],
)
