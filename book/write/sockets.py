"""Adds the fields of a socket exercise to those that exercises.py exports for every exercise.

In a web page, a socket exercise runs on the simulated kernel of tests/kernel/.
"""
import pathlib
import re
from typing import Any

from book.markup import text_html
from learn.practice.course import Course

# The socket exercises that run in a page. The others need Poco, protobuf or an event loop.
EXERCISES = ("0.3", "0.4", "1.3", "1.4")

# Linux's generic list of system calls. MORE_CALLS adds older calls, and functions of the C library.
SYSTEM_CALLS = pathlib.Path("/usr/include/asm-generic/unistd.h")
MORE_CALLS = """alarm clock dup2 epoll_create fork getaddrinfo open pause pipe pselect pthread_create
    pthread_sigmask sigaction signal sigprocmask sleep syscall""".split()

# Shown with the task, because the page's learner can't open the headers as in a checkout.
NOTES = ["A `Deadline` is a point in time, and `Clock::now()` is the present. A `Result<T>` is a `T` "
         "or an error: test it with `if (!result)`, then use `*result` or `result.error()`."]


def calls(root: pathlib.Path) -> dict[str, list[str]]:
    """Returns the system calls that the simulated kernel has, and those that it lacks."""
    # The simulated kernel replaces the call NAME with __wrap_NAME, through the linker's --wrap.
    simulated = {name for file in root.glob("tests/kernel/calls_of_*.cc")
                 for name in re.findall(r"__wrap_(\w+)", file.read_text(encoding="utf-8"))}
    linux = {*re.findall(r"#define __NR_(\w+)", SYSTEM_CALLS.read_text(encoding="utf-8")),
             *MORE_CALLS}
    # exit() needs no simulation, because WebAssembly's C library has it.
    return {"simulated": sorted(simulated), "missing": sorted(linux - simulated - {"exit"})}


def shown(course: Course) -> dict[str, Any]:
    """Returns the further fields of a socket exercise in exercises.json."""
    return {"calls": calls(course.root), "notes": [*map(text_html, NOTES)]}
