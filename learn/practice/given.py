"""The declarations that an exercise needs, so that a learner need not search the headers."""
import functools
import pathlib
import re

from learn.practice import functions
from learn.practice.course import Course, Exercise

_TYPE = re.compile(r"^(struct|class) (\w+)[^;{]*{(.*?)^};", re.MULTILINE | re.DOTALL)


def _members(body: str) -> dict[str, str]:
    """What a type has, by name; a function's ends with "()"."""
    body = re.sub(r"//.*|^ *(public|private):|\s*=\s*{}", "", body, flags=re.MULTILINE)
    while (code := re.sub(r"\s*{[^{}]*}", ";", body)) != body:
        body = code
    found: dict[str, str] = {}
    for one in body.split(";"):
        said = " ".join(re.sub(r"(?<!\)) = .*", "", one).split()).replace("( ", "(")
        name = re.search(r" (\w+)(\(.*\)(?: const)?)?$", said)
        if name and not re.match("using |friend |template|struct |enum |explicit |.* operator", said):
            found.setdefault(name[1] + "()" * bool(name[2]), said)
    return found


@functools.cache
def _types_in(root: pathlib.Path, stage: str) -> dict[str, tuple[str, dict[str, str]]]:
    headers = [*(root / stage).glob("*/*.h"), *(root / "common").glob("*.h"),
               *(header for folder in ("cluster", "files", "store", "threads")
                 for header in (root / "common" / folder).glob("*.h"))]
    return {name: (kind, _members(body)) for header in sorted(headers)
            for kind, name, body in _TYPE.findall(header.read_text(encoding="utf-8"))}


def types_of(course: Course, exercise: Exercise) -> list[tuple[str, str]]:
    """The types that the function needs, and what it needs of them, from the headers."""
    types = _types_in(course.root, exercise.stage)
    solution = course.solution(exercise)
    said = functions.tokens(" ".join([*solution, *(one.body for one in solution.values())]))
    names = {one.text for one in said}
    body = [one.text for shipped in solution.values() for one in functions.tokens(shipped.body)]
    used = {name + "()" * (after == "(") for name, after in zip(body, [*body[1:], ""])}
    todo = [functions.owner_of(exercise.functions[0]), *(one.text for one in said)]
    shown_types = {}
    for one in todo:  # which grows
        if one not in types or one in shown_types:
            continue
        kind, all_members = types[one]
        some = [text for name, text in all_members.items() if name in used]
        todo += [word for text in some for word in re.findall(r"\w+", text.partition("(")[0])]
        is_value = kind == "struct" and one in names and len(all_members) < 9
        shown_types[one] = [*all_members.values()] if is_value else some
    return [(name, "; ".join(some)) for name, some in shown_types.items() if some]
