#!/usr/bin/env python3
"""The manual that the package installs is whole: it has each page and example that it refers to.

  installed_manual_test.py FOLDER

FOLDER has the files of /usr/share/doc/raft-kv. Bazel passes the one from which both packages are
made, and packaging/try.sh passes those that it has unpacked from them.
"""
import pathlib
import re
import sys
import unittest

TREE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TREE))
from learn import markdown  # noqa: E402

FOLDER = pathlib.Path(sys.argv.pop(1)).absolute()
PAGES = sorted(FOLDER.rglob("*.md"))


def blocks_of(page):
    return markdown.parse(page.read_text("utf-8"))


def targets_in(page):
    """The targets of the page's links and pictures, also in HTML, except for those on the web."""
    targets = re.findall(r'(?:href|src)="([^"]+)"', page.read_text("utf-8"))
    for block in blocks_of(page):
        targets += markdown.links(block) + markdown.pictures(block)
    return [target for target in targets if not re.match(r"\w+:", target)]


def exists(page, target):
    file, _, anchor = target.partition("#")
    path = page.parent / file if file else page
    if not path.is_file():
        return False
    return not anchor or anchor in [
        markdown.anchor(block) for block in blocks_of(path) if block.level]


class InstalledManualTest(unittest.TestCase):
    maxDiff = None

    def test_each_link_leads_to_an_installed_file_and_heading(self):
        links = [(page, target) for page in PAGES for target in targets_in(page)]

        self.assertIn((FOLDER / "operating.md", "CHANGELOG.md"), links)
        self.assertEqual([], [(page.name, target) for page, target in links
                              if not exists(page, target)])

    def test_only_the_changelog_sends_its_reader_to_the_repository(self):
        """The changelog is also for learners. Add any other page's file to packaging/BUILD."""
        references = [(page.name, file) for page in PAGES for file in re.findall(
            r"\(`(\S+)` in the repository\)", page.read_text("utf-8"))]

        self.assertEqual([], [(name, file) for name, file in references if name != "CHANGELOG.md"])

    def test_each_path_that_a_page_or_the_service_names_is_installed(self):
        files = PAGES + [TREE / "packaging" / name for name in (
            "preinst", "raft-client.txt", "raft-kv.service", "raft-server.txt", "server.conf")]
        paths = {path for file in files for path in re.findall(
            r"/usr/share/doc/raft-kv/([\w./]*\w)", file.read_text("utf-8"))}

        self.assertIn("operating.md", paths)
        self.assertEqual([], [path for path in paths if not (FOLDER / path).exists()])


if __name__ == "__main__":
    unittest.main()
