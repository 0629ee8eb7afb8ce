#!/usr/bin/env python3
"""Tests a program of yours, in any language. COMMAND starts it: `python3 my_node.py`.

A Raft node reads events from stdin and prints its responses: see docs/own_node.md.
A server, a client or a relay uses sockets, and gets its ports as further arguments. A client
also gets a timeout: see docs/own_network.md.
"""
import argparse
import itertools
import json
import os
import pathlib
import shutil
import signal
import sys
import tempfile
import threading
from typing import List

if sys.version_info < (3, 8):
    sys.exit("This needs Python 3.8 or later.")
if not __package__:  # The script was started by its path, from the learner's directory.
    sys.path[0] = str(pathlib.Path(__file__).resolve().parents[2])

from learn import utf8
from learn.junit import Verdicts
from learn.own_node.program import INTERPRETERS, quote, split
from learn.own_node.raft.examiner import examine
from learn.own_node.raft.process import Process
from learn.own_node.raft.progress import PrintedProgress, conclusion
from learn.own_node.starter import SUFFIXES, write_starter
from learn.own_node.verdict import Fields, Verdict
from learn.own_node.wire.verdicts import KINDS, Examiner
from learn.processes import guard

ROOT = pathlib.Path(__file__).parents[2]  # This may be a path inside raft-exam.pyz: see pack.py.
FAILURES = pathlib.Path("failures")


def read(name: str) -> str:
    """Returns a file of the course, from the checkout or from raft-exam.pyz."""
    return __loader__.get_data(str(ROOT / name)).decode()  # type: ignore[name-defined]


