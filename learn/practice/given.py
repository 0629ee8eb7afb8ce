"""The declarations that an exercise needs, so that a learner need not search the headers."""
import functools
import itertools
import pathlib
import re
from collections.abc import Iterator
from typing import NamedTuple

from learn.practice import contracts, functions
from learn.practice.course import Course, Exercise

FREE = "namespace raft"  # owns what is no member
_NO_CODE = re.compile(r'^#(?:.*\\\n)*.*|//.*|^ *(?:public|protected|private):'
                      r'|("(?:\\.|[^"\\\n])*")', re.M)
_SCOPE = re.compile(r"(?:template <.*> )?(?P<kind>namespace|struct|class)\b ?(?P<name>[\w:]*)"
                    r"(?: final)?(?: : (?:\w+ )?(?P<base>\w+).*)?")
_BASE = ":"  # in place of a member's name
_SMALL = 8  # A struct with so many members is shown whole, if the code names it.
_TINY = 4  # Or with so many, if the code uses one of them.


class Declaration(NamedTuple):
    owner: str
    name: str
    text: str
    is_function: bool = False
    is_field: bool = False  # of a struct


def _statements(code: str) -> Iterator[tuple[str, str]]:
    """What stands before each `;` or `{` outside all brackets, and what the braces hold."""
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
    for head, inner in _statements(code):
        head = re.sub(r"(?<=\() |\[\[\w+]] |^inline |(?<=\)) : .*", "", head)
        plain = head
        while (shorter := re.sub("<[^<>]*>", "", plain)) != plain:
            plain = shorter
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
    text = file.read_text(encoding="utf-8")
    return (re.findall(r'^#include "(.*)"', text, re.M),
            list(_declarations(_NO_CODE.sub(r"\1", text))))


def _visible(course: Course, exercise: Exercise) -> list[Declaration]:
    """In the exercise's file, and in all that it includes."""
    files = [course.path(exercise.stage, exercise.file)]
    for file in files:  # which grows
        for name in _read(file)[0]:
            places = (folder / name
                      for folder in (file.parent, course.root / exercise.stage, course.root))
            files += [place for place in places if place.exists() and place not in files]
    return [one for file in files for one in _read(file)[1]]


def types_of(course: Course, exercise: Exercise) -> list[tuple[str, str]]:
    """The types that solution, starter and rules reach, and the members that they use."""
    bodies = [*course.bodies(exercise).values(), *course.start(exercise).values(),
              *re.findall("`(.*?)`", " ".join(exercise.rules))]
    words = [one.text for one in functions.tokens(";\n".join(bodies))]
    called = {name for name, after in itertools.pairwise(words) if after == "("}
    selected = {name for before, name in itertools.pairwise(words) if before in (".", "->", "::")}
    bare = {name for before, name in itertools.pairwise(["", *words]) if before not in (".", "->")}
    own = set(map(functions.owner_of, exercise.functions))
    set_by_name = set(re.findall(r"[{,] \. (\w+)", " ".join(words)))
    named = [*re.findall(r"\w+", " ".join(exercise.functions)), *words]
    told = [*exercise.functions, *(one.signature for one in contracts.helpers(course, exercise))]
    visible = [one for one in _visible(course, exercise)
               if one.text not in (name.replace(f"{one.owner}::", "") for name in told)]

    def is_used(one: Declaration) -> bool:
        is_call = one.is_function and one.name != one.owner and "template" not in one.text
        if one.name == _BASE or one.name not in (called if is_call else words):
            return one.name == _BASE
        if one.owner == FREE or one.name == one.owner:
            return one.name in bare
        return one.owner in own or one.name in selected

    shown: dict[str, dict[str, None]] = {}
    reached = [*(name for name in named if name[0].isupper()), FREE]
    for name in reached:  # which grows
        if name in shown:
            continue
        members = [one for one in visible if one.owner == name]
        is_whole = (len(members) <= _SMALL if name in named
                    else len(members) <= _TINY and any(map(is_used, members)))
        some = [one for one in members if is_used(one) or is_whole and one.is_field]
        shown[name] = dict.fromkeys(one.text for one in some)
        for one in some + [one for one in visible if (one.owner, one.name) == (FREE, name)]:
            result, _, parameters = one.text.partition("(")
            types = re.findall(r"\b[A-Z]\w+", result)
            reached += types
            if one.name == _BASE and name in own:
                own.update(types)
            reached += [field.owner for field in visible if field.name in set_by_name
                        and field.owner in re.findall(r"\w+", parameters)]
    return [(name, "; ".join(some)) for name, some in shown.items() if some]
