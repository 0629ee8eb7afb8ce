#!/usr/bin/env python3
"""A page with questions keeps the rules of CONTRIBUTING.md, and a terminal shows every page."""
import itertools
import os
import pathlib
import random
import re
import subprocess
import sys
import types
import unittest

from learn.path import commands, predictions, reading, runs, site, table
from learn.practice import rendering
from learn.practice.course import Course
from learn.practice.experiments import Change

ROOT = pathlib.Path(__file__).resolve().parents[2]
COURSE = Course(ROOT)
PATH = site.path()
LESSONS = [step for step in PATH if step.stretch and step.stretch.is_lesson]
PAGES = {step.name: [one for one in LESSONS if one.name == step.name] for step in LESSONS}
SEED = int(os.environ.get("SEED", 1))

# The last letter of each page's released steps: chapter-0a to chapter-0d, and so on.
RELEASED = ("chapter-0d chapter-1b chapter-2c chapter-3f chapter-4d chapter-5c chapter-6g "
            "chapter-7h chapter-8h extras-8a detour-1d detour-2e detour-3d detour-4e testing-1a")


def diff_of(paragraph):
    return subprocess.check_output(
        [sys.executable, "tools/stages.py", "diff", *paragraph["words"].split()], cwd=ROOT,
        text=True)


def shown(markdown, width=80, folder=ROOT):
    terminal = types.SimpleNamespace(width=width, has_colours=False, paint=lambda _, text: text)
    return list(rendering.paragraphs(markdown, terminal, folder))


class LessonTest(unittest.TestCase):
    def test_released_steps_keep_their_names(self):
        names = {last[:-1] + chr(letter) for last in RELEASED.split()
                 for letter in range(ord("a"), ord(last[-1]) + 1)}
        self.assertEqual(set(), names - {step.id for step in PATH})

    def test_a_page_has_lessons_only_and_exactly_if_it_has_questions(self):
        self.assertEqual([row.id for ideas in table.LENGTHS.values() for rows in ideas.values()
                          for row in rows if row.id], [step.id for step in LESSONS])

    def test_a_lesson_is_short(self):
        for step in LESSONS:
            self.assertLessEqual(step.minutes, 20, step.id)

    def test_a_lesson_begins_with_a_heading_and_ends_with_a_verdict(self):
        for step, following in itertools.pairwise(PATH):
            if step in LESSONS:
                text = step.stretch.text.partition("\nNext: ")[0].strip()
                self.assertRegex(text, r"\A#+ ", step.id)
                self.assertTrue(following.kind not in ("read", "project") or text.endswith(
                    "</details>") and step.stretch.predictions, step.id)

    def test_a_chapter_asks_about_the_paper_the_diff_and_its_tests(self):
        for page, steps in PAGES.items():
            if not page.startswith("chapter"):
                continue
            stage = int(page.partition("-")[2])
            for pattern in [reading.PAPER] * (stage > 1) + [reading.DIFF] * (stage > 0):
                after = [step.stretch.text[one.end():] for step in steps
                         for one in pattern.finditer(step.stretch.text)]
                self.assertTrue(after and all(predictions.OPENING in text for text in after),
                                f"{page}: no question follows {pattern.pattern}")
            self.assertTrue(any(one.changes and one.runs_tests for step in steps
                                for one in step.stretch.predictions), page)

    def test_a_chapter_states_its_time(self):
        for page, steps in PAGES.items():
            if page.startswith("chapter"):
                hours = max(round(sum(step.minutes for step in steps) / 30), 1) / 2
                self.assertIn(f"| Time | {hours:g} hour{'s' * (hours != 1)} of reading",
                              steps[0].stretch.text)

    def test_a_diff_has_about_its_stated_length_and_nothing_shows_a_later_exercise(self):
        for step in LESSONS:
            changes = [change for one in step.stretch.predictions for change in one.changes]
            diffs = ""
            for paragraph in reading.DIFF.finditer(step.stretch.text):
                diffs += (diff := diff_of(paragraph))
                self.assertAlmostEqual(1, diff.count("\n") / int(paragraph["lines"]), delta=0.25,
                                       msg=f"{step.id}: it has {diff.count(chr(10))} lines")
            for later in PATH[PATH.index(step):] if changes or diffs else ():
                exercise = later.kind == "exercise" and COURSE.get(later.name)
                if exercise and step.page.startswith(exercise.stage):
                    for signature, body in COURSE.bodies(exercise).items():
                        self.assertNotIn(f"\n+{signature.partition('(')[0]}(", diffs, step.id)
                        self.assertFalse([one for one in changes if one.old.strip() in body],
                                         f"{step.id} gives {later.id} away")

    def test_the_time_of_a_lesson_is_that_of_its_words_lines_pages_and_questions(self):
        for minutes, text in (
                (3, "word " * 201), (1, "[word](" + "target/" * 200 + ") - " * 200),
                (2, "```cpp\n" + "a line of many words\n" * 40 + "```\n"),
                (3, "**Predict.** Why?\n"), (16, "**Read the paper** (1.5 pages): all.\n"),
                (6, "**Read the diff** (100 lines):\n`python3 tools/stages.py diff 3`.\n")):
            self.assertEqual(minutes, reading.minutes_of(text), text)


