#!/usr/bin/env python3
"""Generates each stage's TESTS.md, and its chapter's links to the tests.

  tests_page.py [STAGE ...]          prints problems; status 1 if there are any
  tests_page.py --write [STAGE ...]  writes TESTS.md, and the chapter's links

TESTS.md lists the suites (files of tests) that the suites.bzl files declare. Each
row has the suite's opening comment, and the chapter's parts that name the suite in
lesson.parts. Later stages don't affect the page, so it is also right in the stage's git tag.

A paragraph that begins with **The test.** or **The tests.**, in README.md or
EXTRAS.md, links to the source of each suite that it names, and of each suite that
the block of commands below it runs. README.md links to TESTS.md once.
"""
import argparse
import itertools
import pathlib
import re
import sys
from collections.abc import Iterator

# The tools leave no __pycache__ in the tree.
sys.dont_write_bytecode = True
import stages  # noqa: E402
import stages_parts  # noqa: E402
from learn import markdown  # noqa: E402
from suites import Suite, suites_of  # noqa: E402

PAGE = "TESTS.md"
WRITE = "python3 tools/tests_page.py --write"

INTRODUCTION = """\
# The tests of stage {number}

<!-- Generated: do not edit. To update it, run {write} -->

A *suite* is one file of CppUnit tests. Begin with [this stage](README.md)'s own, [`{own}`]({own}.cc),
which is written to be read and copied. The stage also runs the {count} suites below. The stages
[share their sources](../tests/README.md), and Bazel compiles them against this stage's code.
Each name below links to its source. "Part" is the part of the chapter that names the suite, or
one of its tests, in [lesson.parts](lesson.parts).

```sh
bazel test //{stage}:{own}  # one suite
./check {stage}  # all of them
```

To run only the tests whose names contain TEXT, add `--test_filter=TEXT`.
"""
TABLE = "\n## {title}\n\n| Suite | What it proves | Part |\n|---|---|---|\n"

# The stage's own suite, in its BUILD.
OWN_SUITE = re.compile(r'^raft_cc_test\(\s*name = "(\w+)"', re.MULTILINE)
TEST_OPENINGS = ("**The test.**", "**The tests.**")
# A link to a suite's source, such as [`x_test`](../tests/x_test.cc).
SOURCE_LINK = re.compile(r"\[(`\w+`)\]\((?:\.\./)+[\w/]+_test\.cc\)")
# A parenthesized list of such links at the end of a paragraph.
SOURCE_LIST = re.compile(rf"\s\((?:{SOURCE_LINK.pattern}(?:,\s)?)+\)(?=[.:]?\Z)")
ANY_TEST_LINK = re.compile(r"\]\([\w./]+_test\.\w+")
# The table without column titles at the top of a chapter.
SUMMARY_TABLE = re.compile(r"^\| \| \|\n(?:\|.*\n)+", re.MULTILINE)
PAGE_ROW = f"| Tests | [{PAGE}]({PAGE}) lists this stage's suites, and what each one proves |\n"


def link(suite: Suite) -> str:
    """Returns a Markdown link to the suite, for a page in a stage's folder."""
    return f"[`{suite.name}`](../{suite.path})"


# --- TESTS.md ---------------------------------------------------------------


def cell(comment: str) -> str:
    """Returns a comment as a table cell, with options and file names marked as code."""
    code = re.sub(r"`[^`]*`|(--\w[\w-]*|\b[\w/]+\.(?:cc|h|md|py)\b)",
                  lambda match: f"`{match[1]}`" if match[1] else match[0], comment)
    return code.replace("|", r"\|")


def page_of(stage: pathlib.Path, suites: list[Suite]) -> str:
    """Returns the text of TESTS.md. In each table, suites that a part names come first."""
    number = stages.number_of(stage)
    older = {suite.name for other in stages.find_stages()
             if stages.number_of(other) == number - 1
             for suite in suites_of(stages.ROOT, other.name)}
    parts, _ = stages_parts.parse((stage / "lesson.parts").read_text("utf-8"))
    part_numbers = {suite: [part.number for part in parts
                            if any(map(suite.is_named_by, part.tests))] for suite in suites}
    ordered = sorted(suites, key=lambda suite: (
        suite.name in older, min(part_numbers[suite], default=len(parts) + 1)))

    own = OWN_SUITE.findall((stage / "BUILD").read_text("utf-8"))[0]
    text = INTRODUCTION.format(number=number, write=WRITE, count=len(suites),
                               stage=stage.name, own=own)
    for title, is_older in (("New in this stage", False), ("From earlier stages", True)):
        rows = [f"| {link(suite)} | {cell(suite.summary())} "
                f"| {', '.join(map(str, part_numbers[suite]))} |\n"
                for suite in ordered if (suite.name in older) == is_older]
        if rows:
            text += TABLE.format(title=title) + "".join(rows)
    return text


# --- A chapter's links ------------------------------------------------------


