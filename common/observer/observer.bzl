"""The library that records a stage's decisions, for its log output."""

load("//tools:cc.bzl", "combined_library", "has")

def decision_recorder(name, deps):
    """Compiles this folder for the calling stage, with only the watchers that it needs."""
    files = ["decision_recorder", "log_watcher", "rejection_watcher"]
    headers = ["observed_node"]
    if has("elections"):
        headers += ["leader_silence"]
        files += ["role_watcher", "vote_watcher"]
    if has("snapshots"):
        files += ["transfer_watcher"]
    combined_library(
        name = name,
        srcs = ["//common/observer:%s.cc" % file for file in files],
        hdrs = ["//common/observer:%s.h" % file for file in files + headers],
        deps = deps + ["//common/decisions"],
    )
