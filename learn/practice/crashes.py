"""Says in words why a test has ended without a failed assertion: by an exception or a crash."""
import re

_WHOSE = ("Either your function, or one that it calls, has asked for it. Or the test looks for "
          "something that your function should have made.")
# Pairs of a pattern for the report, and its explanation. The first that matches counts.
_CAUSES = [
    (r"CHECK failed: ", "A CHECK has stopped the program, because its condition is false."),
    (r"\b(map|unordered_map|_Map_base)::at\b",
     f"at() was called for a key that is not in its map. {_WHOSE}"),
    (r"_M_range_check|::at: |::substr: |Assertion '__(n|pos) <",
     f"An index is beyond the end of its container. {_WHOSE}"),
    (r"Assertion '!(this->)?empty\(\)'", "An element of an empty container was used."),
    (r"[Bb]ad.(optional|expected).access|_M_is_engaged",
     f"The value of an optional or a Result was used, but it has none. {_WHOSE}"),
    (r"bad.variant.access|std::get: ",
     "A variant, such as a message, has another type than std::get has asked for."),
    (r"bad_alloc|length_error|max_size\(\)|_M_create|_M_default_append|::reserve",
     "The program has asked for too much memory: an endless loop, or a size below 0?"),
    (r"\bsto(i|l|ll|ul|ull)\b", "A text was read as a number, but it is none, or is too large."),
    (r"uncaught exception|terminate called after",
     "An exception was thrown, and nothing has caught it."),
    (r"Assertion '", "A function of the standard library was called against its precondition."),
    (r"Segmentation fault|Bus error|double free|free\(\): ",
     "The program has crashed at an invalid address: a null pointer, an iterator at the end or of "
     "an erased element, or an endless recursion?"),
    # -fsanitize=bounds (see kits.py) raises the first of these on x86-64, and the second on ARM.
    (r"Illegal instruction|Trace/breakpoint trap",
     "The program has crashed: is an index outside its array?"),
    (r"Floating point exception", "The program has crashed: a division or a remainder by 0?"),
    (r"CPU time limit exceeded", "The test takes too long: an endless loop, or too many steps?"),
    (r"signal: Broken pipe", "A write to a closed connection has ended the program, by SIGPIPE."),
    (r"signal: Aborted", "The program has stopped itself, with abort()."),
    (r"ended with exit status", "The program has exited in the middle of the test."),
]


def explained(report: str) -> str:
    """Returns the report, after a line that explains it if its cause is known."""
    return next((f"{cause}\n{report}" for pattern, cause in _CAUSES if re.search(pattern, report)),
                report)
