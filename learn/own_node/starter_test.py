#!/usr/bin/env python3
"""Tests that the README has the commands that --new prints. exam_test runs those commands."""
import pathlib
import unittest
import unittest.mock

from learn.own_node import starter
from learn.own_node.program import quote

ROOT = pathlib.Path(__file__).resolve().parents[2]


class StarterTest(unittest.TestCase):
    def test_the_readme_compiles_and_examines_the_cpp_starter_as_advised(self):
        with unittest.mock.patch.object(starter, "compiler", return_value="g++"):
            commands = starter.commands_for(pathlib.Path("my_node.cc"), ".cc")

        lines = (ROOT / "README.md").read_text(encoding="utf-8").splitlines()
        typed = [line.partition("#")[0].strip() for line in lines if "my_node" in line]

        self.assertEqual(["./practice --node --new my_node.cc", quote(commands.compile),
                          f"./practice --node {quote(commands.start)}"], typed)


if __name__ == "__main__":
    unittest.main()
