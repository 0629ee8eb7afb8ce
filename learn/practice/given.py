"""Selects the declarations that an exercise's task lists under "You have:", so that the learner
need not search the headers.

This module has a small parser for the course's own sources, which rely on STYLE.md: types are
CamelCase, and constants are kConstant. It never reads a learner's code. It understands:

- namespaces, and classes and structs with at most one base, also nested ones;
- enums, constexpr constants, and aliases with `using`;
- declarations and definitions of functions, and fields and variables, one per statement.

It skips // comments, preprocessor directives, friends, operators, destructors, deleted functions,
and members that are defined outside their class. It does not know /* */ comments, raw strings or
macros. course_test.py checks that each name in a solution gets its declaration.
"""
import functools
import os
import pathlib
import re
from collections.abc import Iterator
from typing import NamedTuple

from learn.practice import contracts, functions
from learn.practice.course import Course, Exercise

FREE = "namespace raft"  # the owner of each declaration that is not a member
# Matches directives, comments and access specifiers. Group 1 matches a string, which is kept.
_NO_CODE = re.compile(r'^#(?:.*\\\n)*.*|//.*|^ *(?:public|protected|private):'
                      r'|("(?:\\.|[^"\\\n])*")', re.M)
# Matches the text before the opening brace of a namespace, struct or class.
_SCOPE = re.compile(r"(?:template <.*> )?(?P<kind>namespace|struct|class)\b ?(?P<name>[\w:]*)"
                    r"(?: final)?(?: : (?:\w+ )?(?P<base>\w+).*)?")
_BASE = ":"  # the name of the pseudo-member that stands for a class's base
# All fields of a struct are shown if the exercise names the struct and it has at most
# _SMALL members, or if the exercise uses one member and it has at most _TINY.
_SMALL = 8
_TINY = 4


class Declaration(NamedTuple):
    owner: str  # its class, or FREE
    name: str
    text: str  # as the task shows it
    is_function: bool = False
    is_field: bool = False  # whether it is a data member of a struct


def _statements(code: str) -> Iterator[tuple[str, str]]:
    """Splits the code at each top-level `;` and `{...}`. Yields the text before it, on one line,
    and the text inside the braces ("" for a `;`)."""
    start = opened = depth = 0
    for sign in re.finditer(r"""[;(){}]|"(?:\\.|[^"\\\n])*"|'\\?.'""", code):
        if sign[0] == "{" and not depth:
            opened = sign.start()
        depth += (sign[0] in "({") - (sign[0] in ")}")
        if sign[0] in ";}" and not depth:
            end = opened if sign[0] == "}" else sign.start()
            yield " ".join(code[start:end].split()), code[end + 1:sign.start()]
            start = sign.end()


def _declarations(code: str, owner: str = FREE, kind: str = "") -> Iterator[Declaration]:
    """Yields the declarations in `code`, which is the inside of the scope `owner`. `kind` is that
    scope's keyword."""
    for head, inner in _statements(code):
        # Drop a space after "(", attributes, "inline", and a constructor's initializer list.
        head = re.sub(r"(?<=\() |\[\[\w+]] |^inline |(?<=\)) : .*", "", head)
        plain = head  # becomes the head without template arguments
        while (shorter := re.sub("<[^<>]*>", "", plain)) != plain:
            plain = shorter
        # The declared name is the first word that is followed by "(", "=", "[" or the end.
        name = re.search(r"(\w+) ?(\(|=|\[|$)", plain)
        if scope := _SCOPE.fullmatch(head):
            inside = owner if scope["kind"] == "namespace" else scope["name"]
            yield from _declarations(inner, inside, scope["kind"])
            if scope["base"]:
                yield Declaration(scope["name"], _BASE, f"// and all of {scope['base']}")
        elif head.startswith("enum "):
            head, values = head.partition(" :")[0], re.findall(r"\bk[A-Z]\w*", inner)
            yield Declaration(FREE, head.split()[-1], f"{head} {{{', '.join(values)}}}")
        elif constant := re.match(r".*?constexpr [^=(]*?\b(k[A-Z]\w*)(\[]| = \d+$)?", head):
            yield Declaration(FREE, constant[1], constant[0])
        elif not name or re.search(r"^friend |\boperator\b|~|= delete|::\w+\(", plain):
            continue
        elif "using" in plain.split():
            yield Declaration(FREE, name[1], head)
        elif name[2] == "(":
            yield Declaration(owner, name[1], re.sub(r"^virtual | = 0$", "", head),
                              is_function=True)
        else:
            yield Declaration(owner, name[1], head.partition(" =")[0], is_field=kind == "struct")


