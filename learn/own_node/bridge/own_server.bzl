"""The server for nodes in other languages: see //learn/own_node."""

load("//tools:cc.bzl", "is_here", "raft_cc_binary")

def own_server():
    """Declares :own_server, if this package is the stage about elections."""
    if not is_here(since = 6, until = 6):
        return

    # own_raft_node.cc redefines RaftNode's functions; with `muldefs`, the linker ignores
    # the stage's.
    raft_cc_binary(
        name = "own_server",
        srcs = [
            "//learn/own_node/bridge:own_raft_node.cc",
            "//learn/own_node/bridge:own_server_main.cc",
            "//learn/own_node:response",
            "//learn:processes",
        ],
        copts = ["-fno-access-control"],
        data = [":server"],
        linkopts = ["-Wl,-z,muldefs"],
        visibility = ["//visibility:public"],
        deps = [
            ":server_lib",
            "//learn/console:launch_here",
            "//learn/console:set_up_any_stage",
            "//tests/support:message_types",
        ],
    )
