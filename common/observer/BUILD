# Watches a stage's node, and records its decisions: see decision_recorder.h. These files
# include the stage's headers, so each stage compiles them for itself.
load("//tools:cc.bzl", "raft_cc_library")
load("//tools:tree.bzl", "package_files")

package(default_visibility = ["//:__subpackages__"])

package_files()

exports_files(glob([
    "*.cc",
    "*.h",
]))

# All that a replica needs.
raft_cc_library(
    name = "observed_node",
    hdrs = ["observed_node.h"],
)
