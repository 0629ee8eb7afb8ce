"""Finds the functions in a C++ source: the course's, or what a learner wrote.

    for function in functions.find(text):
        text[function.start:function.end]    # from its first word to its "}"

A learner's file may have any layout, and may be unfinished. So this module works on tokens,
not on lines. If a brace is never closed, it still finds the functions before that brace.

It is not a full parser. The subset of C++ that it understands:

- Tokens: comments, string and character literals (also raw strings), numbers, identifiers and
  punctuation. Preprocessor directives are skipped, so macros are not expanded, and both
  branches of an #if are read.
- Function definitions at file scope, in a namespace, or in `extern "C" { }`. That includes
  templates, operators, constructors with initializer lists, trailing return types and
  function try blocks.
- Everything else in braces is skipped whole: classes, enums and initializers. So a method
  that is defined inside its class is not found, and neither is a lambda.

Types are compared as tokens: an alias differs from the type that it names.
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
# A word that follows one of these tokens is part of a type, and not a parameter's name.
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
    """A function definition. The numbers are offsets into the text, and the body is the text
    between the braces."""
    start: int
    signature: str  # on one line, with single spaces
    body_start: int
    body_end: int
    is_hidden: bool  # whether it is in an unnamed namespace

    @property
    def end(self) -> int:
        return self.body_end + 1

    @property
    def key(self) -> str:
        """Identifies the function however its signature is written: see key_of()."""
        return key_of(self.signature)


def tokens(text: str) -> list[Token]:
    """Splits the text into tokens, without spaces, comments and preprocessor directives."""
    found = []
    at = 0
    while at < len(text):
        match = _TOKEN.match(text, at)
        assert match is not None  # The group "sign" matches any character.
        if all(match[ignored] is None for ignored in ("space", "comment", "directive")):
            found.append(Token(match[0], at))
        at = match.end()
    return found


def code_of(text: str) -> str:
    """Returns the text's tokens, separated by single spaces."""
    return " ".join(token.text for token in tokens(text))


def is_same_code(one: str, other: str) -> bool:
    """Whether two texts differ in spaces and comments only."""
    return code_of(one) == code_of(other)


def end_of_group(found: list[Token], at: int) -> int:
    """Returns the index of the bracket that closes found[at], or len(found) if none does."""
    expected_closers: list[str] = []
    for index in range(at, len(found)):
        text = found[index].text
        if text in _PAIRS:
            expected_closers.append(_PAIRS[text])
        elif expected_closers and text == expected_closers[-1]:
            expected_closers.pop()
            if not expected_closers:
                return index
    return len(found)


@functools.lru_cache(maxsize=64)  # The site's builder asks for the same file many times.
def find(text: str) -> tuple[Function, ...]:
    """Returns the text's function definitions, in order, from all namespaces."""
    return tuple(_find(text, tokens(text)))


def is_unfinished(text: str, signature: str) -> bool:
    """Whether the text has the function's name before a "(", and has unbalanced brackets. The
    function may then be there, although find() can't see where it ends."""
    found = tokens(text)
    words = [token.text for token in found]
    depths = [words.count(opened) - words.count(closed)
              for opened, closed in _PAIRS.items()]
    name = name_of(signature)
    return any(depths) and any(
        pair == (name, "(") for pair in zip(words, words[1:]))


def _find(text: str, found: list[Token]) -> Iterator[Function]:
    hidden: list[bool] = []  # for each open namespace: whether it is unnamed
    at = first = 0  # the current token, and the first token of the current declaration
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
                at = end + 1  # Skip a type's or an initializer's braces.
            elif end == len(found):
                return  # The body is never closed.
            else:
                signature_end = at - 1 if has_try else at
                yield Function(found[first].start,
                               _signature(text, found[first:signature_end]),
                               found[at].end, found[end].start, any(hidden))
                at = first = end + 1


