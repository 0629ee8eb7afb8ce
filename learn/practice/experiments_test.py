#!/usr/bin/env python3
"""Each experiment of ./practice break shows its effect, and only with its mistake.

experiments_test.py stage3_log_repl/practice_server.json

The argument names stage 3's kit (see kit.bzl). The test finds stage 6's kit next to it.
"""
import dataclasses
import json
import pathlib
import re
import tempfile
import unittest

from learn.practice import breaking, given_kits, kits, play
from learn.practice.course import Course
from learn.practice.experiments import EXPERIMENTS, Effect

COURSE = Course(pathlib.Path(__file__).resolve().parent.parent.parent)
# The runs that the web site shows: for each experiment, the notes of the healthy run and of the
# broken run. A note whose text differs from run to run is left out.
RECORDED = json.loads(
    pathlib.Path(__file__).resolve().with_name("recorded_runs.json").read_bytes())
NUMBER = re.compile(r"\d+(?:\.\d+)?")


class Notes(list):
    """Implements experiments.Report by collecting [step, result] pairs."""

    def note(self, step, result):
        self.append([step, str(result)])

    def suggest_command(self, command, remark):
        pass


def without_numbers(notes):
    return [[step, NUMBER.sub("N", result)] for step, result in notes]


def last_number(notes):
    """Returns the last number in the result of the last note, or 0 if it has none."""
    _, result = notes[-1]
    numbers = NUMBER.findall(result)
    return float(numbers[-1]) if numbers else 0.0


def last_number_rises(runs):
    usual, broken = runs
    return last_number(broken) > last_number(usual)


def experiment_named(name):
    return next(one for one in EXPERIMENTS if one.name == name)


class ExperimentsTest(unittest.TestCase):

    def expect(self, effect, experiment, changes, healthy=None):
        """Runs the experiment with `changes`, and asserts its effect. Returns cluster and notes."""
        stage = play.stage_of(COURSE, str(experiment.stage))
        built = kits.load_kits((KITS.parent.parent / stage / KITS.name).resolve(), stage)
        files = breaking.changed_files(COURSE, changes)
        notes = Notes()
        with tempfile.TemporaryDirectory() as work:
            bench = kits.Workbench(COURSE, pathlib.Path(work))
            server = breaking.build(bench, built, files, experiment.name)
            with experiment.run(server, notes, healthy) as (seen, cluster):
                self.assertEqual(effect, seen, notes)
        return cluster, notes

    def expect_as_recorded(self, recorded, runs):
        """Compares the healthy and the broken run with their recordings. Measured numbers may
        differ, but the last number must rise with the mistake exactly if it does in the
        recording."""
        for shown, notes in zip(recorded, runs, strict=True):
            kept = [note for note in notes if note[0] in dict(shown)]
            self.assertEqual(without_numbers(shown), without_numbers(kept), json.dumps(notes))
        self.assertEqual(last_number_rises(recorded), last_number_rises(runs), runs)

    def test_each_mistake_harms_a_cluster_that_is_healthy_without_it(self):
        for experiment in EXPERIMENTS:
            with self.subTest(experiment.name):
                healthy, usual = self.expect(Effect.HEALTHY, experiment, [])
                _, broken = self.expect(Effect.HARMED, experiment, experiment.changes, healthy)
                self.expect_as_recorded(RECORDED[experiment.name], [usual, broken])

    def test_loopback_hides_a_short_write(self):
        experiment = experiment_named("short-write")
        self.expect(Effect.HEALTHY, dataclasses.replace(experiment, megabits_per_second=0),
                    experiment.changes)

    def test_nagle_alone_and_two_sends_alone_cause_no_delay(self):
        experiment = experiment_named("nagle")
        for change in experiment.changes:
            self.expect(Effect.HEALTHY, experiment, [change])


if __name__ == "__main__":
    KITS = given_kits.take("a kit is linked without a sanitizer's library")
    unittest.main()
