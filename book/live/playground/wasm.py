"""Compiles a stage's playground to WebAssembly, for engine.js."""
import pathlib
from concurrent.futures import Future

from learn.web.builder import COURSE, SERVER, Builder, core_of, files

_NOT_FOR_PAGES = ("_test.cc", "_main.cc", "_process.cc")
_WITHOUT_LOG = ("/naive_cluster.cc",)
_WITH_LOG = ("/clients.cc", "/cluster.cc", "/election.cc", "_story.cc", "/view.cc", "/votes.cc")


def build(builder: Builder, stage: str, program: pathlib.Path) -> Future[str]:
    has_log = stage in COURSE["LOG_STAGES"]
    left_out = _NOT_FOR_PAGES + (_WITHOUT_LOG if has_log else _WITH_LOG)
    own = [one for one in files("learn/playground/*.cc") if not one.endswith(left_out)]
    own.append("book/live/playground/playground_page.cc")
    server = files(SERVER) if has_log else []
    units = [builder.compile(f"playground/{stage}.o", stage, own),
             builder.compile(f"playground/{stage}-server.o", stage, server + core_of(stage))]
    # A crash leaves the stack as it is, so the page resets it.
    return builder.link(program, units, "-Wl,--export=__stack_pointer")
