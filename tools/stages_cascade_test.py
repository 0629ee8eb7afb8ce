"""A cascade carries the whole change, or says what it has not carried, also in an untidy checkout.

SEED=N in the environment repeats one run of the random test, and RUNS=N sets their number.
"""
import contextlib
import io
import os
import random
import re
import shlex
import shutil
import subprocess
import unittest
import unittest.mock

import stages
import stages_refresh
from stages_test import A, B, BASE, C, CLUTTER, FIXED, MadeUpRepository


def named_command(said):
    return shlex.split(said.partition("then run python3 tools/stages.py")[2])


class UntidyRepository(MadeUpRepository):
    def setUp(self):
        super().setUp()
        # The formatter is slow to start, and stages_test.py covers it.
        patch = unittest.mock.patch.object(stages_refresh, "FORMATTER", "true")
        patch.start()
        self.addCleanup(patch.stop)

    def edit(self, path, old, new):
        self.put(path, self.get(path).replace(old, new))

    def names_in(self, stage):
        return {path.name for path in (self.root / stage).iterdir()} - {"lesson.parts"}


class ObstaclesTest(UntidyRepository, unittest.TestCase):
    def test_a_later_file_may_be_merely_saved_or_have_an_unstaged_edit(self):
        os.utime(self.root / B / "x.cc", (1, 1))
        self.edit(f"{C}/x.cc", "line_15", "mine")
        self.put(f"{A}/x.cc", FIXED)

        self.run_main("cascade", A)

        self.assertEqual(FIXED.replace("line_15", "mine") + "int c();\n", self.get(f"{C}/x.cc"))

    def test_a_renamed_file_keeps_each_stages_own_lines_also_after_a_second_cascade(self):
        (self.root / A / "x.cc").unlink()
        self.put(f"{A}/y.cc", FIXED)

        for _ in range(2):
            self.run_main("cascade", A)

            self.assertEqual({"y.cc"}, self.names_in(C))
            self.assertEqual(FIXED + "int c();\n", self.get(f"{C}/y.cc"))

    def test_a_deleted_file_that_differs_later_holds_back_the_whole_change(self):
        (self.root / A / "x.cc").unlink()
        self.put(f"{A}/new.h", "int n;\n")

        said = self.run_main("cascade", A, status=1)

        self.assertIn(f"nothing was carried into {B}", said)
        self.assertEqual(["cascade", A], named_command(said))
        self.assertEqual({"x.cc"}, self.names_in(B))

    def test_no_untracked_namesake_of_a_new_file_is_overwritten(self):
        self.put(f"{A}/raft/new.h", "int n;\n")
        for namesake in "raft", "raft/new.h", "raft/new.h/notes":
            self.put(f"{C}/{namesake}", "mine\n")

            said = self.run_main("cascade", A, status=1)

            self.assertEqual(["cascade", B], named_command(said))
            self.assertEqual("mine\n", self.get(f"{C}/{namesake}"))
            (self.root / C / namesake).unlink()

    def test_the_named_command_keeps_the_revision(self):
        self.put(f"{A}/x.cc", FIXED)
        self.commit()
        (self.root / B / "x.cc").unlink()

        said = self.run_main("cascade", A, "--since", "HEAD~1", status=1)
        self.git("restore", B)
        self.run_main(*named_command(said))

        self.assertIn("fixed", self.get(f"{C}/x.cc"))

    def test_a_change_that_ends_early_is_named(self):
        self.put(f"{B}/x.cc", FIXED)
        self.commit()
        for name in "x.cc", "old.h", "notes.txt":
            self.put(f"{A}/{name}", FIXED)

        said = self.run_main("cascade", A, status=1)

        self.assertIn(f"{B}/x.cc is committed with the change already, but {C}/x.cc lacks", said)
        self.assertIn(f"There is no {B}/old.h", said)
        self.assertIn(f"{A}/notes.txt is not carried", said)

    def test_a_file_that_a_later_stage_has_renamed_fails_the_cascade_after_the_others(self):
        for is_deleted in False, True:
            self.git("reset", "--hard")
            self.put(f"{A}/x.cc", FIXED)
            self.put(f"{A}/old.h", FIXED)
            if is_deleted:
                (self.root / A / "old.h").unlink()

            said = self.run_main("cascade", A, status=1)

            self.assertIn(f"There is no {B}/old.h", said)
            self.assertIn("fixed", self.get(f"{C}/x.cc"))

    def test_a_fix_that_all_later_stages_have_is_complete(self):
        for stage in B, C:
            self.edit(f"{stage}/x.cc", "line_3", "fixed")
        self.commit()
        self.put(f"{A}/x.cc", FIXED)

        self.run_main("cascade", A)

    def test_a_failed_check_fails_the_cascade_and_only_its_remedy_is_printed(self):
        self.put(f"{A}/x.cc", FIXED)
        checks = {"-c exit(0)": "Do nothing.", "-c exit('stale')": "Quote it anew."}
        with unittest.mock.patch.object(stages_refresh, "CHECKS", checks):
            said = self.run_main("cascade", A, status=1)
        self.assertIn("\nstale\n\nQuote it anew.\n", said)
        self.assertNotIn("Do nothing.", said)

    def test_a_gap_is_named_also_if_a_conflict_stops_the_cascade(self):
        self.edit(f"{C}/x.cc", "line_3", "other")
        self.commit()
        for name in "x.cc", "old.h":
            self.put(f"{A}/{name}", FIXED)

        self.assertIn(f"There is no {B}/old.h", self.run_main("cascade", A, status=1))

    def test_a_file_marked_skip_worktree_is_neither_carried_nor_staged(self):
        for stage in A, B, C:
            self.put(f"{stage}/private.h", BASE)
        self.commit()
        self.git("update-index", "--skip-worktree", f"{A}/private.h", f"{C}/private.h")
        self.put(f"{A}/private.h", "mine\n")
        (self.root / C / "private.h").unlink()  # as in a sparse checkout
        self.put(f"{A}/x.cc", FIXED)

        self.run_main("cascade", A)

        self.assertEqual([f"M  {stage}/x.cc" for stage in (A, B, C)],
                         self.git("status", "--porcelain").splitlines())
        self.assertEqual(("mine\n", BASE), (self.get(f"{A}/private.h"), self.get(f"{B}/private.h")))

    def test_a_file_marked_skip_worktree_that_needs_the_change_stops_the_cascade(self):
        self.git("update-index", "--skip-worktree", f"{C}/x.cc")
        self.put(f"{C}/x.cc", BASE + "int mine();\n")
        self.put(f"{A}/x.cc", FIXED)

        said = self.run_main("cascade", A, status=1)

        self.assertEqual(["cascade", B], named_command(said))
        self.assertEqual(BASE + "int mine();\n", self.get(f"{C}/x.cc"))
        self.assertEqual(f"S {C}/x.cc\n", self.git("ls-files", "-t", f"{C}/x.cc"))

    def test_a_listed_stage_without_its_folder_is_not_passed_over(self):
        self.put(f"{A}/x.cc", FIXED)
        moved = (self.root / B).rename(self.root / "stage1_mine")

        said = self.run_main("cascade", A, status=1)
        moved.rename(self.root / B)
        self.run_main(*named_command(said))

        self.assertIn(f"nothing was carried into {B}", said)
        self.assertIn("fixed", self.get(f"{C}/x.cc"))

    def test_after_a_conflict_is_resolved_and_committed_the_cascade_asks_for_since(self):
        self.edit(f"{B}/x.cc", "line_3", "other")
        self.edit(f"{C}/x.cc", "line_3", "other")
        self.commit()
        self.put(f"{A}/x.cc", FIXED)
        command = named_command(self.run_main("cascade", A, status=1))
        self.put(f"{B}/x.cc", FIXED + "int b();\n")
        self.commit()

        self.assertRegex(self.run_main(*command, status=1),
                         f"Nothing was carried from {B}.*--since")
        self.assertNotIn("Nothing was carried", self.run_main(*command, "--since", "HEAD~1"))
        self.assertIn("fixed", self.get(f"{C}/x.cc"))

    def test_whichever_git_command_fails_the_cascade_fails_and_can_go_on(self):
        run = subprocess.run
        for broken in ("ls-tree", "ls-files", "diff", "diff-index", "diff-files", "update-index",
                       "hash-object", "cat-file", "merge-file", "checkout-index", "show", "grep"):
            def run_or_fail(command, **options):
                return run(["sh", "-c", "exit 2"] if command[1] == broken else command, **options)

            with self.subTest(broken):
                self.git("reset", "--hard")
                self.put(f"{A}/x.cc", FIXED)

                with unittest.mock.patch.object(subprocess, "run", run_or_fail):
                    said = self.run_main("cascade", A, status=1)
                self.run_main(*named_command(said) or ["cascade", A])

                self.assertIn(f"git {broken} has failed", said)
                self.assertEqual(FIXED + "int c();\n", self.get(f"{C}/x.cc"))


