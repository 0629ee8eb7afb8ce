"""Test data: keys, values and lines that a careless program mistakes for more than data.

A program that searches a line for `put`, or passes a value to printf(), works until its data
resembles the protocol or its own language. As docs/own_network.md promises, no key or value has a
double quote, a backslash or a control character."""
from __future__ import annotations

import random
from typing import List

from learn.own_node.verdict import Fields

KEY_BYTES_MAX = 255
PROTOCOL_WORDS = ("get put op key value ok error true false null not_found bad_request unknown "
                  "not_executed").split()
# These mean something to a hand-written parser, a format string, a regex, a shell or a runtime.
METACHARACTERS = [*"{}[],:'/*(#=|;", " ", "},{", "a b", "100%s%d%n", "%20", "$1$&${x}@x", "{0}",
                  "<a>&amp;", "0", "-1", "constructor", "__proto__",
                  "a\u2028b\u2029c", "\u00a0", "\ufeff", "\ufffd", "5 € 🙂"]
# These are all different keys, unless the program trims, case-folds, converts or truncates them.
LOOKALIKES = ["a", "A", " a", "a ", "1", "01", "1.0", "\u00e9", "e\u0301",
              "k" * (KEY_BYTES_MAX - 1) + "1", "k" * (KEY_BYTES_MAX - 1) + "2"]
WORDS = [*PROTOCOL_WORDS, "output", "budget", "{op:put,key:k,value:v}", *METACHARACTERS,
         *LOOKALIKES]

# Invalid requests: plainly malformed lines, and lines that resemble a valid request.
BAD_LINES = [b"hello", b"", b"null", b"[]", b"42", b"{}", b'{"op":"get"}', b'{"op":"put"}',
             b'{"op":"put","key":"k"}', b'{"op":"x","key":"k"}', b"\xff\0"]
NEAR_MISSES = [b"get", b"put k v", b'{"ok":true}', b'{"key":"get"}', b'{"op":"x","key":"get"}',
               b'{"op":"get","value":"key"}', b'{"op":"put","key":"value"}',
               b'{"op":"put","value":"key"}', b'{"op":"gets","key":"k"}', b'{"op":"","key":"k"}',
               b'{"op":"GET","key":"k"}', b'{"op":"output","key":"k","value":"v"}', b"%s%s%n"]

# Additional fields in a response, which a client must tolerate.
EXTRA_FIELDS: List[Fields] = [{"message": "unknown"}, {"message": "not_executed"},
                              {"note": "error", "cached": False}, {"op": "put", "key": "value"},
                              {"message": "not_found}", "index": 7, "leader": None},
                              {"peers": [{"ok": False, "error": "unknown"}]}]


def random_value(rng: random.Random) -> str:
    """Returns a random value: usually short, and sometimes up to 200,000 characters long."""
    size = rng.randint(0, rng.choice([5, 5, 5, 5, 50, 50, 5000, 200_000]))
    if size < 50 and rng.random() < 0.5:
        return "".join(rng.choices(WORDS, k=rng.randint(1, 2)))
    # A long value repeats a block, whose size is prime so that it lines up with no buffer.
    text = "".join(rng.choices("abcdefgh 0123456789,:{}%é€🙂", k=min(size, 997)))
    return (text * (size // 997 + 1))[:size]
