#!/usr/bin/env python3
"""Tests the playground's missions: the engine's verdicts must be fair, and each screen must fit the
window.

It runs in a directory that has STAGE/playground for stages 2 to 8. SEED=N varies the random plays.
"""
import contextlib
import io
import itertools
import os
import pathlib
import random
import tempfile
import unittest
from unittest import mock

from learn.playground import missions, scripts
from learn.playground.engine import Engine
from learn.playground.mission_screen import MissionScreen
from learn.practice.terminal import Terminal

MISSIONS = missions.load(pathlib.Path(__file__).resolve().parents[2])
SEED = int(os.environ.get("SEED", "1"))
# A put that gets no answer, because the leader restarts. {} takes the session, if any.
UNANSWERED = "cut 1; put color red{}; restart 1; heal"
ALICE = UNANSWERED.format(" as alice 1")

# For each mission, attempts that don't win: (commands, the final state or "refused", a phrase of
# the verdict or of the refusal).
NEAR_MISSES = {
    "two-owners": [
        ("cas lock absent a; restart 1; cas lock absent b", "lost", "no follower names b"),
        ("cut 3; cas lock absent a; restart 2", "lost", "only once"),
        ("restart 1", "lost", "only once"),
        ("cut 3; cas lock absent a; restart 1; cas lock absent b", "open", "no follower names b"),
        ("cut 3; cas lock absent a; heal; cas lock absent b", "open", "Only a"),
        ("cut 3; cas lock absent a; restart 1; heal; cas lock absent a", "lost", "Only a"),
        ("cas lock absent a; restart 1 3", "refused", "only one node"),
        ("cas lock absent a; restart 1; restart 3", "refused", "only one node"),
        ("cas lock absent a; cas lock a b", "refused", "only write"),
        ("cas door absent a", "refused", "only write"),
        ("delete lock", "refused", "does not permit")],
    "ahead": [
        ("restart 2; get color", "open", "No follower"), ("restart 2 3 4", "lost", "Too many"),
        ("restart 2 3; restart 1; get color", "open", "so does the leader"),
        ("restart 2 3; kill 1", "lost", "Too many"), ("restart 2; kill 1", "lost", "used up"),
        ("restart 2; kill 2; restart 1", "lost", "used up"),
        ("restart 2; kill 2; restart 2", "lost", "used up"),
        ("restart 2; kill 2; restart 3; restart 1", "open", "Ask it"),
        ("restart 2 3; kill 3; restart 1; get color at 2", "open", "Ask it"),
        ("restart 2 3; kill 3; restart 1; get size", "open", "Ask it"),
        ("restart 2 3; kill 2 3", "refused", "only one node"),
        ("cut 1", "refused", "does not permit"), ("wipe 1", "refused", "does not permit")],
    "two-unknowns": [
        ("put color red as alice 1", "lost", "got an answer"),
        ("cut 1; put color red as alice 1; heal", "lost", "got an answer"),
        ("put color red as alice 2", "lost", "got an answer"),
        (f"{ALICE}; put color red as alice 1", "refused", "in that order"),
        ("put color blue", "refused", "in that order"),
        ("put color red as alice", "refused", "as alice 1"),
        (f"{ALICE}; put color blue; put color red as alice 1", "lost", "got an answer"),
        (f"{ALICE}; put color blue; {UNANSWERED.format('')}", "lost", "blue is gone"),
        (f"{ALICE}; put color blue; {UNANSWERED.format(' as alice 2')}", "lost", "blue is gone"),
        (f"{UNANSWERED.format('')}; put color blue; {ALICE}", "lost", "blue is gone"),
        (UNANSWERED.format(" as alice 2"), "lost", "serial number 1"),
        (f"{UNANSWERED.format('')}; put color blue; {UNANSWERED.format(' as alice 2')}",
         "lost", "serial number 1"),
        (f"{ALICE}; put color blue; cut 1; put color red as alice 1", "open", "not known"),
        ("cut 1; wait 1s; put color red", "open", "not in the log"),
        ("put color green", "refused", "only writes")],
    "never-committed": [
        ("put color red; wait 10s", "open", "all are committed"),
        ("cut 1 2; cut 1 3; cut 1 4; put color red; wait 10s", "open", "Nodes 2, 3 and 4 lack"),
        ("delay 600ms; put color red; wait 10s", "open", "all are committed"),
        ("delay 600ms; put color red; cut 1 2; cut 1 3; wait 10s", "open", "are committed"),
        ("delay 600ms; put color red; cut 1 2; cut 1 3; cut 1 4; wait 9s", "open", "wait 1s"),
        ("delay 3s", "refused", "at most 2s"), ("cut 2 to 1", "refused", "both directions"),
        ("cut 1 2; heal 1 to 2", "refused", "both directions"), ("cut 1", "refused", "four links"),
        ("cut 1 2; cut 1 3; cut 1 4; cut 1 5", "refused", "three links")],
    "three-leaders": [
        ("heal", "lost", "Node 1 has heard"), ("nominate 4", "lost", "Node 3 has heard"),
        ("cut 3; heal 2 4; nominate 4", "lost", "Node 1 has heard"),
        ("cut 3; nominate 4", "lost", "no majority"),
        ("cut 1; cut 3; heal 2 4; heal 2 5; nominate 2", "lost", "no majority"),
        ("kill 1", "refused", "does not permit")],
    "lost-write": [
        ("get color", "open", "No client"),
        ("cut 1; put color blue; nominate 2; get color", "open", "No client"),
        ("put color blue; wipe 1", "lost", "still stores blue"),
        ("cut 3; put color blue; kill 1; heal; nominate 3; get color", "open", "store it"),
        ("wipe 2; get color", "open", "used up"),
        ("cut 3; put color blue; get color at 3", "open", "store it"),
        ("put color blue; put color red", "refused", "only write"),
        ("wipe 1 2", "refused", "only one disk"), ("wipe 1; wipe 2", "refused", "only one disk")],
    "erase-password": [
        ("restart 2 3; delete password", "open", "Nodes 1, 2 and 3 store"),
        ("restart 2 3; delete password; snapshot 1 2", "lost", "node 3 will never"),
        ("restart 3; delete password; snapshot 1 3; restart 2", "lost", "node 2 will never"),
        ("restart 2; delete password; snapshot 1 2", "open", "Node 3 stores"),
        ("restart 2; snapshot 1 2", "lost", "used up"),
        ("delete password; snapshot 1; restart 2; snapshot 2", "lost", "node 1 will never"),
        ("restart 2 3; snapshot 1 2 3", "refused", "two snapshots"),
        ("wipe 3", "refused", "does not permit")],
    "new-machines": [
        ("add 4", "lost", "2 of 4"), ("remove 3", "lost", "1 of 2"),
        ("add 4 5; remove 3", "lost", "2 of 4"),
        ("add 4 5; remove 2 3; add 6", "open", "3 of 4"),
        ("remove 2", "open", "Node 2 will fail"),
        ("add 4 5 6", "refused", "five members"), ("add 7", "refused", "new machines"),
        ("restart 3", "refused", "does not permit"),
        ("put color blue", "refused", "does not permit")],
}


