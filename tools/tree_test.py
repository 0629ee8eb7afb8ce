"""Checks that tree.bzl declares each source file, so that the tests that scan the tree see it.

To declare a file is to list it as an input in Bazel: a test sees only such files.
This test runs every time, because Bazel can't notice a file that nobody has declared.
"""
import pathlib
import subprocess
import sys
import tempfile

# The tools leave no __pycache__ in the tree.
sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from learn.bzl_tables import is_clutter  # noqa: E402

TREE = pathlib.Path(__file__).resolve().parents[1]
DECLARED = pathlib.Path.cwd()  # Bazel has put a link to each declared file here.

ADVICE = """\
No test reads these files, because they are not declared.
- A new package calls package_files() in its BUILD, and is listed in tools/tree.bzl.
- A new file of examples/ is listed in the root's BUILD.
- A name consists of ASCII letters, digits and . _ + -
- Files that are no part of the course belong in mine/."""


def files_in_tree() -> list[pathlib.Path]:
    """Lists all files except those that .gitignore names.

    It asks git through an empty repository, so that the tree itself need not be a repository.
    """
    with tempfile.TemporaryDirectory() as empty:
        subprocess.run(["git", "init", "--quiet", empty], check=True)
        listed = subprocess.check_output(
            ["git", f"--git-dir={empty}/.git", "ls-files", "-z", "--others", "--exclude-standard"],
            cwd=TREE, text=True, errors="replace")
    return [pathlib.Path(name) for name in listed.split("\0") if name and (TREE / name).is_file()]


def must_be_declared(file: pathlib.Path) -> bool:
    """BUILD files and C++ must be declared anywhere; Markdown and Python only in the top-level
    folders that have some declared file."""
    if is_clutter(file.as_posix()):
        return False
    is_in_course = (DECLARED / file.parts[0]).is_dir()
    return (file.name in ("BUILD", "BUILD.bazel") or file.suffix in (".h", ".cc")
            or is_in_course and file.suffix in (".md", ".py"))


def main() -> None:
    files = [file for file in files_in_tree() if must_be_declared(file)]
    assert pathlib.Path("tools/tree_test.py") in files, f"git does not list the files of {TREE}"
    if undeclared := [str(file) for file in files if not (DECLARED / file).exists()]:
        sys.exit("\n".join([*undeclared, ADVICE]))


if __name__ == "__main__":
    main()
