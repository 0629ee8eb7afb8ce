// A local cluster whose members have changed (§6), started again by the command
// with which it was founded.
#include <filesystem>
#include <string>
#include <vector>

#include "common/net/lines/line_server.h"
#include "tests/stories/data_directories.h"
#include "tests/support/client_program.h"
#include "tests/support/port_block.h"
#include "tests/support/program.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::story_local_members_test {

struct Fixture : Test {
  std::vector<std::string> command(const std::vector<std::string>& more) const {
    std::vector<std::string> words = {RAFT_STAGE "/server",
                                      "--nodes",
                                      "3",
                                      "--base-port",
                                      std::to_string(ports_.base()),
                                      "--data-dir",
                                      directory_.path()};
    words.insert(words.end(), more.begin(), more.end());
    return words;
  }

  // A cluster of the nodes 1 to 3, which has stopped.
  void found() const {
    Program launcher(command({}));
    launcher.wait_for_output("ready");
    run({"put", "k", "v"});
    end(launcher);
  }

  void run(const std::vector<std::string>& words) const {
    const std::string servers =
        ports_.address(1) + "," + ports_.address(2) + "," + ports_.address(3);
    CPPUNIT_ASSERT_EQUAL(printed(""), run_client(RAFT_STAGE, servers, words));
  }

  const TemporaryDirectory directory_;
  const PortBlock ports_{4};
};

// Node 4 has joined, and node 1 was removed.
TEST(local_cluster_starts_with_the_members_that_its_log_names) {
  {
    Program launcher(command({}));
    launcher.wait_for_output("ready");
    Program newcomer(command({"--id", "4", "--join"}));
    newcomer.wait_for_output("add-member 4 " + ports_.address(4));
    run({"add-member", "4", ports_.address(4), ports_.address(104)});
    run({"put", "k", "v"});
    run({"remove-member", "1"});
    launcher.wait_for_error("1 | ");
    launcher.wait_for_error("this node is not in the cluster");
    expect_part("ask one that is a member: " + ports_.address(2) + ", " +
                    ports_.address(3) + ", " + ports_.address(4),
                run_client(RAFT_STAGE,
                           ports_.address(1),
                           {"--timeout-ms", "1000", "put", "k", "w"})
                    .error);
    end(newcomer);
    end(launcher);
  }

  Program launcher(command({}));
  launcher.wait_for_output("ready");

  expect_part("cluster with members {2, 3, 4}", launcher.error());
  const std::string table = launcher.output();
  for (const int id : {2, 3, 4}) expect_part(ports_.address(id), table);
  CPPUNIT_ASSERT(!table.contains(ports_.address(1)));
  CPPUNIT_ASSERT_EQUAL(printed("v\n"),
                       run_client(RAFT_STAGE, ports_.address(4), {"get", "k"}));
  end(launcher);
}

TEST(members_that_never_changed_need_no_option_either) {
  found();

  std::vector<std::string> for_one_node = command({});
  for_one_node.at(2) = "1";
  Program launcher(for_one_node);
  launcher.wait_for_output("ready");

  for (const int id : {1, 2, 3})
    expect_part(ports_.address(id), launcher.output());
  end(launcher);
}

// With an empty directory, it would vote as if it had never stored anything.
TEST(member_whose_directory_is_lost_is_not_started) {
  found();
  std::filesystem::remove_all(directory_.file("node-2"));

  Program launcher(command({}));
  launcher.wait_for_output("ready");

  expect_part("node 2 is a member without data", launcher.error());
  CPPUNIT_ASSERT(!std::filesystem::exists(directory_.file("node-2")));
  run({"put", "k", "w"});
  end(launcher);
}

// Node 1 was removed, and only its directory is left, beside a copy of one.
TEST(cluster_without_the_data_of_any_member_does_not_start) {
  {
    Program launcher(command({}));
    launcher.wait_for_output("ready");
    run({"put", "k", "v"});
    run({"remove-member", "1"});
    launcher.wait_for_error("this node is not in the cluster");
    end(launcher);
  }
  std::filesystem::rename(directory_.file("node-2"), directory_.file("copy-2"));
  std::filesystem::remove_all(directory_.file("node-3"));

  expect_part("none of the members has its data in " + directory_.path(),
              expect_refusal(command({})));
}

// Each would have the other's vote and acknowledged entries.
TEST(cluster_with_swapped_directories_does_not_start) {
  found();
  std::filesystem::rename(directory_.file("node-1"), directory_.file("one"));
  std::filesystem::rename(directory_.file("node-2"), directory_.file("node-1"));
  std::filesystem::rename(directory_.file("one"), directory_.file("node-2"));

  const std::string error = expect_refusal(command({}));

  expect_part(directory_.file("node-1"), error);
  expect_part("node 2", error);
}

// The data names the addresses, so advice to choose others would not help.
TEST(port_that_is_taken_can_not_be_changed_by_an_option) {
  found();
  const LineServer other({.address = ports_.address(1)});

  Program launcher(command({}));
  CPPUNIT_ASSERT(launcher.wait() != ExitStatus{});

  expect_part("error: cannot listen on " + ports_.address(1), launcher.error());
  expect_part("the data in " + directory_.path() + " names this address",
              launcher.error());
  CPPUNIT_ASSERT(!launcher.error().contains("--base-port"));
}

}  // namespace raft::story_local_members_test
