"""Finds the functions in a C++ source: the course's, or what a learner wrote.

    for function in functions.find(text):
        text[function.start:function.end]    # from its first word to its "}"

A learner's file need not look like ours, or be finished. So this reads tokens,
not lines, and where braces don't match, it finds what stands before that place.
It knows what it needs: namespaces, types, variables and functions, but no
macros.
"""
import dataclasses
import functools
import re
from collections.abc import Iterator

_TOKEN = re.compile(
    r"""
    (?P<space>\s+|\\\r?\n)
  | (?P<comment>//[^\n]*|/\*.*?(?:\*/|\Z))
  | (?P<directive>\#(?:\\\r?\n|/\*.*?\*/|[^\n])*)
  | (?P<raw>(?:u8|[uUL])?R"(?P<mark>[^()\\\s]{0,16})\(.*?(?:\)(?P=mark)"|\Z))
  | (?P<text>(?:u8|[uUL])?"(?:\\.|[^"\\\n])*(?:"|(?=\n)|\Z)
           |(?:u8|[uUL])?'(?:\\.|[^'\\\n])*(?:'|(?=\n)|\Z))
  | (?P<word>[A-Za-z_]\w*)
  | (?P<number>\.?\d(?:[eEpP][+-]|'[\w]|[\w.])*)
  | (?P<sign>::|->|&&|\|\||<<=|<<|<=>|[<>=!+*/%&|^-]=|.)
    """, re.VERBOSE | re.DOTALL)

_TYPES = {"class", "struct", "union", "enum"}
_PAIRS = {"{": "}", "(": ")", "[": "]"}
# Behind one of these, a word belongs to a type, and is no parameter's name.
_NO_TYPE_YET = {"const", "volatile", "struct", "class", "enum", "typename", "::",
                ",", "(", "<"}
_TYPE_WORDS = {"unsigned", "signed", "long", "short", "int", "char", "bool",
               "double", "float", "auto", "void", "const"}


@dataclasses.dataclass(frozen=True)
class Token:
    text: str
    start: int

    @property
    def end(self) -> int:
        return self.start + len(self.text)


@dataclasses.dataclass(frozen=True)
class Function:
    """Offsets into the text. The body is what stands between the braces."""
    start: int
    signature: str  # on one line, in our layout
    body_start: int
    body_end: int
    is_hidden: bool  # in an unnamed namespace

    @property
    def end(self) -> int:
        return self.body_end + 1

    @property
    def key(self) -> str:
        return key_of(self.signature)


def tokens(text: str) -> list[Token]:
    """What the compiler sees: no spaces, comments and directives."""
    found = []
    at = 0
    while at < len(text):
        match = _TOKEN.match(text, at)
        assert match is not None  # any character is a sign
        if match.lastgroup == "directive" or match["directive"] is not None:
            pass
        elif match["space"] is None and match["comment"] is None:
            found.append(Token(match[0], at))
        at = match.end()
    return found


def code_of(text: str) -> str:
    """The text without its layout and comments."""
    return " ".join(token.text for token in tokens(text))


def is_same_code(one: str, other: str) -> bool:
    """Whether two texts differ in spaces and comments only."""
    return code_of(one) == code_of(other)


def end_of_group(found: list[Token], at: int) -> int:
    """The place of the bracket that closes the one at `at`; the length if none
    does."""
    open_ones: list[str] = []
    for place in range(at, len(found)):
        text = found[place].text
        if text in _PAIRS:
            open_ones.append(_PAIRS[text])
        elif open_ones and text == open_ones[-1]:
            open_ones.pop()
            if not open_ones:
                return place
    return len(found)


@functools.lru_cache(maxsize=64)  # A page asks for the same file many times.
def find(text: str) -> tuple[Function, ...]:
    """The functions with a body, in their order, of all namespaces."""
    return tuple(_find(text, tokens(text)))


def is_unfinished(text: str, signature: str) -> bool:
    """Whether the text names the function, and has a bracket without its other
    half. So the function may be there, though find() can't see where it ends."""
    found = tokens(text)
    words = [token.text for token in found]
    depths = [words.count(opened) - words.count(closed)
              for opened, closed in _PAIRS.items()]
    name = name_of(signature)
    return any(depths) and any(
        pair == (name, "(") for pair in zip(words, words[1:]))


def _find(text: str, found: list[Token]) -> Iterator[Function]:
    hidden: list[bool] = []  # for each namespace that is open
    at = first = 0
    while at < len(found):
        word = found[at].text
        if word == "}":
            if hidden:
                hidden.pop()
            at = first = at + 1
        elif word == ";":
            at = first = at + 1
        elif word in ("(", "["):
            at = end_of_group(found, at) + 1
        elif word != "{":
            at += 1
        else:
            words = [token.text for token in found[first:at]]
            end = end_of_group(found, at)
            has_try = words[-1:] == ["try"]  # `f() try {...} catch (...) {...}`
            while has_try and [one.text for one in found[end + 1:end + 2]] == ["catch"]:
                end = end_of_group(found, end_of_group(found, end + 2) + 1)
            if _opens_scope(words):
                hidden.append(words[-1:] == ["namespace"])
                at = first = at + 1
            elif not _is_function(words):
                at = end + 1  # goes on to its ";"
            elif end == len(found):
                return  # not finished
            else:
                yield Function(found[first].start,
                               _signature(text, found[first:at - has_try]),
                               found[at].end, found[end].start, any(hidden))
                at = first = end + 1