def nodes(report):
    return report["cluster"]["nodes"]


def answers(reports, start):
    """Returns (index of the report, answer) for each command that begins with `start`."""
    return [(at, answer) for at, report in enumerate(reports) for answer in report["answers"]
            if answer["command"].startswith(start)]


def has_two_owners(reports):
    winners = {one["command"].split()[3] for _, one in answers(reports, "cas")
               if one["text"] == "ok"}
    return len(winners & {node["store"].get("lock") for node in nodes(reports[-1])[1:]}) == 2


def is_ahead(reports):
    leader, *followers = nodes(reports[-1])
    return (reports[-1]["command"] in ("get color", "get color at 1") and leader["is_running"]
            and not leader["store"] and any(one["store"] for one in followers))


def has_two_unknowns(reports):
    leader = nodes(reports[-1])[0]
    values = "".join(one["value"][0] for one in leader["log"] if one["is_committed"])
    return (values == "rbr"  # red, blue, red
            and any(nodes(one)[0]["store"] == {"color": "red"} for one in reports)
            and leader["store"] == {"color": "blue"}
            and "as alice" in next(one["command"] for one in reports if nodes(one)[0]["log"])
            and all(one["text"] != "ok" for _, one in answers(reports, "put color red")))


def is_never_committed(reports):
    seconds = 0
    for before, report in reversed(list(itertools.pairwise(reports))):
        everywhere = min(len(node["log"]) for node in nodes(before))
        verb, _, time = report["command"].partition(" ")
        if verb not in ("wait", "get") or nodes(report)[0]["commit_index"] >= everywhere:
            break
        seconds += int(time.removesuffix("s")) if verb == "wait" else 0
    return seconds >= 10


