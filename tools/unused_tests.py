"""Finds the files of tests that belong to no target, and says which line to add where."""
import functools
import pathlib
import re
from collections.abc import Iterator

from suites import suites_of

ROOT = pathlib.Path(__file__).resolve().parents[1]


def without_comments(file: pathlib.Path) -> str:
    """Returns the code of a BUILD, .bzl or shell file; "" if there is no such file."""
    text = file.read_text(encoding="utf-8") if file.is_file() else ""
    return re.sub(r'""".*?"""|(?<!\S)#[^\n]*', "", text, flags=re.DOTALL)


def package_of(file: pathlib.Path) -> pathlib.Path:
    return next(folder for folder in file.parents if (folder / "BUILD").is_file())


@functools.cache
def shared_suites() -> set[pathlib.Path]:
    """Those of all stages, also of the later ones that a stage's git tag lacks."""
    return {ROOT / suite.path for number in range(10)
            for suite in suites_of(ROOT, f"stage{number}_")}


def advice_for_suite(file: pathlib.Path) -> str:
    """Returns "" if a target compiles this C++ file."""
    package = package_of(file)
    where = package.relative_to(ROOT)
    if re.fullmatch(r"stage\d+_\w+", where.as_posix()):
        return ""  # tools/stage.bzl takes each one.
    build = without_comments(package / "BUILD")
    name = file.relative_to(package).as_posix().removesuffix(".cc")
    if file in shared_suites() or f'"{name}"' in build or f'"{name}.cc"' in build:
        return ""
    # A test in Python may call the compiler itself.
    if any(re.search(rf"\b{re.escape(file.name)}", script.read_text(encoding="utf-8"))
           for script in file.parent.glob("*_test.py")):
        return ""
    # Without a list of suites, this macro takes each one in the package's own folder.
    if file.parent == package and "test_program(" in build and "suites =" not in build:
        return ""
    if (package / "suites.bzl").is_file():
        return (f"add this line to a test_program() in {where / 'suites.bzl'}, with the first "
                f'stage that should run it:\n    suite("{name}", since = 6),')
    return f'add this line to {where / "BUILD"}:\n    raft_cc_test(name = "{name}", deps = [...])'


def advice_for_script(file: pathlib.Path, callers: str) -> str:
    """Returns "" if `callers`, the text of all files that may run a script, names this one."""
    if re.search(rf"\b{re.escape(file.stem)}\b", callers):
        return ""
    package = package_of(file)
    source = file.relative_to(package).as_posix()
    line = (f'python_test(name = "{file.stem}", program = "{source}")' if file.suffix == ".py" else
            f'sh_test(name = "{file.stem}", srcs = ["{source}"])')
    return f"add this line to {package.relative_to(ROOT) / 'BUILD'}:\n    {line}"


def complaints() -> Iterator[str]:
    """As a Bazel test, this sees only the sources: no output of a build, and nothing of mine/."""
    files = sorted(ROOT.rglob("*"))
    callers = "".join(without_comments(file) for file in files
                      if file.name == "BUILD" or file.suffix in (".bzl", ".sh"))
    for file in files:
        advice = ""
        if file.name.endswith("_test.cc"):
            advice = advice_for_suite(file)
        elif file.name.endswith(("_test.py", "_test.sh")):
            advice = advice_for_script(file, callers)
        if advice:
            yield f"{file.relative_to(ROOT)} belongs to no target, so its tests never run: {advice}"
