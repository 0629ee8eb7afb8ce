#!/usr/bin/env python3
"""./play levels prints the address at which a browser outside can reach it."""
import os
import pathlib
import sys
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3]))
from learn.levels import serve  # noqa: E402 (sys.path must be set first.)


def address_with(**environment):
    """serve.py describes the variables."""
    with mock.patch.dict(os.environ, environment, clear=True):
        return serve.address_of(6999)


class ServeTest(unittest.TestCase):
    def test_on_the_learners_own_machine(self):
        self.assertEqual("http://127.0.0.1:6999/", address_with())

    def test_in_a_codespace(self):
        self.assertEqual("https://my-space-6999.app.github.dev/",
                         address_with(CODESPACE_NAME="my-space"))
        self.assertEqual("https://my-space-6999.ports.test/", address_with(
            CODESPACE_NAME="my-space", GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN="ports.test"))

    def test_in_a_container_the_address_has_the_published_port(self):
        for published in "6999", "49153":
            self.assertEqual(f"http://127.0.0.1:{published}/",
                             address_with(RAFT_PORT_7000="7000", RAFT_PORT_6999=published))


if __name__ == "__main__":
    unittest.main()
