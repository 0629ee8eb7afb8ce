#!/usr/bin/env python3
"""./play levels listens where a browser outside can reach it, and prints that address."""
import os
import pathlib
import sys
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3]))
from learn.levels import serve  # noqa: E402 (sys.path must be set first.)

# serve.py describes these variables, which tools/setup.sh sets.
CONTAINER = {"RAFT_BAZEL": "docker exec -it raft-course bazel"}


def port_and_address(**environment):
    with mock.patch.dict(os.environ, environment, clear=True):
        port = serve.default_port()
        return port, serve.address_of(port)


class ServeTest(unittest.TestCase):
    def test_on_the_learners_own_machine(self):
        self.assertEqual((6999, "http://127.0.0.1:6999/"), port_and_address())
        self.assertEqual((6999, "http://127.0.0.1:6999/"),
                         port_and_address(RAFT_BAZEL="/home/me/.cache/raft/bazel"))

    def test_in_a_codespace(self):
        self.assertEqual((6999, "https://my-space-6999.app.github.dev/"),
                         port_and_address(CODESPACE_NAME="my-space"))
        self.assertEqual((6999, "https://my-space-6999.ports.test/"), port_and_address(
            CODESPACE_NAME="my-space", GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN="ports.test"))

    def test_in_a_container_the_address_has_the_published_port(self):
        for published in "6999", "49153":
            self.assertEqual((6999, f"http://127.0.0.1:{published}/"), port_and_address(
                **CONTAINER, RAFT_PORT_7000="7000", RAFT_PORT_6999=published))

    def test_the_container_of_an_earlier_release_has_only_the_consoles_port(self):
        self.assertEqual((7000, "http://127.0.0.1:7000/"), port_and_address(**CONTAINER))
        self.assertEqual((7000, "http://127.0.0.1:49153/"),
                         port_and_address(**CONTAINER, RAFT_PORT_7000="49153"))


if __name__ == "__main__":
    unittest.main()
