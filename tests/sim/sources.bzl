"""Declares what a folder of the simulator offers to the stages, which compile it: see suites.bzl."""

load("//tools:cc.bzl", "shared_sources")
load("//tools:tree.bzl", "course_glob")

def library_sources(without = []):
    """Declares the folder's :headers, and the :sources of its library.

    Args:
      without: sources that are a library of their own. Tests and main() are in no library.
    """
    shared_sources()
    native.filegroup(
        name = "sources",
        srcs = course_glob(["*.cc"], exclude = ["*_main.cc", "*_test.cc"] + without),
    )
