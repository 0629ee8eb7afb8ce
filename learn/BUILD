load("@rules_cc//cc:defs.bzl", "cc_library")
load("//tools:cc.bzl", "string_of")
load("//tools:python.bzl", "python_test")
load("//tools:tree.bzl", "course_glob", "package_files")

package_files()

exports_files(["shell.sh"])

# The modules that the Python packages below this folder share.
filegroup(
    name = "sources",
    srcs = course_glob(
        ["*.py"],
        exclude = ["*_test.py"],
    ) + [":bzl_tables"],
    visibility = ["//:__subpackages__"],
)

python_test(
    name = "markdown_test",
    data = [":sources"],
)

# bzl_tables.py, with the files that it reads.
filegroup(
    name = "bzl_tables",
    srcs = [
        ":bzl_tables_without_mutants",
        "//tests/sim/mutants:mutants.bzl",
    ],
    visibility = ["//:__subpackages__"],
)

# For the build of a program, which should not depend on the simulator's package.
filegroup(
    name = "bzl_tables_without_mutants",
    srcs = [
        "__init__.py",
        "bzl_tables.py",
        "//tools:stages.bzl",
        "//tools:tree.bzl",
    ],
    visibility = ["//:__subpackages__"],
)

# processes.py as a C++ string, for //learn/own_node/bridge, which runs it with python3 -c.
string_of(
    name = "processes",
    src = "processes.py",
    visibility = ["//stage6_election:__pkg__"],
)

# A header that runs simulated servers, for //learn/playground, whose sources each stage compiles.
cc_library(
    name = "driver",
    testonly = True,
    hdrs = ["web/driver.h"],
    visibility = ["//learn/playground:__pkg__"],
)
