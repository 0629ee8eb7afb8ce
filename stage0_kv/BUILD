# This stage's libraries, its two programs and its own tests. A `layer` is a library of
# all files in a folder, so a new file needs no line here. Other workspaces may use what is
# public, see ../examples.
load("//tools:cc.bzl", "layer", "raft_cc_binary", "raft_cc_library", "raft_cc_test")
load("//tools:stage.bzl", "course_targets")

package(default_visibility = ["//tests:__subpackages__"])

# The state machine: the key/value store and its commands.
layer(
    name = "store",
    files = ["store/*"],
    deps = ["//common"],
)

# The server's threads and I/O, and its API for clients.
layer(
    name = "server_lib",
    files = ["server/*"],
    deps = [
        ":store",
        "//common/api:json",
        "//common/api:lines",
        "//common/net/lines",
        "//common/server",
    ],
)

# main() is in a library, so that ./practice can link it with a learner's functions.
raft_cc_library(
    name = "server_main",
    srcs = ["server/server_main.cc"],
    deps = [":server_lib"],
    alwayslink = True,
)

raft_cc_binary(
    name = "server",
    visibility = ["//visibility:public"],
    deps = [":server_main"],
)

# The client library. Other workspaces include it as "STAGE/client.h".
layer(
    name = "client_lib",
    files = ["client/*"],
    include_prefix = package_name(),
    strip_include_prefix = "client",
    visibility = ["//visibility:public"],
    deps = [
        "//common/api:json",
        "//common/api:lines",
        "//common/net/lines",
    ],
)

raft_cc_library(
    name = "client_main",
    srcs = ["client/client_main.cc"],
    deps = [
        ":client_lib",
        "//common/cli",
    ],
    alwayslink = True,
)

raft_cc_binary(
    name = "client",
    visibility = ["//visibility:public"],
    deps = [":client_main"],
)

# This stage's own suite. Any other *_test.cc here becomes a test without a line in this file.
raft_cc_test(
    name = "single_server_test",
    deps = [
        ":client_lib",
        ":server_lib",
    ],
)

# The shared suites, which TESTS.md lists, and the course's tools: see docs/stages.md.
course_targets()