class QuestionTest(unittest.TestCase):
    def made_up(self, draw):
        """A question's Markdown, and its changes, options, commands and answer."""
        def words():
            return " ".join(draw.choices(["a", "1.", "`b`", "*c*", "$", "---", "No."], k=3))

        def items(texts):
            return "".join(f"{at}. " + text.replace(" ", "\n   ", draw.randrange(2)) + "\n"
                           for at, text in enumerate(texts, 1))

        changes = [Change(f"dir/{at}.cc", f"same\n{at} {words()}\n", f"same\n{words()}\n")
                   for at in range(draw.randrange(3))]
        diff = "".join(f"--- {one.path}\n same\n-{one.old[5:]}+{one.new[5:]}" for one in changes)
        options = [f"`{at}`: {words()}" for at in range(draw.randint(3, 4))]
        answer = draw.randint(1, len(options))
        blocks = [[f"$ {words()}", words()] for _ in range(draw.randint(1, 3))]
        return (f"**Predict.** {words()}\n\n" + f"```diff\n{diff}```\n\n" * bool(diff)
                + items(options) + "\n<details><summary>Run it</summary>\n\n"
                + "".join("```console\n" + "\n".join(lines) + "\n```\n\n" for lines in blocks)
                + "".join(f"{at}. {'Yes' if at == answer else 'No'}. {words()}\n"
                          for at in range(1, len(options) + 1))
                + "\n</details>"), (changes, options, blocks, answer)

    def test_a_question_is_read_as_it_was_written(self):
        draw = random.Random(SEED)
        for _ in range(200):
            made = [self.made_up(draw) for _ in range(draw.randrange(4))]
            page = "".join("Text.\n" * draw.randrange(3) + f"\n{text}\n\n" for text, _ in made)
            lines = page.split("\n")
            self.assertEqual(made, [
                ("\n".join(lines[one.start:one.end]),
                 (one.changes, one.options,
                  [lines[block.line:block.line + len(block.lines)] for block in one.blocks],
                  one.answer)) for one in predictions.find(page)], f"SEED={SEED}")

    def test_an_output_shows_an_option_only_as_a_whole_word_and_alone(self):
        question = predictions.Prediction(0, 0, "", [], ["`1`: a", "`12`: b", "`a.c`: c"], [], [])
        self.assertEqual([1, 2, 3, 0, 0, 0],
                         [*map(question.shown_by, ["x:1", "12\n", "a.c", "abc", "1 12", "121"])])


class RenderingTest(unittest.TestCase):
    def test_each_kind_of_paragraph(self):
        for markdown, lines in {
                '## A *b* <a id="c"></a>': ["A b"],
                "one [two](a.md#b) **three**\n`*p*`": ["one two", "three `*p*`"],
                "1. five six seven\n2. eight": ["1. five six", "   seven", "2. eight"],
                "| A | B |\n|---|---|\n| 1 | 2 \\| 3 |": ["- A: 1", "  B: 2 | 3"],
                "| | |\n|---|---|\n| Time | 2 h |": ["- Time: 2 h"],
                "![A\nlog](p.svg)": ["Picture. A", "log"],
                "```console nightly\n$ a long [line](x)\n```": ["  $ a long [line](x)"]}.items():
            self.assertEqual([lines], shown(markdown, 13))

    def test_a_run_says_where_it_repeats_a_command(self):
        blocks = [commands.Block(1, "console", ["$ n=0"]),
                  commands.Block(4, "console eventually", ["$ m=1", "$ echo $((n += m))", "3"])]
        said = []
        with commands.session_in(ROOT, []) as session:
            runs.run_in_shell(session, types.SimpleNamespace(blocks=blocks),
                     lambda _, text: said.append(text))
        self.assertRegex("|".join(said), r"^n=0\|m=1\|# [^|]*until[^|]*\|echo[^|]*\|3$")

    def test_a_text_version_replaces_the_description_of_its_picture(self):
        for drawn in (found := list(ROOT.glob("stage*/pictures/*.txt"))):
            self.assertTrue(drawn.with_suffix(".svg").exists(), drawn)
            lines, = shown(f"![Words]({drawn.stem}.svg)", folder=drawn.parent)
            self.assertEqual(drawn.read_text().split(), " ".join(lines).split())
            self.assertLess(max(map(len, lines)), 80, drawn)
        self.assertTrue(found)

    def test_no_page_shows_markup_or_has_its_code_changed(self):
        for page, markdown in ((step.id, re.sub(r"(?s)<details><summary>Run it.*?</details>", "",
                                                step.stretch.text)) for step in LESSONS):
            text = "\n".join(line for one in shown(markdown) for line in one)
            self.assertEqual([], re.findall(
                r"```|</?(?:details|summary|code|a|i)\b|\]\([\w./]+[#.]\w|\|---|&lt;", text), page)
            for code in re.findall(r"(?ms)^```[^\n]*\n(.*?)^```$", markdown):
                self.assertIn(" ".join(code.split()), " ".join(text.split()), page)

    def test_any_text_keeps_its_words_in_order_and_its_prose_fits(self):
        draw = random.Random(SEED)
        forms = ["{}", "{}", "`{}`", "*{}*", "**{}**", "[{}](x.md#y)", "<code>{}</code>", "\n{}",
                 "\n\n{}", "\n- {}", "\n\n## {}\n\n", "\n\n1. {}", "\n\n```sh\n{}\n```\n\n",
                 "\n\n![{}](x.svg)\n\n",
                 "\n\n| A |\n|---|\n| {} |\n\n"]
        for _ in range(300):
            words, width = [f"w{at}" for at in range(draw.randrange(40))], draw.randint(12, 60)
            markdown = " ".join(draw.choice(forms).format(word) for word in words)
            lines = [line for one in shown(markdown, width) for line in one]
            self.assertEqual(words, re.findall(r"w\d+", " ".join(lines)), f"SEED={SEED}")
            self.assertLessEqual(max(map(len, lines), default=0), width, f"SEED={SEED}")


if __name__ == "__main__":
    unittest.main()