@functools.cache
def _read(file: pathlib.Path) -> tuple[list[str], list[Declaration]]:
    """Returns the names that the file includes with quotes, and its declarations."""
    text = file.read_text(encoding="utf-8")
    return (re.findall(r'^#include "(.*)"', text, re.M),
            list(_declarations(_NO_CODE.sub(r"\1", text))))


def _visible(course: Course, exercise: Exercise) -> list[Declaration]:
    """Returns the declarations in the exercise's file, and in all files that it includes."""
    files = [course.path(exercise.stage, exercise.file)]
    searched = [course.root / exercise.stage, course.root]
    declarations = []
    for file in files:  # The loop appends to the list that it iterates over.
        includes, own_declarations = _read(file)
        declarations += own_declarations
        for name in includes:
            paths = (pathlib.Path(os.path.normpath(folder / name))
                     for folder in (file.parent, *searched))
            files += [path for path in paths if path.exists() and path not in files]
    return declarations


def types_of(course: Course, exercise: Exercise) -> list[tuple[str, str]]:
    """Returns each type that the solution, the starting code and the task's rules reach, with
    the declarations of the members that they use, joined by "; "."""
    snippets = [*course.bodies(exercise).values(), *course.start(exercise).values(),
                *re.findall("`(.*?)`", " ".join(exercise.rules))]
    words = [token.text for token in functions.tokens(";\n".join(snippets))]
    # The names in the snippets, by how they are used: name(, x.name, plain name, {.name = ...}.
    called = {name for name, after in zip(words, words[1:]) if after == "("}
    selected = {name for before, name in zip(words, words[1:]) if before in (".", "->", "::")}
    bare = {name for before, name in zip(["", *words], words) if before not in (".", "->")}
    designated = set(re.findall(r"[{,] \. (\w+)", " ".join(words)))
    named = [*re.findall(r"\w+", " ".join(exercise.functions)), *words]
    # The classes whose members the functions can use without naming an object.
    own_classes = set(map(functions.owner_of, exercise.functions))
    # The task already shows these signatures, so they are left out here.
    in_task = [*exercise.functions,
               *(helper.signature for helper in contracts.helpers(course, exercise))]
    visible = [one for one in _visible(course, exercise)
               if one.text not in (name.replace(f"{one.owner}::", "") for name in in_task)]

    def is_used(member: Declaration) -> bool:
        if member.name == _BASE:
            return True
        is_constructor = member.name == member.owner
        needs_call = member.is_function and not is_constructor and "template" not in member.text
        if member.name not in (called if needs_call else words):
            return False
        if member.owner == FREE or is_constructor:
            return member.name in bare
        return member.owner in own_classes or member.name in selected

    # A breadth-first search over types, from those that the snippets and signatures name.
    shown: dict[str, list[str]] = {}
    reached = [*(name for name in named if name[0].isupper()), FREE]
    for name in reached:  # The loop appends to the list that it iterates over.
        if name in shown:
            continue
        members = [one for one in visible if one.owner == name]
        shows_all_fields = (len(members) <= _SMALL if name in named
                            else len(members) <= _TINY and any(map(is_used, members)))
        needed = [one for one in members if is_used(one) or (shows_all_fields and one.is_field)]
        shown[name] = list(dict.fromkeys(one.text for one in needed))
        aliases = [one for one in visible if (one.owner, one.name) == (FREE, name)]
        for declaration in needed + aliases:
            result, _, parameters = declaration.text.partition("(")
            types = re.findall(r"\b[A-Z]\w+", result)
            reached += types
            if declaration.name == _BASE and name in own_classes:
                own_classes.update(types)
            # A parameter's type is reached only if a snippet initializes one of its fields.
            reached += [field.owner for field in visible if field.name in designated
                        and field.owner in re.findall(r"\w+", parameters)]
    return [(name, "; ".join(texts)) for name, texts in shown.items() if texts]
