#!/usr/bin/env python3
"""A CMake project can get raft::raft by FetchContent, and build the example job queue with it."""
import os
import pathlib
import shutil
import socket
import subprocess
import tempfile
import unittest

import amalgamate

PROJECT = f"""
cmake_minimum_required(VERSION 4.4)
project(app CXX)
set(CMAKE_UNITY_BUILD ON)
add_compile_options(-Wall -Wextra -Wconversion $ENV{{WERROR}} -fno-rtti)
include(FetchContent)
FetchContent_Declare(raft SOURCE_DIR "{amalgamate.ROOT}")
FetchContent_MakeAvailable(raft)
link_libraries(raft::raft)
add_executable(queue queue.cc)
add_library(plugin SHARED plugin.cc)
"""

PLUGIN = """
#include "raft_disk.h"
bool start() { raft::RaftNode({.id = 1}).tick(); return raft::Disk::open("", {}).has_value(); }
"""


@unittest.skipUnless(shutil.which("cmake"), "cmake is not installed")
class CMakeTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        directory = tempfile.TemporaryDirectory()
        cls.addClassCleanup(directory.cleanup)
        cls.work = pathlib.Path(directory.name)
        (cls.work / "CMakeLists.txt").write_text(PROJECT)
        (cls.work / "plugin.cc").write_text(PLUGIN)
        shutil.copy(amalgamate.ROOT / "examples/queue/queue.cc", cls.work)
        subprocess.run("cmake -B build && cmake --build build", shell=True, cwd=cls.work,
                       check=True)

    def test_the_target_links_into_a_shared_library(self):
        self.assertTrue((self.work / "build/libplugin.so").is_file())

    def test_the_queue_works(self):
        sockets = [socket.socket(type=socket.SOCK_DGRAM) for _ in range(3)]
        for udp_socket in sockets:
            udp_socket.bind(("127.0.0.1", 0))
        ports = " ".join(str(udp_socket.getsockname()[1]) for udp_socket in sockets)
        for udp_socket in sockets:
            udp_socket.close()
        options = {"cwd": self.work, "env": {**os.environ, "QUEUE_PORTS": ports}}
        for id in "123":
            node = subprocess.Popen(["build/queue", id], **options)
            self.addCleanup(node.wait)
            self.addCleanup(node.kill)

        for command, expected in (("add a", "added a"), ("take anna", "a"),
                                  ("done anna a", "done a")):
            # Retry, because a busy machine may take longer than the client waits.
            for _ in range(10):
                response = subprocess.run(["build/queue", *command.split()],
                                          stdout=subprocess.PIPE, text=True, **options).stdout
                if response:
                    break
            self.assertEqual(expected + "\n", response)


if __name__ == "__main__":
    unittest.main()
