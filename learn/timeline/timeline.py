#!/usr/bin/env python3
"""Turns traces of Raft nodes into a space-time diagram: one HTML file.

  bazel run //stage3_log_repl:server -- --trace trace.jsonl
  bazel run //tools:timeline -- trace.jsonl

A trace is what a server writes with --trace FILE, and the simulator with
--trace-file FILE: one JSON object per line (common/trace/trace.h). The nodes of a
cluster may share a file or have one each. The page works offline. Each node has
a lane, time runs downwards, and each message is an arrow, which ends in a cross
if it was lost. Click a label to read about its event. --svg writes only the
picture.
"""
import argparse
import os
import pathlib
import signal
import sys

from learn.timeline import timeline_svg, timeline_trace, timeline_words

EVENTS_MAX = 20000  # More make the page slow.


class Failure(Exception):
    """Something the user must see to; its text says what, in one line."""


def open_private(path: str, flags: int) -> int:
    """Opens a file that only its owner may read, because a timeline has users' values."""
    descriptor = os.open(path, flags, 0o600)
    if os.path.isfile(descriptor):
        os.fchmod(descriptor, 0o600)
    return descriptor


def steps_of(text):
    """FIRST:LAST as a pair; a side left out is None."""
    first, colon, last = text.partition(":")
    try:
        if not colon:
            raise ValueError
        pair = tuple(int(side) if side else None for side in (first, last))
    except ValueError:
        raise argparse.ArgumentTypeError(
            f"{text!r} is not FIRST:LAST, like 1:500 or 2000:") from None
    return pair


def output_name(text):
    if not text:
        raise argparse.ArgumentTypeError("is empty, like a variable that is not set")
    return text


def parse(args):
    parser = argparse.ArgumentParser(
        prog="timeline", description=__doc__,
        formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("files", nargs="+", metavar="FILE",
                        help="a trace; all files together are one history")
    parser.add_argument("--output", metavar="FILE", type=output_name,
                        help="the page (timeline.html); - is stdout")
    parser.add_argument("--svg", metavar="FILE", type=output_name,
                        help="write a picture instead: for a few dozen steps, "
                        "chosen with --steps")
    parser.add_argument("--text", action="store_true",
                        help="print the events to the terminal instead")
    parser.add_argument("--steps", type=steps_of, metavar="FIRST:LAST",
                        help="show only these, like 2000:2500; a page or "
                        f"picture shows {EVENTS_MAX} at most")
    return parser.parse_args(args)


def here(name):
    """A name that the user gave, as seen from the user's directory."""
    return os.path.join(
        os.environ.get("BUILD_WORKING_DIRECTORY", os.getcwd()), name)


def read_all(names, notes):
    events = []
    for name in names:
        try:
            events += timeline_trace.read(here(name), notes)
        except timeline_trace.BadTrace as bad:
            raise Failure(str(bad)) from None
        except OSError as error:
            raise Failure(f"cannot read {here(name)}: "
                          f"{error.strerror}") from None
    if not events:
        raise Failure(f"{', '.join(names)}: no events; a server writes them "
                      "with --trace FILE")
    return events


def choose(history, steps, most, notes):
    """The (event, told) to show, and a note of what is left out."""
    pairs = list(zip(history.events, history.told))
    total = len(pairs)
    first, last = steps or (None, None)
    first = max(1, first or 1)
    last = min(total, total if last is None else last)
    if first > last:
        raise Failure(f"--steps: there are steps 1 to {total}")
    last = min(last, first + most - 1)
    if (first, last) != (1, total):
        notes.append(f"steps {first} to {last} of {total} are shown; choose "
                     "others with --steps FIRST:LAST")
    return pairs[first - 1:last]


def time_text(event, start):
    if event.time is None or start is None:
        return ""
    return f"{(event.time - start) / 1000:+.3f} ms"


def text_lines(pairs):
    """The table of events, as the terminal shows it."""
    times = [event.time for event, _ in pairs if event.time is not None]
    start = min(times, default=None)
    yield f"{'step':>6} {'clock':>7} {'time':>14}  what"
    for event, told in pairs:
        yield (f"{event.step:>6} {event.clock:>7} "
               f"{time_text(event, start):>14}  {timeline_words.one_line(told.words)}")


def run(options):
    notes = []
    events = read_all(options.files, notes)
    history = timeline_trace.History(events)
    history.told = timeline_words.tell(history)
    most = len(events) if options.text else EVENTS_MAX
    pairs = choose(history, options.steps, most, notes)
    for note in notes:
        print(f"timeline: {note}", file=sys.stderr)
    if options.text:
        for line in text_lines(pairs):
            print(line)
        if options.output is None:
            return
    title = ", ".join(pathlib.Path(name).name for name in options.files)
    if options.svg:
        page = timeline_svg.picture(title, history, pairs)
    else:
        page = timeline_svg.page(title, history, pairs,
                                 [*notes, *text_lines(pairs)])
    output = options.svg or options.output or "timeline.html"
    if output == "-":
        sys.stdout.write(page)
        return
    output = here(output)
    try:
        with open(output, "w", encoding="utf-8", errors="replace",
                  opener=open_private) as file:
            file.write(page)
    except OSError as error:
        raise Failure(f"cannot write {output}: {error.strerror}") from None
    if not options.text:
        print(f"{len(pairs)} events of {len(history.nodes)} nodes: "
              f"open {output} in a browser")


def main(args):
    try:
        run(parse(args))
    except Failure as failure:
        print(f"timeline: {failure}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    for stream in (sys.stdout, sys.stderr):
        stream.reconfigure(encoding="utf-8", errors="backslashreplace")
    # A reader like head or less ends this when it has seen enough.
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    sys.exit(main(sys.argv[1:]))
