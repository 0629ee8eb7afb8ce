# A simulated cluster under a seed, with its invariants. Each stage compiles it: see ../suites.bzl.
load("//tests/sim:sources.bzl", "library_sources")
load("//tools:tree.bzl", "package_files")

package(default_visibility = ["//:__subpackages__"])

package_files()

# ./practice also links node_calls.cc into the tests of the core.
library_sources(without = ["node_calls.cc"])
