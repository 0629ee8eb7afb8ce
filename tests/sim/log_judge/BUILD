# The judge of the servers' log output. Each stage compiles it: see ../suites.bzl.
load("//tools:cc.bzl", "shared_sources")
load("//tools:tree.bzl", "package_files")

package(default_visibility = ["//:__subpackages__"])

package_files()

shared_sources()
