"""For other workspaces, the last stage's core has the guard's sources built in.

raft/library.h of that stage says why. In the course's own workspace, the two are apart.
"""

load("//tools:cc.bzl", "for_operators", "raft_cc_library")

def _is_library():
    return native.repository_name() != "@"

def built_in_guard():
    """Declares a target with the guard's sources, and returns it as the core's dependency.

    Returns no dependency in the course's own workspace. Call it once.
    """
    if not _is_library():
        return []
    raft_cc_library(
        name = "built_in_guard",
        defines = ["RAFT_AS_LIBRARY"],
        textual_hdrs = native.glob(["guard/*.h"]) + for_operators("guard", "cc") +
                       for_operators("guard", "h") + ["//library:built_in_guard"],
        # "released" has the header paths that releases have offered to other workspaces.
        deps = ["//common:released", "//common/guard:fields"],
    )
    return [":built_in_guard"]

def guard_sources():
    """Returns those sources of the guard that the core does not have built in."""
    return for_operators("guarded_node" if _is_library() else "guard", "cc")