def test_paragraphs(text: str) -> dict[int, tuple[str, str]]:
    """Returns each "**The test.**" paragraph by its line, with the commands below it, or ""."""
    blocks = markdown.parse(text)
    return {block.start: (block.source, below.text if below and below.kind == "fence" else "")
            for block, below in itertools.zip_longest(blocks, blocks[1:])
            if block.source.startswith(TEST_OPENINGS)}


def with_source_links(prose: str, commands: str, suites: dict[str, Suite]) -> str:
    """Links the suites that the prose names in place, and lists the others at its end.
    Removes the old links first, so that links follow a changed command or a moved source."""
    prose = SOURCE_LINK.sub(r"\1", SOURCE_LIST.sub("", prose))
    others = [link(suites[name])
              for name in dict.fromkeys(re.findall(r"//stage\w+:(\w+)", commands))
              if name in suites and f"`{name}`" not in prose]
    prose = re.sub(r"(?<!\[)`(\w+)`", lambda name:
                   link(suites[name[1]]) if name[1] in suites else name[0], prose)
    if others:
        sentence = prose.rstrip(".:")
        prose = sentence + "\n(" + ",\n".join(others) + ")" + prose[len(sentence):]
    return prose


def with_links(path: pathlib.Path, text: str, suites: list[Suite]) -> str:
    """Returns the text of README.md or EXTRAS.md, with all links that can be derived."""
    by_name = {suite.name: suite for suite in suites}
    linked = {line: with_source_links(prose, commands, by_name)
              for line, (prose, commands) in test_paragraphs(text).items()}
    text = markdown.rewritten(text, lambda block: linked.get(block.start, block.source))
    if path.name == "README.md" and f"]({PAGE})" not in text:
        text = SUMMARY_TABLE.sub(lambda table: table[0] + PAGE_ROW, text, count=1)
    return text


def link_problems(path: pathlib.Path, text: str, suites: list[Suite]) -> Iterator[str]:
    """Yields a message for each mistake in a page's links that --write can't correct."""
    where = path.relative_to(stages.ROOT)
    names = {suite.name for suite in suites}
    for prose, commands in test_paragraphs(text).values():
        opening = prose.partition("\n")[0]
        for name in re.findall(rf"//{path.parent.name}:(\w+_test)\b", f"{prose}\n{commands}"):
            if name not in names:
                yield f'{where}: "{opening}" runs {name}, which is no suite of this stage'
        if not ANY_TEST_LINK.search(prose):
            yield (f'{where}: "{opening}" links to no test: name a suite of this '
                   "stage in it, or run one in a block below it")
    count = text.count(f"]({PAGE})")
    if path.name == "README.md" and count != 1:
        yield f"{where} has {count} links to {PAGE}: it needs exactly one"


# --- Checking and writing a stage's pages -----------------------------------


def check_stage(stage: pathlib.Path, may_write: bool, declared: list[str]) -> Iterator[str]:
    """Yields a message for each problem. With `may_write`, rewrites outdated pages instead
    of reporting them. `declared` names the suites that Bazel declares; it may be empty."""
    suites = suites_of(stages.ROOT, stage.name)
    mismatched = set(declared) ^ {suite.name for suite in suites} if declared else set()
    for name in sorted(mismatched):
        finder = "Bazel" if name in declared else "tools/suites.py"
        yield (f"{stage.name}: only {finder} finds the suite {name}: declare it with suite() "
               "or each_stage() in a suites.bzl, or adapt tools/suites.py")
    for suite in suites:
        if not suite.summary():
            yield f"{suite.path} has no opening comment: say there what the suite proves"
        for name in suite.tests_that_return_early():
            yield (f"{suite.path}: {name} returns early, and would count as passed: "
                   "put #if around the test, or return skip_test()")

    wanted = {stage / PAGE: page_of(stage, suites)}
    for path in (stage / "README.md", stage / stages.EXTRAS):
        if path.is_file():
            wanted[path] = with_links(path, path.read_text("utf-8"), suites)
            yield from link_problems(path, wanted[path], suites)
    for path, text in wanted.items():
        if stages.read(path) == text.encode():
            continue
        if may_write:
            path.write_text(text, "utf-8")
        else:
            problem = ("is out of date" if path.name == PAGE
                       else "has missing or outdated links to tests")
            yield f"{path.relative_to(stages.ROOT)} {problem}: run {WRITE}"


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="STAGE",
                        help="stage3_log_repl, stage3 or 3; by default all")
    parser.add_argument("--write", action="store_true", help="update the files")
    parser.add_argument("--declared", nargs="+", default=[], metavar="SUITE",
                        help="the suites that Bazel declares in the stage, to compare with")
    options = parser.parse_args(arguments)
    known = stages.find_stages()
    try:
        chosen = [stages.must_pick(known, name) for name in options.names] or known
        found = [text for stage in chosen
                 for text in check_stage(stage, options.write, options.declared)]
    except stages.Usage as usage:
        parser.error(str(usage))
    except OSError as error:
        found = [f"{error.filename}: {error.strerror}: fix that and run the command again"]
    for text in dict.fromkeys(found):
        print(text, file=sys.stderr)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
