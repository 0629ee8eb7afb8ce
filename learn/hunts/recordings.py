"""Reads and writes recordings, the input of the linearizability checker of hunt 9. A recording
lists what the clients of a real cluster saw, with a line for each operation:

    # KEY  KIND  VALUE  INVOKED  RETURNED
    k1     put   a      0        410
    k1     get   -      120      300
    k1     put   b      450      ?

Times are whole numbers from a single clock. "-" is an absent key, and "?" marks a put without a
response. Each key is absent at first. The operations on one key form a history, and a store is
linearizable if the history of each key is.
"""
import dataclasses
import pathlib

from learn.practice.course import Failure
from learn.practice.mine import text_in

ABSENT = "-"
OPERATIONS_MAX = 12  # per key, because a learner's checker may try every order
_UNKNOWN = "?"
_NEVER = 2**64 - 1  # kNever of history.h: the return time of a put without a response


@dataclasses.dataclass(frozen=True)
class Operation:
    key: str
    kind: str  # "put" or "get"
    value: str
    invoked: int
    returned: int | None  # None for a put whose outcome is unknown


def text_of(operations: list[Operation]) -> str:
    return "".join(f"{op.key} {op.kind} {op.value} {op.invoked} "
                   f"{_UNKNOWN if op.returned is None else op.returned}\n"
                   for op in operations)


def histories_in(path: pathlib.Path) -> list[list[Operation]]:
    """Reads a recording, and returns a history for each key. Raises Failure for an invalid line."""
    text = text_in(path.read_bytes(), path)
    histories: dict[str, list[Operation]] = {}
    for number, line in enumerate(text.splitlines(), 1):
        if not line.strip() or line.lstrip().startswith("#"):
            continue
        try:
            operation = _parse_operation(line)
        except ValueError as error:
            raise Failure(f"{path}:{number}: {error}") from None
        history = histories.setdefault(operation.key, [])
        history.append(operation)
        if len(history) > OPERATIONS_MAX:
            raise Failure(f"{path}:{number}: a key may have {OPERATIONS_MAX} operations at most")
    return list(histories.values())


def _parse_operation(line: str) -> Operation:
    words = line.split()
    if len(words) != 5 or words[1].lower() not in ("put", "get"):
        raise ValueError("expected KEY, put or get, VALUE, INVOKED and RETURNED")
    key, kind, value, invoked, returned = words
    kind = kind.lower()
    if kind == "put" and value == ABSENT:
        raise ValueError(f'"{ABSENT}" stands for an absent key, and cannot be put')
    is_unknown = kind == "put" and returned == _UNKNOWN
    if not invoked.isdecimal() or not (is_unknown or returned.isdecimal()):
        raise ValueError(f'times are whole numbers; only a put may end with "{_UNKNOWN}"')
    if not is_unknown and int(returned) < int(invoked):
        raise ValueError("the operation returns before it is invoked")
    return Operation(key, kind, value, int(invoked), None if is_unknown else int(returned))


def for_the_exam(recordings: dict[str, pathlib.Path]) -> str:
    """Converts the recordings to the text that history.cc reads to test the learner's checker. Each
    recording becomes its name, a line for each history, and an empty line."""
    lines = []
    for name, path in recordings.items():
        lines += [" ".join(name.split()), *map(_ranked, histories_in(path)), ""]
    return "".join(line + "\n" for line in lines)


def _ranked(history: list[Operation]) -> str:
    """Returns the history as one line, with each time replaced by its rank: 0, 1, 2 and so on. At
    equal times, an invocation ranks before a return, so the two operations overlap. Each operation
    becomes four words: IS_PUT VALUE INVOKED RETURNED."""
    history = sorted(history, key=lambda op: op.invoked)
    moments = sorted((time, is_end, at) for at, op in enumerate(history)
                     for is_end, time in enumerate([op.invoked, op.returned])
                     if time is not None)
    rank = {(is_end, at): place for place, (_, is_end, at) in enumerate(moments)}
    return " ".join(f"{op.kind == 'put':d} {op.value} {rank[0, at]} {rank.get((1, at), _NEVER)}"
                    for at, op in enumerate(history))
