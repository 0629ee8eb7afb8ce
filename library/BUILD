# The last stage's core for programs that have another build: see docs/library.md.
load("//tools:python.bzl", "python_test")
load("//tools:stages.bzl", "needs_stage")
load("//tools:tree.bzl", "code_in", "package_files")

package_files()

filegroup(
    name = "built_in_guard",
    srcs = [
        "bindings.h",
        "built_in_guard.cc",
        "built_in_guard.h",
        "fields.h",
    ],
    visibility = ["//:__subpackages__"],
)

# The library is made of these.
_SOURCES = code_in(["common", "library", "operations", "stage8_membership"]) + ["//:LICENSE"]

[
    python_test(
        name = name,
        size = "large",  # most of it for compilers
        data = _SOURCES + data,
        tags = needs_stage(8),
    )
    for name, data in {
        "earlier_paths_test": ["//tools:earlier_library"],
        "library_test": ["//third_party:installed"],
        "queue_test": ["//:examples/queue/queue.cc"],
        "released_test": [],
    }.items()
]

python_test(
    name = "fields_test",
    size = "large",
    data = _SOURCES,
    tags = ["thorough"] + needs_stage(8),
)

python_test(
    name = "cmake_test",
    size = "large",
    reads_tree = True,
    tags = ["manual"],
)