def _opens_scope(words: list[str]) -> bool:
    return (words[:1] == ["namespace"] or words[:2] == ["inline", "namespace"]
            or (words[:1] == ["extern"] and len(words) == 2))


def _is_function(words: list[str]) -> bool:
    """Whether `words {` begins a function's body, and no type or variable."""
    outside = _outside_brackets(words)
    if "(" not in outside or "operator" in outside:
        return "operator" in outside and "(" in outside
    if "=" in outside[:outside.index("(")] or _TYPES & set(outside[:1]):
        return False
    # Of a constructor: `: member{` is no body yet, `: member{}, other() {` is.
    if ":" in outside:
        return words[-1] in (")", "}")
    return True


def _outside_brackets(words: list[str]) -> list[str]:
    """The words, without what stands between brackets."""
    outside, depth = [], 0
    for word in words:
        if word in (")", "]", "}"):
            depth -= 1
        if depth == 0:
            outside.append(word)
        if word in _PAIRS:
            depth += 1
    return outside


def _signature(text: str, found: list[Token]) -> str:
    """The words before a body, on one line; a constructor's without what it
    initialises."""
    outside, depth = len(found), 0
    for place, token in enumerate(found):
        depth += (token.text in _PAIRS) - (token.text in _PAIRS.values())
        if token.text == ":" and depth == 0:
            outside = place
            break
    parts = []
    for before, token in zip([None, *found[:outside]], found[:outside]):
        if before and text[before.end:token.start] and before.text != "(":
            parts.append(" ")
        parts.append(token.text)
    return "".join(parts)


def key_of(signature: str) -> str:
    """The same for all ways to write a function's head: without spaces, the
    parameters' names, and a const that says nothing to the caller."""
    words = [token.text for token in tokens(signature)]
    if "(" not in words:
        return " ".join(words)
    if words[0] == "auto" and "->" in words:  # `auto f() -> T` is `T f()`
        arrow = words.index("->")
        words = words[arrow + 1:] + words[1:arrow]
    opened = words.index("(")
    closed = len(words) - 1 - words[::-1].index(")") if ")" in words else len(words)
    parameters: list[list[str]] = [[]]
    depth = 0
    for word in words[opened + 1:closed]:
        depth += (word in "([{<") - (word in ")]}>")
        if word == "," and depth == 0:
            parameters.append([])
        else:
            parameters[-1].append(word)
    types = [word for one in parameters for word in [*_type_of(one), ","]]
    return " ".join(words[:opened + 1] + types[:-1] + words[closed:])


def _type_of(parameter: list[str]) -> list[str]:
    """`const T &` for both `const T& name` and `T const& name = other`."""
    depth = 0
    outside = []  # the places that are in no brackets
    for place, word in enumerate(parameter):
        depth -= word in ")]}>"
        if depth == 0:
            outside.append(place)
            if word == "=":  # only a declaration has a default argument
                return _type_of(parameter[:place])
        depth += word in "([{<"
    signs = [place for place in outside if parameter[place] in ("*", "&", "&&")]
    # Behind the last sign, const is the parameter's own. Before the first, it may
    # stand on either side of the type.
    consts = {place for place in outside if parameter[place] == "const"
              and not (signs and signs[0] < place < signs[-1])}
    is_const = bool(signs) and min(consts, default=signs[0]) < signs[0]
    kept = [word for place, word in enumerate(parameter) if place not in consts]
    if (len(kept) > 1 and re.match(r"[A-Za-z_]", kept[-1])
            and kept[-1] not in _TYPE_WORDS and kept[-2] not in _NO_TYPE_YET):
        kept.pop()
    return ["const"] * is_const + kept


def start_of_comment(text: str, start: int) -> int:
    """Where the lines of comment directly above a line begin; else its start."""
    start = text.rfind("\n", 0, start) + 1
    while True:
        before = text.rfind("\n", 0, max(0, start - 1)) + 1
        if before >= start or not text[before:start].lstrip().startswith("//"):
            return start
        start = before


def comment_above(text: str, start: int) -> str:
    """The text of the lines of comment directly above a line."""
    end = text.rfind("\n", 0, start) + 1
    return "\n".join(line.strip()[2:].strip() for line in
                     text[start_of_comment(text, start):end].splitlines())


def name_of(signature: str) -> str:
    """`handle` for void RaftNode::handle(NodeId from, ...)."""
    before = signature.split("(")[0]
    return re.split(r"[\s:&*]+", before.strip())[-1]


def parameters_of(signature: str) -> str:
    """`int a, bool b` for void f(int a, bool b)."""
    return signature.partition("(")[2].rpartition(")")[0]


def owner_of(signature: str) -> str:
    """`RaftNode` for void RaftNode::handle(...), and "" for a free function."""
    match = re.search(r"(\w+)::~?\w+\(", signature)
    return match[1] if match else ""
