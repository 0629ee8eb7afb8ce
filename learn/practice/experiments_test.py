#!/usr/bin/env python3
"""Each experiment of ./practice break shows its effect, and only with its mistake.

experiments_test.py stage3_log_repl/practice_server.json

The kit of stage 6 lies in the same way beside that of stage 3.
"""
import dataclasses
import pathlib
import tempfile
import unittest

from learn.practice import breaking, given_kits, kits, play
from learn.practice.course import Course
from learn.practice.experiments import EXPERIMENTS, Effect

COURSE = Course(pathlib.Path(__file__).resolve().parent.parent.parent)


class Notes(list):
    def note(self, step, result):
        self.append(f"{step}: {result}")

    def look(self, command, remark):
        pass


def experiment_named(name):
    return next(one for one in EXPERIMENTS if one.name == name)


class ExperimentsTest(unittest.TestCase):

    def expect(self, effect, experiment, changes, healthy=None):
        stage = play.stage_of(COURSE, str(experiment.stage))
        built = kits.load_kits((KITS.parent.parent / stage / KITS.name).resolve(), stage)
        files = breaking.changed_files(COURSE, changes)
        notes = Notes()
        with tempfile.TemporaryDirectory() as work:
            bench = kits.Workbench(COURSE, pathlib.Path(work))
            server = breaking.build(bench, built, files, experiment.name)
            with experiment.run(server, notes, healthy) as (seen, cluster):
                self.assertEqual(effect, seen, notes)
        return cluster

    def test_each_mistake_harms_a_cluster_that_is_healthy_without_it(self):
        for experiment in EXPERIMENTS:
            with self.subTest(experiment.name):
                healthy = self.expect(Effect.HEALTHY, experiment, [])
                self.expect(Effect.HARMED, experiment, experiment.changes, healthy)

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
