# The echo servers of the detours (docs/detour_*.md), which those pages compile with g++ alone. The
# Python programs beside them are experiments that answer questions in the course.
load("//tools:cc.bzl", "raft_cc_binary")
load("//tools:tree.bzl", "course_glob", "package_files")

package_files()

[
    raft_cc_binary(name = source[:-len(".cc")], srcs = [source])
    for source in course_glob(["*.cc"])
]
