"""Tests how markdown.py presents the parser's results, and how it finds the parser."""
import pathlib
import subprocess
import sys
import unittest

from learn import markdown

PAGE = """\
# A `b`: *c* <a id="d"></a>

1. See [e](e.md "f(") and ![g](g.svg):

   ```sh more
   # h [i](i.md)
   ```

````markdown
```sh
j
```
````
"""


def parse_without_packages(set_up):
    """Parses in a Python that has no site-packages, as pyenv's has none of Debian's."""
    code = f"from learn import markdown; {set_up}; print(markdown.parse('a')[0].kind)"
    return subprocess.run([sys.executable, "-BS", "-c", code], capture_output=True, text=True,
                          cwd=pathlib.Path(__file__).parents[1], check=False)


class MarkdownTest(unittest.TestCase):
    def test_a_block_has_its_lines_without_the_empty_ones_after_it(self):
        self.assertEqual([("heading", 0, 1), ("ordered_list", 2, 7), ("fence", 8, 13)],
                         [(one.kind, one.start, one.end) for one in markdown.parse(PAGE)])

    def test_a_fence_counts_within_a_list_but_not_within_another_fence(self):
        self.assertEqual([["# h [i](i.md)"]], [one.lines for one in markdown.fences(PAGE, "sh")])

    def test_links_and_pictures_are_found_outside_of_code(self):
        steps = markdown.parse(PAGE)[1]
        self.assertEqual((["e.md"], ["g.svg"]), (markdown.links(steps), markdown.pictures(steps)))

    def test_an_anchor_has_only_the_headings_words(self):
        self.assertEqual("a-b-c", markdown.anchor(markdown.parse(PAGE)[0]))

    def test_a_rewrite_keeps_all_other_lines(self):
        self.assertEqual("Title" + PAGE[PAGE.index("\n"):], markdown.rewritten(
            PAGE, lambda block: "Title" if block.level else block.source))

    def test_a_sentence_has_no_markup_but_backticks_and_urls(self):
        self.assertEqual(
            '<code>a&lt;b&gt;</code> *c* &lt;d&gt; '
            '<a href="https://e.org/f" target="_blank">https://e.org/f</a>.',
            markdown.html_of_sentence("`a<b>` *c* <d> https://e.org/f."))

    def test_another_python_finds_the_systems_parser(self):
        markdown.parse("The parser is imported at its first use.")
        packages = pathlib.Path(sys.modules["markdown_it"].__file__).parents[1]
        done = parse_without_packages(f"markdown._DEBIANS_PACKAGES = {str(packages)!r}")
        self.assertEqual("paragraph\n", done.stdout, done.stderr)

    def test_without_the_parser_a_command_says_how_to_install_it(self):
        done = parse_without_packages("markdown._DEBIANS_PACKAGES = 'nowhere'")
        self.assertEqual(1, done.returncode)
        self.assertRegex(done.stderr, r"\AThis command needs(?s:.*)install python3-markdown-it")


if __name__ == "__main__":
    unittest.main()
