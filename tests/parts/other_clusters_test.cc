// Tests what happens when a cluster was restored from a backup, and nodes of
// the old cluster come back.
#include "extras/peers/other_clusters.h"

#include <string>
#include <vector>

#include "common/logging.h"
#include "tests/support/captured_stderr.h"
#include "tests/support/death.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::other_clusters_test {

struct Fixture : Test {
  void setUp() override {
    CPPUNIT_ASSERT(init_logging("information"));
    restored_.set_former({"production", "production-2"});
  }

  // Returns the error that the restored cluster sends to a node of the cluster
  // `own`.
  std::string answer_to(const std::string& own) {
    return "not a message to a node of cluster production-3" +
           restored_.note_call(2, own);
  }

  OtherClusters restored_{"production-3"};
};

// The old node also exits if the cluster has been restored several times since.
TEST(node_that_starts_ends_when_its_cluster_was_restored) {
  for (const std::string own : {"production", "production-2"}) {
    OtherClusters old(own);
    const std::string answer = answer_to(own);

    const std::string said = death_message([&] { old.note_error(1, answer); });

    expect_part("another cluster has the address of node 1", said);
    expect_part("cluster production-3, which was restored from a backup of " +
                    own + ".",
                said);
  }
}

// Somebody tests a backup on one of the running cluster's machines.
TEST(node_of_a_cluster_in_use_keeps_running_and_warns_once) {
  OtherClusters old("production");
  old.note_service(Clock::now() + std::chrono::minutes(1));
  const std::string answer = answer_to("production");
  const CapturedStderr log;

  old.note_error(1, answer);
  old.note_error(1, answer);

  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, log.lines().size());
  expect_part("Clients that know both clusters may write to either",
              log.lines().front());
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{2}, old.calls());
}

TEST(node_that_has_just_started_exits_although_its_cluster_serves) {
  OtherClusters old("production");
  old.note_service(Clock::now());

  CPPUNIT_ASSERT(
      death_message([&] { old.note_error(1, answer_to("production")); }) != "");
}

// An unrelated cluster must not stop a node, because a list of members may just
// have a wrong address.
TEST(other_cluster_ends_no_node_that_it_was_not_restored_from) {
  OtherClusters staging("staging");

  staging.note_error(1, answer_to("staging"));
  staging.note_error(1, "connection refused");

  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, staging.calls());
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{1}, restored_.calls());
}

TEST(restored_cluster_logs_each_other_one_once) {
  const CapturedStderr log;

  for (int i = 0; i < 3; ++i) restored_.note_call(2, "production");
  restored_.note_call(4, "staging");

  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, log.lines().size());
  expect_part("node 2 of cluster production calls this node", log.lines()[0]);
  expect_part("cluster production-3", log.lines()[0]);
}

// The status names the cluster of a member that was not restored yet. Callers
// with invented ids must not fill the memory.
TEST(only_members_of_a_former_cluster_are_remembered) {
  restored_.note_call(2, "production");
  restored_.note_call(3, "staging");
  restored_.note_call(1000, "production");

  CPPUNIT_ASSERT_EQUAL(std::string("production"), restored_.cluster_of(2));
  CPPUNIT_ASSERT_EQUAL(std::string(), restored_.cluster_of(3));
  CPPUNIT_ASSERT_EQUAL(std::string(), restored_.cluster_of(1000));
}

// A stranger may call repeatedly with any cluster id, and must not flood the
// logging.
TEST(only_a_few_short_printable_cluster_ids_are_logged) {
  const CapturedStderr log;

  restored_.note_call(2, "a\nb");
  restored_.note_call(2, "a\x7F");
  restored_.note_call(2, std::string(2000, 'a'));
  CPPUNIT_ASSERT(log.lines().empty());
  for (int i = 0; i < 100; ++i) restored_.note_call(2, std::to_string(i));

  CPPUNIT_ASSERT_EQUAL(std::size_t{10}, log.lines().size());
}

}  // namespace raft::other_clusters_test
