// Data outlives programs: a node goes on with the directory that the released
// program has left, and has all that is in it. The files in tests/parts/stored
// were written by a real server: node 1 of the built-in cluster, alone.
#include <filesystem>
#include <sstream>
#include <string>
#include <vector>

#include "tests/stories/data_directories.h"
#include "tests/support/client_program.h"
#include "tests/support/port_block.h"
#include "tests/support/program.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::story_former_directories_test {

// Starts a server on the stored directory `name`, which has a snapshot and a
// log, and checks that the client lists `list`. The log is stored without its
// trailing zeros, so this pads it to 16 MiB.
void expect_opens_whole(const std::string& name,
                        const std::string& snapshot_index,
                        const std::string& list,
                        const std::string& log = "00000002.log") {
  const TemporaryDirectory data;
  const PortBlock ports(1);
  const std::string stored = "tests/parts/stored/" + name;
  std::filesystem::create_directories(data.file("node-1"));
  // The file "lock" is empty if the release did not note there where the log
  // ends.
  data.write("node-1/lock", text_of_file(stored + ".lock"));
  data.write("node-1/0000000000000000000" + snapshot_index + ".snapshot",
             text_of_file(stored + ".snapshot"));
  std::filesystem::resize_file(
      data.write("node-1/" + log, text_of_file(stored + ".log")),
      16 * 1024 * 1024);
  const auto client = [&ports](const std::vector<std::string>& words) {
    return run_client(RAFT_STAGE, ports.address(1), words);
  };

  // The second start reads what the first one has written.
  for (const std::string& known : {list, list + "z\tnew\n"}) {
    Program server({RAFT_STAGE "/server",
                    "--nodes",
                    "1",
                    "--base-port",
                    std::to_string(ports.base()),
                    "--id",
                    "1",
                    "--data-dir",
                    data.path()});
    server.wait_for_output("serves clients");
    CPPUNIT_ASSERT_EQUAL(printed(known), client({"list"}));
    CPPUNIT_ASSERT_EQUAL(printed(""), client({"put", "z", "new"}));
    end(server);
    std::istringstream lines(server.error());
    for (std::string line; std::getline(lines, line);) {
      if (line.contains("the disk is slow")) continue;  // may name any file
      CPPUNIT_ASSERT_MESSAGE(line, !line.contains("/lock"));
    }
  }
}

constexpr char kList[] = "color\tdark blue\nk\tw\nname\tGrace\n";

TEST(the_format_of_release_cdb5ef1_opens_whole) {
  expect_opens_whole("stage8_directory", "5", kList);
}

TEST(the_format_of_release_14d4446_opens_whole) {
  expect_opens_whole("stage8_with_origin", "4", kList);
}

// This directory has a key whose ttl is a day.
TEST(the_format_of_release_57fbc27_opens_whole) {
  expect_opens_whole("stage8_with_lease",
                     "4",
                     "color\tdark blue\nk\tw\nlease\tme\nname\tGrace\n");
}

// This directory's cluster was restored twice, so its snapshot names two former
// clusters.
TEST(the_format_of_release_8dbc316_opens_whole) {
  expect_opens_whole("stage8_restored_twice", "7", kList, "00000003.log");
}

// This directory's file `lock` notes the last log file. A note that this
// program could not read would cause a warning.
TEST(the_format_of_release_6b38d5ff_opens_whole) {
  expect_opens_whole("stage8_with_note", "4", kList);
}

TEST(the_format_of_release_ea10785f_opens_whole) {
  expect_opens_whole("stage8_ea10785f", "4", kList);
}

}  // namespace raft::story_former_directories_test