def _opens_scope(words: list[str]) -> bool:
    """Whether `words {` opens a namespace or an extern "C" block."""
    return (words[:1] == ["namespace"] or words[:2] == ["inline", "namespace"]
            or (words[:1] == ["extern"] and len(words) == 2))


def _is_function(words: list[str]) -> bool:
    """Whether `words {` begins a function's body, rather than a type or an initializer."""
    outside = _outside_brackets(words)
    if "(" not in outside or "operator" in outside:
        return "operator" in outside and "(" in outside
    if "=" in outside[:outside.index("(")] or _TYPES & set(outside[:1]):
        return False
    # In a constructor, the brace in `: member{` initializes a member. The last brace in `:
    # member{}, other() {` begins the body.
    if ":" in outside:
        return words[-1] in (")", "}")
    return True


def _outside_brackets(words: list[str]) -> list[str]:
    """Returns the words that are not inside brackets, and the outermost brackets themselves."""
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
    """Joins the tokens before a body into one line, without a constructor's initializer list."""
    end, depth = len(found), 0
    for index, token in enumerate(found):
        depth += (token.text in _PAIRS) - (token.text in _PAIRS.values())
        if token.text == ":" and depth == 0:
            end = index
            break
    parts = []
    for before, token in zip([None, *found[:end]], found[:end]):
        if before and text[before.end:token.start] and before.text != "(":
            parts.append(" ")
        parts.append(token.text)
    return "".join(parts)


def key_of(signature: str) -> str:
    """Normalizes a signature, so that all ways to write it give the same key. Drops the layout,
    parameter names, default arguments, and any const that doesn't affect the caller."""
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
    """Returns a parameter's type in normal form: `const T &` for both `const T& name` and `T const&
    name = other`."""
    depth = 0
    outside = []  # the indexes of the tokens that are not inside brackets
    for index, word in enumerate(parameter):
        depth -= word in ")]}>"
        if depth == 0:
            outside.append(index)
            if word == "=":  # only a declaration has a default argument
                return _type_of(parameter[:index])
        depth += word in "([{<"
    pointers = [index for index in outside if parameter[index] in ("*", "&", "&&")]
    # A const after the last * or & applies only to the parameter, and is dropped. A const before
    # the first may stand on either side of the type, and is moved to the front.
    consts = {index for index in outside if parameter[index] == "const"
              and not (pointers and pointers[0] < index < pointers[-1])}
    is_const = bool(pointers) and min(consts, default=pointers[0]) < pointers[0]
    kept = [word for index, word in enumerate(parameter) if index not in consts]
    if (len(kept) > 1 and re.match(r"[A-Za-z_]", kept[-1])
            and kept[-1] not in _TYPE_WORDS and kept[-2] not in _NO_TYPE_YET):
        kept.pop()  # the parameter's name
    return ["const", *kept] if is_const else kept


def start_of_comment(text: str, start: int) -> int:
    """Returns the offset of the // comment directly above the line that contains `start`. If there
    is no comment, returns the offset of that line."""
    start = text.rfind("\n", 0, start) + 1
    while True:
        before = text.rfind("\n", 0, max(0, start - 1)) + 1
        if before >= start or not text[before:start].lstrip().startswith("//"):
            return start
        start = before


def comment_above(text: str, start: int) -> str:
    """Returns the // comment directly above the line that contains `start`, without slashes."""
    end = text.rfind("\n", 0, start) + 1
    return "\n".join(line.strip()[2:].strip() for line in
                     text[start_of_comment(text, start):end].splitlines())


def name_of(signature: str) -> str:
    """Returns `handle` for void RaftNode::handle(NodeId from, ...)."""
    before = signature.split("(")[0]
    return re.split(r"[\s:&*]+", before.strip())[-1]


def owner_of(signature: str) -> str:
    """Returns `RaftNode` for void RaftNode::handle(...), and "" for a free function."""
    match = re.search(r"(\w+)::~?\w+\(", signature)
    return match[1] if match else ""
