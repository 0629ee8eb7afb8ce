#!/usr/bin/env python3
"""Tests that the terminal shows what the Markdown says, in each lesson, task and hint.

The terminal has a renderer of its own, so that a learner needs no Python package. This test
compares its words with those of markdown-it-py, the parser of the web site.
"""
import html
import itertools
import os
import random
import re
import types
import unittest

from learn.path import lesson_text, site
from learn.playground import missions
from learn.practice import rendering

try:
    from markdown_it import MarkdownIt
    from markdown_it.tree import SyntaxTreeNode
except ImportError:
    print("SKIPPED: python3-markdown-it is not installed")
    raise SystemExit from None

ROOT = site.COURSE.root
SEED = int(os.environ.get("SEED", 1))
PARSER = MarkdownIt().enable("table")
# It has colours, because without them the terminal puts code into backticks.
TERMINAL = types.SimpleNamespace(width=79, has_colours=True, paint=lambda _, text: text)


def expected_text(node, folder):
    """Returns the text of a node of the parser's tree, with the terminal's deliberate changes.
    `folder` is the page's directory."""
    inner = "".join(expected_text(child, folder) for child in node.children)
    match node.type:
        case "text" | "code_inline" | "code_block":
            return node.content
        case "fence" if node.info.endswith("eventually"):
            return node.content + "(If you see something else, repeat the command.)\n"
        case "fence":
            return node.content
        case "html_inline" | "html_block":
            return html.unescape(re.sub("<[^>]*>", "", node.content))
        case "image":
            drawn = (folder / node.attrs["src"]).with_suffix(".txt")
            return drawn.read_text("utf-8") if drawn.exists() else f"Picture. {inner}"
        case "list_item":
            return f"{node.info}{node.markup} {inner}"
        case "table":
            return expected_table(node, folder)
        case "inline" | "em" | "strong" | "link" | "th" | "td":
            return inner
    return inner + "\n"


def expected_table(table, folder):
    """Each row is an item of a list, in which each cell follows the name of its column."""
    names, *rows = [[expected_text(cell, folder) for cell in row.children]
                    for part in table.children for row in part.children]
    if not any(names):
        return "".join(f"- {': '.join(row)}\n" for row in rows)
    return "".join("- " + "".join(f"{name}: {cell}\n" if name else f"{cell}\n"
                                  for name, cell in zip(names, row) if cell) for row in rows)


class MarkdownTest(unittest.TestCase):
    def assert_same_words(self, name, tokens, lines, folder=ROOT):
        shown = re.sub(r"\x1b\[\d+m", "", " ".join(lines))
        with self.subTest(name):
            self.assertEqual(expected_text(SyntaxTreeNode(tokens), folder).split(), shown.split())

    def check_page(self, name, markdown, folder):
        lines = itertools.chain(*rendering.paragraphs(markdown, TERMINAL, folder))
        self.assert_same_words(name, PARSER.parse(markdown), lines, folder)

    def check_paragraphs(self, name, paragraphs):
        for text in filter(None, paragraphs):
            self.assert_same_words(name, PARSER.parseInline(text),
                                   rendering.wrapped(text, TERMINAL))

    def test_each_lesson_and_project_with_its_questions(self):
        for step in (one for one in site.path() if one.page):
            folder = (ROOT / step.page).parent
            for passage in lesson_text.passages_of(step, ROOT):
                self.check_page(step.id, passage, folder)
            for one in step.stretch.predictions if step.stretch else ():
                self.check_page(step.id, one.question, folder)
                self.check_paragraphs(step.id, [*one.options, *one.reasons])

    def test_each_exercise_with_its_hints_stories_and_closing_question(self):
        for one in site.COURSE.exercises + site.COURSE.whole_files:
            self.check_paragraphs(one.id, [
                one.task, *one.rules, one.hint, *one.plan, *one.sentences.values(),
                *one.stories.values(), one.symptom, *one.impossible_symptoms.values(),
                *(answer.rule for answer in one.wrong)])

    def test_each_mission_with_its_hints(self):
        for name, one in missions.load(ROOT).items():
            for text in one.task, one.goal, one.rules, *one.hints, one.lesson:
                self.check_paragraphs(name, text.split("\n\n"))

    def test_any_mix_of_inline_markup(self):
        rng = random.Random(SEED)
        forms = ["a", "(a)", "[a]", "a * b", "a_b_", "a < b", "a & b", "*a*", "**a**", "**a `b`**",
                 "`*a*`", "`[a](b)`", "`a\\*`", "`&lt;`", "``a ` b``", "\\*a\\*", "a\\b", "&lt;",
                 "<code>a&lt;b</code>", '<a id="a"></a>b', "<https://example.org/a>",
                 "[a](b.md#c)", "([*a* `b[0]`](b.md))", "[a](b_(c).md)",
                 '[a](b.md "f(")', '[a](b.md "f(*p) const {")', '**[a](b.md "f()")**']
        self.check_paragraphs(f"SEED={SEED}",
                              (" ".join(rng.choices(forms, k=6)) for _ in range(500)))


if __name__ == "__main__":
    unittest.main()
