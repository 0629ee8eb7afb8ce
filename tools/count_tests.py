"""Prints how many tests passed, failed and were skipped in a `bazel test`.

Usage: count_tests.py [--strict] [--command NAME] FILE STATUS. FILE is what Bazel
wrote for --build_event_json_file, or else the output of the one command NAME.
STATUS is its exit status. The counts are the last line.

A program of CppUnit suites says at the end of its log how many of its tests
passed and failed; any other target of Bazel is one test. A target that Bazel
could not build or did not come to run counts as one that failed, and so does,
once, a build that failed before its tests were known. A target that passed counts
as skipped if a line of its log matches SKIPS. With --strict, it then counts as
failed, unless allowed_skips.txt has that skip.

Before the counts, it lists the targets that failed. Without --strict, those with the
tag IN_STEP are listed apart.
"""

import argparse
import json
import pathlib
import re
import sys
import urllib.parse

# Bazel's exit status when all is well, but there was no test to run.
NO_TESTS_FOUND = 4

# The tag of a check that only keeps the course's text and exercises in step with the code.
IN_STEP = "in_step"

# What tests/support/test_main.cc says at the end.
COUNTS = re.compile(r"(\d+) tests passed, (\d+) failed\n?")

# How our scripts, Python's unittest and Node.js say that they have skipped something.
SKIPS = {r"SKIPPED: (.*)": r"\1",
         r"OK \(.*(skipped=\d+)": r"unittest has \1",
         r"[#ℹ] (skipped [1-9]\d*)": r"Node.js has \1"}


def read_events(path):
    """Yields each event; the last may be cut short when Bazel was stopped."""
    with open(path, encoding="utf-8", errors="replace") as lines:
        for line in lines:
            try:
                yield json.loads(line)
            except ValueError:
                return


def read_log(result):
    """Returns the lines of the log of a test's result, or none."""
    for output in result.get("testActionOutput", []):
        if output.get("name") == "test.log":
            uri = output.get("uri", "")
            path = urllib.parse.unquote(urllib.parse.urlparse(uri).path)
            try:
                with open(path, encoding="utf-8", errors="replace") as log:
                    return log.readlines()
            except OSError:
                break
    return []


def counts_in(log, has_passed):
    """Returns how many tests passed and failed in one run of a target."""
    counts = COUNTS.fullmatch(log[-1]) if log else None
    if not counts:
        return (1, 0) if has_passed else (0, 1)
    passed, failed = int(counts[1]), int(counts[2])
    # Something else went wrong than its tests: it ran for too long, say.
    return (passed, failed if has_passed else max(failed, 1))


def runs_in(path):
    """Returns the runs of each test that Bazel was asked for: their logs, and
    whether they have passed. A shard has a run of its own."""
    runs = {}
    for event in read_events(path):
        event_id = event.get("id", {})
        if "targetConfigured" in event_id:
            if event.get("configured", {}).get("testSize"):
                runs.setdefault(event_id["targetConfigured"]["label"], {})
        elif "testResult" in event_id:
            which = event_id["testResult"]
            result = event.get("testResult", {})
            # A later attempt takes the place of an earlier one.
            run = (which.get("run"), which.get("shard"))
            runs.setdefault(which["label"], {})[run] = (
                read_log(result), result.get("status") == "PASSED")
    return {label: list(its.values()) for label, its in runs.items()}


def in_step_checks(path):
    """Returns the labels of the targets that have the tag IN_STEP."""
    return {event["id"]["targetConfigured"]["label"] for event in read_events(path)
            if IN_STEP in event.get("configured", {}).get("tag", [])}


def print_failed(labels, in_step):
    """Lists the failed targets, in two groups."""
    groups = {
        "These tests of behaviour have failed:":
            [label for label in labels if label not in in_step],
        "These checks have failed, but they only keep the course's text and exercises in step\n"
        "with the code. An experiment may ignore them (docs/change_raft.md):":
            [label for label in labels if label in in_step],
    }
    for heading, group in groups.items():
        if group:
            print(heading, *group, sep="\n  ")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--strict", action="store_true")
    parser.add_argument("--command")
    parser.add_argument("file", type=pathlib.Path)
    parser.add_argument("status", type=int)
    options = parser.parse_args()
    allowed = pathlib.Path(__file__).with_name("allowed_skips.txt").read_text("utf-8")
    if options.command:
        lines = options.file.read_text("utf-8", "replace").splitlines()
        tests = {options.command: [(lines, options.status == 0)]}
    else:
        tests = runs_in(options.file)

    passed = failed = skipped = 0
    failed_labels = []
    for label, runs in sorted(tests.items()):
        counts = [counts_in(*run) for run in runs] or [(0, 1)]
        failures = sum(count[1] for count in counts)
        skips = {f"{label}: {found.expand(words)}" for log, _ in runs for line in log
                 for pattern, words in SKIPS.items() if (found := re.match(pattern, line))}
        for skip in sorted(skips):
            print("skipped", skip)
        if failures or not skips:
            passed += sum(count[0] for count in counts)
            failed += failures
            if failures:
                failed_labels.append(label)
            if failures and options.strict:
                print("failed", label)
        elif options.strict and not skips <= set(allowed.splitlines()):
            print(f"failed {label}: tools/allowed_skips.txt does not allow this skip")
            failed += 1
        else:
            skipped += 1
    if not options.strict and not options.command:
        print_failed(failed_labels, in_step_checks(options.file))
    if failed == 0 and options.status not in (0, NO_TESTS_FOUND):
        failed = 1
    print(f"{passed} passed, {failed} failed" + (f", {skipped} skipped" if skipped else ""))
    sys.exit(failed > 0)


if __name__ == "__main__":
    main()
