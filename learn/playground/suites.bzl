"""Declares the playground's engine and its tests in each stage's package, from stage 2 on.

//tests:suites.bzl calls playground_suites() for each stage. README.md describes the engine."""

load("//tools:cc.bzl", "combined_library", "each_stage", "has", "raft_cc_binary", "raft_cc_library")
load("//tools:suites.bzl", "suite", "test_program")

_FOR_ALL_STAGES = ["actions.cc", "conversation.cc", "judge.cc", "playground.cc", "writes.cc"]

def playground_suites():
    """Declares the playground's targets. Stage 2 has its own cluster, because it has no log."""
    _each_stage(
        name = "playground_lib",
        srcs = _FOR_ALL_STAGES + ["naive_cluster.cc"],
        until = 2,
        rule = combined_library,
        deps = ["//learn/playground:parts"],
    )
    _each_stage(
        name = "playground_lib",
        since = 3,
        srcs = _FOR_ALL_STAGES + [
            "clients.cc",
            "cluster.cc",
            "election.cc",
            "log_story.cc",
            "notes.cc",
            "role_story.cc",
            "session_story.cc",
            "view.cc",
            "votes.cc",
        ],
        rule = combined_library,
        deps = [":sim_server", "//learn/playground:parts"],
    )
    _each_stage(
        name = "playground_main",
        rule = raft_cc_library,
        alwayslink = True,
        deps = [":playground_lib"],
    )
    _each_stage(
        name = "playground",
        srcs = [],
        rule = raft_cc_binary,
        visibility = ["//book:__pkg__", "//learn:__subpackages__", "//tests:__subpackages__"],
        deps = [":playground_main"],
    )
    test_program(
        name = "playground_suites_test",
        again_in = [3, 4, 5, 7],  # In these stages it finds little new, so it runs nightly.
        folder = "//learn/playground",
        of = _top_folder(),
        suites = [
            suite("naive_cluster_test", since = 2, until = 2),
            suite("playground_test", since = 3),
        ],
        tags = ["thorough"],
        deps = [":playground_lib"],
    )

def _each_stage(since = 2, **kwargs):
    """Declares a target in each stage from `since` on. `of` limits what it may depend on."""
    each_stage(
        folder = "//learn/playground",
        of = _top_folder(),
        since = since,
        testonly = True,
        **kwargs
    )

def _top_folder():
    """Returns the highest of the stage's layers (its folders) that the engine depends on."""
    return "replica" if has("log") else "store"
