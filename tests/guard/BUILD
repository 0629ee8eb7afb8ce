# The guard, in clusters that are driven by hand: see suites.bzl.
load("//tools:cc.bzl", "shared_sources")

package(default_visibility = ["//:__subpackages__"])

shared_sources()
