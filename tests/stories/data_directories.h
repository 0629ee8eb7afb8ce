// What the stories about data directories share: files compared, and programs
// that end.
#pragma once

#include <cppunit/TestAssert.h>
#include <csignal>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "tests/support/expect_part.h"
#include "tests/support/program.h"
#include "tests/support/temporary_directory.h"

namespace raft {

inline void end(Program& server) {
  server.send_signal(SIGTERM);
  CPPUNIT_ASSERT_EQUAL(std::string("exited with status 0"),
                       describe(server.wait()));
}

// Returns the last line that it prints.
inline std::string expect_refusal(const std::vector<std::string>& words) {
  Program server(words);
  CPPUNIT_ASSERT_EQUAL(std::string("exited with status 1"),
                       describe(server.wait()));
  CPPUNIT_ASSERT_EQUAL(std::string(), server.output());
  std::string error = server.error();
  CPPUNIT_ASSERT_MESSAGE(error, error.ends_with('\n'));
  error.pop_back();
  return error.substr(error.rfind('\n') + 1);
}

inline std::map<std::string, std::string> files_in(const std::string& path) {
  std::map<std::string, std::string> files;
  for (const auto& entry :
       std::filesystem::recursive_directory_iterator(path)) {
    const std::string file = entry.path();
    files[file] = entry.is_regular_file() ? text_of_file(file) : "";
  }
  return files;
}

// Unpacks a release's archive from tests/parts/stored. Python does that,
// because tar would need the package of xz.
inline void unpack_stored(const std::string& name, const std::string& path) {
  const Finished python = run_to_end({"/usr/bin/env",
                                      "python3",
                                      "-m",
                                      "tarfile",
                                      "--extract",
                                      "tests/parts/stored/" + name + ".tar.xz",
                                      path});
  CPPUNIT_ASSERT_MESSAGE(python.error, python.status == ExitStatus{});
}

}  // namespace raft
