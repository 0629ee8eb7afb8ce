// Programs that are started without some of their standard descriptors, as by
// `server <&- >&- 2>&-`. The next file that they open must not become
// descriptor 0, 1 or 2.
#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include "common/cli/client_options.h"
#include "common/program/output.h"
#include "tests/support/program.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"

namespace raft::story_closed_descriptors_test {

using Words = std::vector<std::string>;

// Each non-empty subset of stdin, stdout and stderr.
const std::vector<std::vector<int>> kClosed = {
    {0}, {1}, {2}, {0, 1}, {0, 2}, {1, 2}, {0, 1, 2}};

// Returns a prefix that runs a command with these descriptors closed.
// Descriptor 9 keeps the pipe of stderr open, because the test tells by that
// pipe whether the program still runs.
Words without(const std::vector<int>& closed) {
  std::string script = "exec \"$@\" 9>&2";
  for (const int one : closed) script += " " + std::to_string(one) + ">&-";
  return {"/bin/sh", "-c", script, "sh"};
}

TEST(server_opens_no_file_in_place_of_a_closed_descriptor) {
  for (const std::vector<int>& closed : kClosed) {
    TestCluster cluster(RAFT_STAGE,
                        {.places = {{1, {.launcher = without(closed)}}}});
    cluster.start();
    const std::string open_files =
        "/proc/" + std::to_string(cluster.node(1).pid()) + "/fd/";
    for (const int one : closed) {
      CPPUNIT_ASSERT_EQUAL(
          std::string("/dev/null"),
          std::filesystem::read_symlink(open_files + std::to_string(one))
              .string());
    }

    CPPUNIT_ASSERT_EQUAL(printed(""), cluster.run_client(1, {"put", "k", "v"}));
    if (!RAFT_HAS_LOG) continue;  // it has no files
    cluster.node(1).restart();
    CPPUNIT_ASSERT_EQUAL(printed("v\n"), cluster.run_client(1, {"get", "k"}));
  }
}

// If the client's socket became descriptor 1, its output would go to the
// server.
TEST(client_without_standard_output_says_that_its_output_is_lost) {
  TestCluster cluster(RAFT_STAGE);
  cluster.start();
  CPPUNIT_ASSERT_EQUAL(printed(""), cluster.run_client(1, {"put", "k", "v"}));
  for (const std::vector<int>& closed : kClosed) {
    Words command = without(closed);
    const std::string server = cluster.client_address(1);
    for (const char* word :
         {RAFT_STAGE "/client", "--server", server.c_str()}) {
      command.emplace_back(word);
    }
    command.insert(command.end(), {"get", "k"});

    const Finished client = run_to_end(command);

    const bool has_output = std::ranges::count(closed, 1) == 0;
    CPPUNIT_ASSERT_EQUAL(has_output ? 0 : kExitOutputLost, client.status.code);
    CPPUNIT_ASSERT_EQUAL(std::string(has_output ? "v\n" : ""), client.output);
  }
}

}  // namespace raft::story_closed_descriptors_test