class SecondCascadeTest(UntidyRepository, unittest.TestCase):
    """The first cascade has carried two edits of x.cc, and a new file."""

    def setUp(self):
        super().setUp()
        self.put(f"{A}/x.cc", FIXED.replace("line_15", "second"))
        self.put(f"{A}/new.h", "int n;\n")
        self.run_main("cascade", A)

    def test_the_last_stage_follows_whatever_becomes_of_the_edits(self):
        self.edit(f"{C}/x.cc", "line_9", "mine")
        for text in FIXED, FIXED.replace("fixed", "fixed_again"), BASE:
            self.put(f"{A}/x.cc", text)

            self.run_main("cascade", A)

            self.assertEqual(text.replace("line_9", "mine") + "int c();\n", self.get(f"{C}/x.cc"))

    def test_the_whole_change_can_be_taken_back(self):
        self.git("restore", "--staged", "--worktree", A)

        self.run_main("cascade", A)

        self.assertEqual("", self.git("status", "--porcelain"))

    def test_the_edited_file_can_be_renamed(self):
        (self.root / A / "x.cc").rename(self.root / A / "y.cc")

        self.run_main("cascade", A)

        self.assertEqual({"y.cc", "new.h"}, self.names_in(C))
        self.assertEqual(self.get(f"{A}/y.cc") + "int c();\n", self.get(f"{C}/y.cc"))

    def test_after_a_reset_another_fix_of_the_same_line_is_carried(self):
        self.git("reset", "--hard")
        self.edit(f"{A}/x.cc", "line_3", "other")

        self.run_main("cascade", A)

        self.assertEqual(BASE.replace("line_3", "other") + "int c();\n", self.get(f"{C}/x.cc"))

    def test_after_a_reset_the_same_edit_by_hand_in_a_later_stage_is_kept(self):
        by_hand = self.get(f"{B}/x.cc")
        self.git("reset", "--hard")
        self.put(f"{B}/x.cc", by_hand)
        self.put(f"{A}/other.h", "int o;\n")

        self.run_main("cascade", A)

        self.assertEqual(by_hand, self.get(f"{B}/x.cc"))

    def test_a_change_that_was_taken_back_but_edited_later_is_kept_and_named(self):
        self.edit(f"{C}/x.cc", "fixed", "mine")
        self.put(f"{A}/x.cc", BASE)

        said = self.run_main("cascade", A, status=1)

        self.assertIn(f"{C}/x.cc may still have a change", said)
        self.assertIn("mine", self.get(f"{C}/x.cc"))