def has_lost_a_write(reports):
    done = [at for at, one in answers(reports, "put") if one["text"] == "ok"]
    return any(one["text"] == "red" and done and at > done[0]
               for at, one in answers(reports, "get"))


def is_erased(reports):
    return not any("abc" in str([node["log"], node["snapshot"]]) for node in nodes(reports[-1]))


# An independent implementation of each mission's goal, as a predicate on all reports of an attempt.
# new-machines has a test of its own.
GOALS = {"two-owners": has_two_owners, "ahead": is_ahead, "two-unknowns": has_two_unknowns,
         "never-committed": is_never_committed, "lost-write": has_lost_a_write,
         "erase-password": is_erased,
         "three-leaders": lambda reports: sum(node["role"] == "leader"
                                              for node in nodes(reports[-1])) == 3}


def random_command(rng, size):
    one, other = rng.sample(range(1, size + 1), 2)
    value = rng.choice(["red", "blue"])
    return rng.choice([
        f"kill {one}", f"restart {one}", f"restart {one}", f"cut {one}", f"cut {one} {other}",
        f"cut {one} to {other}", "heal", "heal", f"heal {one} {other}", f"nominate {one}",
        f"nominate {one}", f"snapshot {one}", "wait 1s", "get color", f"get color at {one}",
        f"put color {value}", f"put color {value}", f"put color {value} at {one}", "delete color",
        f"put color red as alice {rng.randint(1, 2)}", "cas color red blue as bob 1"])


