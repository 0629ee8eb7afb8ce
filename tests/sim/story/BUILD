# The program sim, which tells the story of a failing run. Each stage compiles it: see ../suites.bzl.
load("//tests/sim:sources.bzl", "library_sources")
load("//tools:tree.bzl", "package_files")

package(default_visibility = ["//:__subpackages__"])

package_files()

library_sources()

exports_files([
    "counterexample_test.py",
    "receipt_test.py",
])