def parse(words: List[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="raft-exam", description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--new", metavar="FILE",
                        help=f"write a node that can vote: my_node{SUFFIXES}")
    parser.add_argument("--again", action="store_true",
                        help=f"examine only what failed before: see {FAILURES}/")
    parser.add_argument("--seed", type=int, default=0, metavar="N",
                        help="generate other random conversations")
    parser.add_argument("--junit", metavar="FILE",
                        help="continue after a failure, and write all verdicts as JUnit XML")
    kinds = parser.add_mutually_exclusive_group()
    for kind in KINDS:
        kinds.add_argument(f"--{kind}", action="store_const", const=kind, dest="kind",
                           help=f"examine a {kind} instead of a node")
    parser.add_argument("command", nargs=argparse.REMAINDER, metavar="COMMAND")
    options = parser.parse_args(words)
    if options.new and options.kind:
        parser.error("--new writes only nodes. docs/own_network.md has a server to start from")
    if not options.new and not options.command:
        parser.print_help()
        parser.exit(2)
    return options


def main(words: List[str]) -> int:
    options = parse(words)
    if options.new:
        print(write_starter(pathlib.Path(options.new), read, own_command()))
        return 0
    failures = FAILURES / (options.kind or "")
    again = {file.stem: events_of(file)
             for file in sorted(failures.glob("*.jsonl"))} if options.again else None
    junit = Verdicts(pathlib.Path(options.junit), "raft") if options.junit else None
    directory = pathlib.Path(tempfile.mkdtemp())
    numbers = itertools.count()
    command = split(options.command)
    if options.kind:
        verdicts = Examiner(options.kind, command).examine(read("docs/own_network.md"), again,
                                                           options.seed)
    else:
        verdicts = examine(lambda: Process(command, directory / str(next(numbers))),
                           read, again, options.seed, PrintedProgress())
    given: List[Verdict] = []
    try:
        for verdict in verdicts:
            if junit:
                junit.add(options.kind or "raft", verdict.claim, verdict.report,
                          skipped=verdict.skipped)
            is_new_reason = not given or verdict.skipped != given[-1].skipped
            given.append(verdict)
            # Some rules of a node have the same claim, so the line also has the rule's name.
            print("NO " if verdict.report else "-- " if verdict.skipped else "ok ",
                  verdict.claim if options.kind else f"{verdict.claim} ({verdict.name})",
                  flush=True)
            if verdict.skipped and is_new_reason:
                print(f"    Skipped: {verdict.skipped}.", flush=True)
            if verdict.report:
                print(f"\n{verdict.report}\n\n{save(verdict, failures, command)}", flush=True)
                if not junit:
                    break
    finally:
        shutil.rmtree(directory, ignore_errors=True)
    if junit:
        junit.write()
    if not options.kind:
        print(f"\n{conclusion(given, command, is_again=bool(again))}")
    return int(any(verdict.report for verdict in given))


def events_of(file: pathlib.Path) -> List[Fields]:
    """Reads a saved failure, which has one JSON object on each line."""
    try:
        lines = utf8.decode(file.read_bytes()).split("\n")
        events = [json.loads(line) for line in lines if line.strip()]
        if not all(isinstance(event, dict) for event in events):
            raise ValueError("a line is not a JSON object")
        return events
    except ValueError as error:
        sys.exit(f"{file} is not a file of events: {error}. Correct it, or remove it.")


def own_command() -> str:
    """Returns the command with which a learner starts this examiner."""
    if ROOT.is_file():
        return quote([INTERPRETERS[".py"], sys.argv[0]])
    practice = ROOT.resolve() / "practice"
    is_here = practice.parent == pathlib.Path.cwd()
    return quote(["./practice" if is_here else str(practice), "--node"])


def save(verdict: Verdict, directory: pathlib.Path, command: List[str]) -> str:
    """Saves the inputs that reproduce a failure: a node's events, or the examiner's moves on
    sockets. Returns advice on how to repeat it."""
    file = directory / f"{verdict.name}.jsonl"
    try:
        directory.mkdir(parents=True, exist_ok=True)
        with open(file, "w", encoding="utf-8") as output:
            for event in verdict.events:
                if event.get("type") == "start":
                    event = {**event, "directory": str(directory)}
                output.write(json.dumps(event) + "\n")
    except OSError as error:
        return f"Cannot save this failure in {directory}/: {error.strerror}"
    if directory != FAILURES:  # a server, a client or a relay
        return ("--again repeats only the steps that have failed. "
                "docs/own_network.md lists all steps.")
    if os.name == "nt":  # PowerShell has no "<".
        return f"For your debugger: type {file} | {quote(command)}"
    return f"For your debugger: {quote(command)} < {file}"


def open_streams() -> None:
    """Opens /dev/null for each standard stream that is closed, as by `>&-`.

    Otherwise, a pipe to the learner's program would get that stream's descriptor."""
    for number in range(3):
        try:
            os.fstat(number)
        except OSError:
            os.set_inheritable(os.open(os.devnull, os.O_RDWR), True)
    sys.stdout = sys.stdout or open(os.devnull, "w", encoding="utf-8")


def stop(number: int, _: object) -> None:
    """Handles a signal: interrupts the main thread, and soon exits even if that still waits.

    Status 1 means a failed test, so a signal from a time limit gets the shell's 128 + number."""
    status = 1 if number == signal.SIGINT else 128 + number
    threading.Timer(0.5, os._exit, [status]).start()
    raise KeyboardInterrupt(status)


if __name__ == "__main__":
    open_streams()
    sys.stdout.reconfigure(errors="backslashreplace")  # type: ignore
    if hasattr(os, "fork"):  # On Windows, closing the window ends all its processes.
        import resource  # Windows lacks this module.
        # A program that crashes must not leave core dumps.
        resource.setrlimit(resource.RLIMIT_CORE, (0, resource.getrlimit(resource.RLIMIT_CORE)[1]))
        guard()
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
            if signal.getsignal(number) != signal.SIG_IGN:  # nohup ignores SIGHUP.
                signal.signal(number, stop)
    try:
        status = main(sys.argv[1:])
        sys.stdout.flush()
    except KeyboardInterrupt as stopped:
        status = stopped.args[0] if stopped.args else 1  # Windows has Ctrl-C only.
    except BrokenPipeError:
        status = 1  # The reader of stdout has exited, as in `| head`.
    except OSError as error:
        sys.exit(f"raft-exam: {error.filename}: {error.strerror}")
    os._exit(status)  # Threads may still be reading from processes that a program has left.