class MissionsTest(unittest.TestCase):
    def setUp(self):
        self.enterContext(mock.patch.dict(os.environ, COLUMNS="80", LINES="24"))
        self.output = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "output"

    def engine(self, stage):
        program, = pathlib.Path.cwd().glob(f"stage{stage}_*/playground")
        return Engine(program, self.output)

    @contextlib.contextmanager
    def begin(self, name):
        """Yields an engine in which the mission is set up, and is being judged."""
        with self.engine(MISSIONS[name].stage) as engine:
            for line in MISSIONS[name].opening:
                self.assertEqual("", engine.run(line)[-1]["mistake"])
            yield engine

    def test_the_help_of_a_mission_has_only_the_forms_that_its_rules_permit(self):
        for name, form in (("never-committed", "cut N M"), ("never-committed", "heal [N [M]]"),
                           ("two-owners", "restart N"), ("ahead", "kill N"),
                           ("lost-write", "wipe N")):
            with self.begin(name) as engine:
                report, = engine.run(f"help {form.split()[0]}")
            self.assertEqual([form], [row["form"] for row in report["help"]])

    def test_each_solution_wins_with_its_last_command_and_needs_all_of_them(self):
        self.assertEqual(NEAR_MISSES.keys(), MISSIONS.keys())
        for name, mission in MISSIONS.items():
            lines = mission.solution
            with self.subTest(name), self.begin(name) as engine:
                self.assertEqual(["open"] * (len(lines) - 1) + ["won"],
                                 [engine.run(one)[-1]["verdict"]["state"] for one in lines])
            for at in range(len(lines)):
                with self.subTest(name, without=lines[at]), self.begin(name) as engine:
                    last = engine.run(";".join(lines[:at] + lines[at + 1:]))[-1]
                    self.assertNotEqual("won", last["verdict"]["state"])

    def test_a_near_miss_does_not_win_and_is_told_why(self):
        for name, plays in NEAR_MISSES.items():
            for line, ending, words in plays:
                with self.subTest(name, line=line), self.begin(name) as engine:
                    last = engine.run(line)[-1]
                    # The whole line has run. In new-machines, the mission's own write comes last.
                    self.assertEqual(line.split("; ")[-1] if not last["is_forced"] else
                                     "put color blue", last["command"])
                    self.assertEqual(ending,
                                     "refused" if last["mistake"] else last["verdict"]["state"])
                    self.assertIn(words, last["mistake"] or last["verdict"]["text"])

    def test_undo_takes_back_a_win_and_stops_at_the_set_up(self):
        for name, mission in MISSIONS.items():
            with self.subTest(name), self.begin(name) as engine:
                positions = [engine.run(line)[-1] for line in ["show leaders", *mission.solution]]
                for position in reversed(positions[:-1]):
                    undone, = engine.run("undo")
                    self.assertEqual((position["cluster"], position["verdict"]),
                                     (undone["cluster"], undone["verdict"]))
                for line in "undo", "cluster 3", "judge guarantees":
                    self.assertTrue(engine.run(line)[-1]["mistake"])

    def test_after_a_loss_only_undo_goes_on_and_after_a_win_all_does(self):
        with self.begin("new-machines") as engine:
            # The mission then kills node 2, and tries a write. That fails, so the mission is lost.
            self.assertEqual([False, True, True],
                             [one["is_forced"] for one in engine.run("add 4")])
            self.assertIn("undo", engine.run("add 5")[-1]["mistake"])
            engine.run(";".join(["undo", *MISSIONS["new-machines"].solution]))

            last, = engine.run("kill 4")

            self.assertEqual(("", "won"), (last["mistake"], last["verdict"]["state"]))

    def test_a_play_near_the_solution_wins_exactly_when_it_meets_the_goal(self):
        for name, is_met in GOALS.items():
            rng, mission, wins = random.Random(SEED), MISSIONS[name], 0
            for _ in range(30):
                with self.begin(name) as engine:
                    reports = engine.run("show leaders")
                    lines = list(mission.solution)
                    for _ in range(rng.randint(1, 4)):
                        lines.insert(rng.randrange(len(lines)), rng.choice(
                            [random_command(rng, len(nodes(reports[0]))), rng.choice(lines)]))
                    for line in lines:
                        reports += [one for one in engine.run(line) if not one["mistake"]]
                        state = reports[-1]["verdict"]["state"]
                        self.assertEqual(is_met(reports), state == "won", (name, lines, line))
                        if state != "open":
                            break
                    wins += state == "won"
            self.assertGreater(wins, 0, name)

    def test_a_write_fails_in_new_machines_exactly_when_the_majority_is_gone(self):
        """Tries every first and second change of members. No machine fails after the second."""
        def changes(members):
            for verb, ids in ("add", {4, 5, 6} - members), ("remove", members):
                for count in range(1, len(ids) + 1):
                    for chosen in itertools.combinations(sorted(ids), count):
                        if 0 < len(members ^ set(chosen)) <= 5:
                            yield f"{verb} {' '.join(map(str, chosen))}", members ^ set(chosen)

        def has_majority(members, dead):
            return 2 * len(members - dead) > len(members)

        def explore(engine, members, dead):
            for line, after in changes(members):
                state = engine.run(line)[-1]["verdict"]["state"]
                # A change is made only if the new members have a majority. Then the next old
                # machine fails: node 2, and then node 1.
                is_made, later = has_majority(after, dead), dead | {min(dead) - 1}
                survives = not is_made or has_majority(after, later)
                self.assertEqual("open" if survives else "lost", state, (members, line))
                if is_made and survives and 1 not in later:
                    explore(engine, after, later)
                engine.run("undo")

        with self.begin("new-machines") as engine:
            explore(engine, {1, 2, 3}, {3})

    def test_the_courses_functions_break_no_guarantee(self):
        rng = random.Random(SEED)
        rare = ["delay 400ms", "delay 1ms", "delay 2s for 1 to 2", "hang disk 2", "add 4",
                "remove 1"]
        for stage in range(2, 9):
            with self.engine(stage) as engine:
                engine.run(scripts.JUDGE)
                for play in range(16):
                    size = rng.choice([3, 3, 4, 5])
                    lines = [random_command(rng, size) for _ in range(25)]
                    for line in rng.sample(rare, 2 * (play % 2)):
                        lines.insert(rng.randrange(len(lines)), line)
                    lines.insert(0, f"cluster {size}" + " with timers" * (stage > 5 and play < 2))
                    for at, line in enumerate(lines):
                        self.assertEqual({"state": "open", "text": ""},
                                         engine.run(line)[-1]["verdict"], (stage, lines[:at + 1]))

    def test_a_breach_is_named_and_undo_takes_it_back(self):
        mission = MISSIONS["lost-write"]
        with self.engine(6) as engine:
            engine.run(scripts.JUDGE)

            broken = scripts.last_report(engine, mission.set_up + mission.solution)
            undone = scripts.last_report(engine, ["undo", "undo"])

        self.assertEqual("Leader Completeness is broken: node 3 has led without the entry that "
                         "node 1 had committed at index 3.", broken["verdict"]["text"])
        self.assertEqual("", undone["verdict"]["text"])

    def test_each_screen_fits_80_by_24_and_shows_the_goal_until_it_is_met(self):
        terminal = Terminal()
        terminal.has_colours = terminal.can_clear = False
        for name, mission in MISSIONS.items():
            wins = []
            with self.subTest(name), self.engine(mission.stage) as engine:
                screen = MissionScreen(terminal, engine, mission, lambda: wins.append(1),
                                       is_on_path=True)
                for line in [None, *["hint"] * len(mission.hints), "task", "solution", "help",
                             NEAR_MISSES[name][0][0].split(";")[0], "again", *mission.solution]:
                    with contextlib.redirect_stdout(io.StringIO()) as text:
                        if line is None:
                            screen.begin("your 6.4")  # The heading names the learner's exercises.
                        else:
                            screen.handle_line(line)
                    shown = text.getvalue().removeprefix("\n")
                    self.assertLessEqual(len(shown.splitlines()) + len(["prompt"]), 24, shown)
                    self.assertLess(max(map(len, shown.splitlines())), 80, shown)
                    self.assertIn(mission.lesson if wins else mission.goal, " ".join(shown.split()))
                self.assertEqual([1], wins)

    def test_the_solution_wins_if_it_is_pasted_as_the_screen_shows_it(self):
        terminal = Terminal()
        terminal.has_colours = terminal.can_clear = False
        for name, mission in MISSIONS.items():
            wins = []
            with (self.subTest(name), self.engine(mission.stage) as engine,
                  contextlib.redirect_stdout(io.StringIO()) as text):
                screen = MissionScreen(terminal, engine, mission, lambda: wins.append(1),
                                       is_on_path=True)
                screen.begin("your 6.4")
                screen.handle_line("solution")
                shown = text.getvalue().partition("From the start:")[2].partition("\n\n")[0]
                for row in shown.strip().splitlines():
                    screen.handle_line(row.strip(" `"))
                self.assertEqual([1], wins)

    def test_waits_add_up(self):
        with self.begin("never-committed") as engine:
            lines = [*MISSIONS["never-committed"].solution[:-1], "wait 5s", "wait 5s"]
            self.assertEqual("won", engine.run(";".join(lines))[-1]["verdict"]["state"])

    def test_pre_votes_without_an_election_are_told_as_such(self):
        with self.engine(8) as engine:
            report = engine.run("cluster 3 with timers; kill 2 3; wait 3s")[-1]
        self.assertEqual("No election begins.", report["story"][-1]["text"])

    def test_a_win_in_the_middle_of_a_line_shows_the_lesson(self):
        mission = MISSIONS["ahead"]
        with self.engine(3) as engine, contextlib.redirect_stdout(io.StringIO()) as text:
            screen = MissionScreen(Terminal(), engine, mission, lambda: None, is_on_path=False)
            screen.begin("your 3.5")
            screen.handle_line(";".join([*mission.solution, "get color"]))

        self.assertIn(mission.lesson[:40], text.getvalue())

    def test_a_report_has_the_values_of_a_taken_or_installed_snapshot(self):
        with self.begin("erase-password") as engine:
            report = engine.run("restart 3; kill 3; restart 2; delete password; snapshot 2")[-1]

        old = {"password": "abc"}
        self.assertEqual([old, {}, old], [one["snapshot"] for one in nodes(report)])


if __name__ == "__main__":
    unittest.main()
