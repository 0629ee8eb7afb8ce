"""Parses a node's response: it decides which forms docs/own_node.md accepts.

The examiner imports this file, and a real cluster (bridge/) runs its text with python3 -c, so both
accept the same forms. For that, it imports only the standard library."""
import json
import sys
from typing import Any, Dict

# The required fields of each RPC (Figures 2 and 13), and their types. `read_round` is not in the
# paper: a leader increases it for each read, to tell which results confirm that it still leads.
REQUESTS: Dict[str, Dict[str, type]] = {
    "request_vote": {"to": int, "term": int, "last_log_index": int, "last_log_term": int},
    "append_entries": {"to": int, "term": int, "prev_log_index": int, "prev_log_term": int,
                       "leader_commit": int, "entries": list, "read_round": int},
    "install_snapshot": {"to": int, "term": int, "last_included_index": int,
                         "last_included_term": int, "data": str},
}
# The fields that a response may have, and their types.
ANSWER: Dict[str, type] = {"term": int, "vote_granted": bool, "success": bool, "commit_index": int,
                           "index": int, "log": list, "snapshot": dict, "reads": list, "send": list,
                           "joint_consensus": bool, "c_new_index": int}
# An entry and a snapshot, also the one in an install_snapshot, may have a "configuration" besides.
ENTRY = {"term": int, "command": str}
SNAPSHOT = {"last_included_index": int, "last_included_term": int, "data": str}
TYPES = {int: "a whole number", bool: "true or false", list: "a list", str: "a string",
         dict: "an object"}
NUMBER_MAX = 2 ** 64 - 1  # the limit of the course's servers


class BadResponse(Exception):
    """The line is no response. `hint` completes the sentence "Perhaps your node ..."."""

    def __init__(self, text: str, hint: str = "") -> None:
        super().__init__(text)
        self.hint = hint


def parse_answer(line: str) -> Dict[str, Any]:
    """Returns a response in its normal form: it has only the protocol's fields, 2.0 has become 2,
    and a list or string that was null or missing is empty. Raises BadResponse."""
    try:
        value = json.loads(line)
    except (ValueError, RecursionError):
        value = None
    if not isinstance(value, dict):
        raise BadResponse("that is not a JSON object. Write debug output to stderr")
    answer = parse_fields(value, ANSWER, "the response", are_required=False)
    answer["log"] = [parse_with_configuration(entry, ENTRY, 'an entry in "log"')
                     for entry in answer["log"]]
    if "snapshot" in answer:
        answer["snapshot"] = parse_with_configuration(answer["snapshot"], SNAPSHOT, '"snapshot"')
    answer["reads"] = [parse_value(read, int, '"reads" has an id') for read in answer["reads"]]
    answer["send"] = [parse_request(request) for request in answer["send"]]
    return answer


def parse_request(value: Any) -> Dict[str, Any]:
    kind = value.get("type") if isinstance(value, dict) else None
    if not isinstance(kind, str) or kind not in REQUESTS:
        raise BadResponse(f'"send" is a list of objects whose "type" is {", ".join(REQUESTS)}')
    if value.get("read_round") is None:
        value["read_round"] = 0
    parse: Any = parse_with_configuration if kind == "install_snapshot" else parse_fields
    request: Dict[str, Any] = {"type": kind, **parse(value, REQUESTS[kind], f'in "send", {kind}')}
    if kind == "append_entries":
        request["entries"] = [parse_with_configuration(entry, ENTRY, 'an entry in "entries"')
                              for entry in request["entries"]]
    return request


def parse_with_configuration(value: Any, types: Dict[str, type], name: str) -> Dict[str, Any]:
    """Like parse_fields(), but keeps a "configuration" unless it is null or empty."""
    fields = parse_fields(value, types, name)
    sets = value.get("configuration")
    if sets is None or sets == []:
        return fields
    if not isinstance(sets, list) or not all(isinstance(nodes, list) for nodes in sets):
        raise BadResponse(f'{name} has a "configuration" that is not a list of lists of node ids')
    place = f'{name} has in its "configuration" an id'
    return {**fields, "configuration": [[parse_value(node, int, place) for node in nodes]
                                        for nodes in sets]}


def parse_fields(value: Any, types: Dict[str, type], name: str,
                 are_required: bool = True) -> Dict[str, Any]:
    """Returns the fields of the object `value` that `types` lists. `name` is for messages."""
    if not isinstance(value, dict):
        raise BadResponse(f"{name} is not an object")
    fields = {}
    for field, wanted in types.items():
        if value.get(field) is not None:
            fields[field] = parse_value(value[field], wanted, f'{name} has a "{field}"')
        elif wanted in (list, str):
            fields[field] = wanted()  # Go writes null for an empty list.
        elif are_required:
            raise BadResponse(f'{name} has no "{field}"', "looks up an entry that is not there"
                              if field == "prev_log_term" else "")
    return fields


def parse_value(value: Any, wanted: type, place: str) -> Any:
    """Returns `value` as the type `wanted`. `place` starts the message if it has another type."""
    if isinstance(value, float) and value.is_integer():
        value = int(value)
    if type(value) is not wanted:
        raise BadResponse(f"{place} that is not {TYPES[wanted]}")
    if isinstance(value, int) and not 0 <= value <= NUMBER_MAX:
        raise BadResponse(f"{place} that is not from 0 to {NUMBER_MAX}",
                          "uses 32-bit integers" if value < 0 else "")
    return value


def main() -> None:
    """Prints each line of stdin in its normal form, or {"error": …} if it is no response."""
    for line in sys.stdin.buffer:
        try:
            answer = parse_answer(line.decode("utf-8-sig").strip())
        except UnicodeDecodeError:
            answer = {"error": "its output is not UTF-8"}
        except BadResponse as error:
            answer = {"error": str(error)}
        print(json.dumps(answer), flush=True)


if __name__ == "__main__":
    main()
