# The detours' first servers, which their pages compile with g++ alone. The Python programs
# beside them decide some of the course's questions.
load("//tools:cc.bzl", "raft_cc_binary")
load("//tools:tree.bzl", "package_files")

package_files()

[
    raft_cc_binary(name = source[:-len(".cc")], srcs = [source])
    for source in glob(["*.cc"])
]
