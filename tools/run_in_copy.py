#!/usr/bin/env python3
"""Runs a test in a copy of its declared inputs: run_in_copy.py PROGRAM [ARGUMENT ...]

Bazel gives a test links to its inputs. Python follows them into the source tree, where the
test could read any file, and Bazel would not run it again when that file changes. In the
copy, an undeclared file does not exist.
"""
import os
import pathlib
import shutil
import sys
import tempfile

# The test starts in its runfiles, Bazel's tree of links to its inputs. python.bzl puts the links to
# source files into this folder, apart from those to built files.
SOURCES = pathlib.Path("declared_sources")


def link_built_files(copy: pathlib.Path) -> None:
    """Links the built files of the runfiles into the copy.

    A stage's program `server` has the name of a folder of sources. If a test declares both, the
    copy has the folder, and the program stays below $TEST_SRCDIR.
    """
    for folder, subfolders, files in os.walk("."):
        subfolders[:] = [name for name in subfolders if name != SOURCES.name]
        (copy / folder).mkdir(exist_ok=True)
        for name in files:
            if not (copy / folder / name).exists():
                (copy / folder / name).symlink_to(pathlib.Path(folder, name).absolute())


def main() -> None:
    scratch = pathlib.Path(tempfile.mkdtemp(dir=os.environ["TEST_TMPDIR"])).resolve()
    copy = scratch / "raft"
    shutil.copytree(SOURCES, copy, copy_function=shutil.copy)
    link_built_files(copy)
    os.chdir(copy)
    # Keep git from finding the course's repository, to which Bazel links above the copy.
    os.environ["GIT_CEILING_DIRECTORIES"] = str(scratch)
    os.execv("tools/run_python.sh", ["run_python.sh", *sys.argv[1:]])


if __name__ == "__main__":
    main()
