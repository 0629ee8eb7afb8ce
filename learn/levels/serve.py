"""Builds the levels (see README.md), and serves their page. `./play levels` runs it.

The page is available at once, while its WebAssembly files, the cores, are built in the order of
the levels. A request for a core waits until it is built. The directory $LEVELS_CACHE caches the
compiled code.

If $LEVELS_WON names a file, the page reports the levels that are won, and their numbers are
appended there, one on each line. ./practice reads them.
"""
import argparse
import concurrent.futures
import contextlib
import functools
import http.server
import os
import pathlib
import re
import signal
import sys
import tempfile
import threading
import webbrowser
from typing import Any

from learn.levels.cores import LEVELS, build
from learn.levels.make import make_page
from learn.web.builder import Builder

_PORT = 6999
_WON = os.environ.get("LEVELS_WON")


def is_in_container() -> bool:
    """Whether this runs in tools/setup.sh's container. There $RAFT_BAZEL, the command with which a
    learner starts Bazel, is like "docker exec -it NAME bazel"."""
    return " exec " in os.environ.get("RAFT_BAZEL", "")


def address_of(port: int) -> str:
    """Returns the URL at which the learner's browser reaches this port. In a container,
    $RAFT_PORT_N is the host's port at which port N is published."""
    if codespace := os.environ.get("CODESPACE_NAME"):
        domain = os.environ.get("GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN") or "app.github.dev"
        return f"https://{codespace}-{port}.{domain}/"
    return f"http://127.0.0.1:{os.environ.get(f'RAFT_PORT_{port}') or port}/"


class Handler(http.server.SimpleHTTPRequestHandler):
    building: dict[str, concurrent.futures.Future[str]] = {}  # by file name

    def do_GET(self) -> None:
        if self.path[1:] in self.building:
            concurrent.futures.wait([self.building[self.path[1:]]])
        super().do_GET()

    def do_PUT(self) -> None:
        """Records wins. It is a PUT, because a browser would let another site send a POST."""
        if not _WON or not re.fullmatch("/won/[0-9,]*", self.path):
            return self.send_error(http.HTTPStatus.NOT_FOUND)
        with open(_WON, "a", encoding="ascii") as file:
            file.writelines(f"{number}\n" for number in re.findall("[0-9]+", self.path))
        self.send_response(http.HTTPStatus.NO_CONTENT)
        self.end_headers()

    def end_headers(self) -> None:
        self.send_header("Cache-Control", "no-store")
        super().end_headers()

    def log_message(self, format: str, *args: Any) -> None:
        pass


def main(out: pathlib.Path) -> None:
    parser = argparse.ArgumentParser(prog="./play levels", description="Builds the levels, and opens them.")
    parser.add_argument("--port", type=int, default=_PORT,
                        help="of the page; the browser keeps your progress for each port (default: %(default)s)")
    parser.add_argument("--no-open", action="store_true", help="only print the address")
    parser.add_argument("numbers", type=int, nargs="*", metavar="LEVEL", help="play only these, by their numbers")
    options = parser.parse_args()
    if not all(0 < number <= len(LEVELS) for number in options.numbers):
        parser.error(f"the levels are 1 to {len(LEVELS)}")
    chosen = [LEVELS[number - 1] for number in options.numbers]
    try:
        server = http.server.ThreadingHTTPServer(("127.0.0.1", options.port), functools.partial(Handler, directory=out))
    except (OSError, OverflowError) as error:
        advice = ("End what has it: the container publishes no other one for the levels"
                  if is_in_container() else "Choose another one with --port")
        sys.exit(f"play: can't listen on port {options.port}: {error}. {advice}")
    make_page(out, is_on_site=False)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with contextlib.closing(Builder(pathlib.Path(os.environ["LEVELS_CACHE"]))) as builder:
        # The chosen levels are built first.
        Handler.building = build(builder, out, chosen + LEVELS)
        address = address_of(server.server_port)
        if chosen:
            # `only` limits the page to these levels, and `report` makes it send the wins to
            # do_PUT().
            address += f"?only={','.join(map(str, options.numbers))}{'&report' if _WON else ''}#{chosen[0]['id']}"
        print(f"The levels are at {address} until Ctrl-C.", flush=True)
        if not options.no_open and (os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY") or
                                    os.environ.get("BROWSER")):
            threading.Thread(target=webbrowser.open, args=[address], daemon=True).start()
        server.serve_forever()


if __name__ == "__main__":
    with contextlib.suppress(KeyboardInterrupt), tempfile.TemporaryDirectory() as page:
        main(pathlib.Path(page))