class RandomTest(UntidyRepository, unittest.TestCase):
    """Each edit adds a line that no other has, so the test can look for it in each stage."""
    NAMES = "p.h", "q.h", "r.h"

    def add_line(self, path, line):
        lines = self.get(path).splitlines(keepends=True) if (self.root / path).exists() else []
        lines.insert(self.rng.randint(0, min(len(lines), 3)), line)
        self.put(path, "".join(lines))

    def commit_random_stages(self):
        for name in self.NAMES:
            text = BASE.replace("line", name[0])
            for stage in A, B, C:
                self.put(f"{stage}/{name}", text)
                if self.rng.random() < 0.4:
                    self.add_line(f"{stage}/{name}", f"// Since {stage}.\n")
                text = self.get(f"{stage}/{name}")
        self.commit()

    def change_first_stage(self):
        """Returns, by file, the line that each stage must get; None if the file must go."""
        expected = {}
        for name in self.NAMES:
            kind = self.rng.choice(["edit", "add", "rename", "delete"])
            edited = name if kind == "edit" else f"new_{name}"
            if kind == "rename":
                self.put(f"{A}/{edited}", self.get(f"{A}/{name}"))
            if kind in ("rename", "delete"):
                (self.root / A / name).unlink()
                expected[name] = None
            if kind != "delete":
                expected[edited] = f"// The fix of {name}.\n"
                self.add_line(f"{A}/{edited}", expected[edited])
        return expected

    def make_untidy(self):
        """Returns the user's other edits, as (stage, line)."""
        edits = []
        for name in self.NAMES:
            stage = self.rng.choice([B, C])
            kind = self.rng.choice(["touch", "delete", "edit", "staged edit", "namesake"])
            path = f"{stage}/new_{name}" if kind == "namesake" else f"{stage}/{name}"
            if kind == "touch":
                os.utime(self.root / path, (1, 1))
            elif kind == "delete":
                (self.root / path).unlink()
            else:
                line = f"// My edit of {path}.\n"
                self.add_line(path, line)
                edits.append((stage, line))
            if kind == "staged edit":
                self.git("add", path)
        shutil.copytree(self.root / B, self.root / "stage1_copy")
        for name in self.rng.sample([*CLUTTER, "notes.txt"], 3):
            self.put(f"{self.rng.choice([A, B])}/{name}", "clutter\n")
        return edits

    def follow_advice(self, said):
        conflicts = re.findall(r"(?:resolve the conflict in| and) (stage\S+\.h)", said)
        for path in conflicts + re.findall(r"(\S+) has conflict markers", said):
            text, markers = re.subn(r"(?m)^[<=>]{7}.*\n", "", self.get(path))
            self.assertGreater(markers, 0, said)
            self.put(path, text)
        for path in re.findall(r"`git add (\S+)`", said):
            self.git("add", path)
        for path in re.findall(r"(\S+) needs the change, but you have deleted", said):
            self.git("checkout", "--quiet", "HEAD", "--", path)
        for path in re.findall(r"(\S+)(?: differs from the file|, but both exist| is not carried)",
                               said):
            (self.root / path).rename(self.root / f"{path}.bak")

    def cascade_to_the_end(self):
        command = ["cascade", A]
        for _ in range(30):
            out = io.StringIO()
            with contextlib.redirect_stdout(out), contextlib.redirect_stderr(out):
                if stages.main(command) == 0:
                    return
            if self.rng.random() < 0.8:  # A hasty user only runs the named command.
                self.follow_advice(out.getvalue())
            command = named_command(out.getvalue()) or command
        self.fail(f"the advice leads nowhere:\n{out.getvalue()}")

    def check_one_run(self):
        self.commit_random_stages()
        expected = self.change_first_stage()
        edits = self.make_untidy()

        self.cascade_to_the_end()

        for stage in A, B, C:
            for name, line in expected.items():
                if line:
                    self.assertEqual(1, self.get(f"{stage}/{name}").count(line), f"{stage}/{name}")
                else:
                    self.assertNotIn(name, self.names_in(stage))
        for stage, line in edits:
            files = (self.root / stage).glob("*.h*")
            self.assertIn(line, "".join(file.read_text() for file in files if file.is_file()))
        self.assertNotRegex(self.git("diff", "--cached"), "clutter|stage1_copy|<<<<<<<")

    def test_following_the_advice_carries_each_change_and_loses_no_edit(self):
        seeds = range(int(os.environ.get("RUNS", 12)))
        for seed in [int(os.environ["SEED"])] if "SEED" in os.environ else seeds:
            with self.subTest(seed=seed):
                self.setUp()
                self.rng = random.Random(seed)
                self.check_one_run()


if __name__ == "__main__":
    unittest.main()
