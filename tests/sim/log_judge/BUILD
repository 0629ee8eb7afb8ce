# The judge of the servers' log output. Each stage compiles it: see ../suites.bzl.
load("//tests/sim:sources.bzl", "library_sources")
load("//tools:tree.bzl", "package_files")

package(default_visibility = ["//:__subpackages__"])

package_files()

library_sources()
