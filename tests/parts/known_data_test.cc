// Tests where and how KnownData records how far its node has stored the log.
#include "extras/server/known_data.h"

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

#include "common/logging.h"
#include "tests/support/captured_stderr.h"
#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::known_data_test {

struct Fixture : Test {
  void setUp() override { CPPUNIT_ASSERT(init_logging("information")); }

  // Returns a KnownData in the environment that systemd gives a service with
  // these StateDirectories.
  KnownData start_with(std::initializer_list<const char*> names,
                       bool joins = false) const {
    std::string paths;
    for (const char* name : names) {
      std::filesystem::create_directory(directory_.file(name));
      paths += (paths.empty() ? "" : ":") + directory_.file(name);
    }
    setenv("STATE_DIRECTORY", paths.c_str(), 1);
    ServerOptions options;
    options.id = 1;
    options.join = joins;
    options.cluster.cluster_id = "c";
    return KnownData(options);
  }

  static void note(KnownData& known, std::uint64_t stored) {
    Worker worker;
    known.note(stored, TimePoint() + std::chrono::seconds(stored), worker);
  }

  static std::uint64_t number_in(const std::string& path) {
    std::uint64_t number = 0;
    std::ifstream(path) >> number;
    return number;
  }

  const TemporaryDirectory directory_;
  const std::string file_ = directory_.file("raft-kv-seen/node-1-of-cluster-c");
};

TEST(further_state_directories_do_not_hide_the_file) {
  KnownData after = start_with({"raft-kv", "raft-kv-seen", "tickets"});
  note(after, 7);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{7}, number_in(file_));

  KnownData before = start_with({"app", "raft-kv", "raft-kv-seen"});
  note(before, 8);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{8}, number_in(file_));
}

// The file must not be overwritten in place, because it would be empty for a
// moment.
TEST(a_new_number_replaces_the_file_as_a_whole) {
  KnownData known = start_with({"raft-kv", "raft-kv-seen"});
  note(known, 7);
  std::filesystem::create_hard_link(file_, directory_.file("old"));

  note(known, 8);

  CPPUNIT_ASSERT_EQUAL(std::uint64_t{7}, number_in(directory_.file("old")));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{8}, number_in(file_));
}

TEST(a_number_that_cannot_be_saved_is_logged_once) {
  KnownData known = start_with({"raft-kv", "raft-kv-seen"});
  std::filesystem::remove(directory_.file("raft-kv-seen"));
  CapturedStderr captured;

  note(known, 7);
  note(known, 8);

  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, captured.lines().size());
  expect_part("cannot write " + file_, captured.lines().front());
}

TEST(an_empty_file_is_logged) {
  const KnownData known = start_with({"raft-kv", "raft-kv-seen"});
  std::ofstream(file_).close();
  CapturedStderr captured;

  known.check("data", 3);

  expect_part(file_ + " is damaged", captured.lines().at(0));
}

// A member that was removed comes back with an empty disk.
TEST(a_node_that_joins_without_its_data_is_only_warned) {
  KnownData known = start_with({"raft-kv", "raft-kv-seen"}, /*joins=*/true);
  note(known, 7);
  CapturedStderr captured;

  known.check("data", std::nullopt);

  expect_part("had data on this machine, and data has none",
              captured.lines().at(0));
}

}  // namespace raft::known_data_test
