// The members of the cluster never change. So a data directory names them, and
// is refused to a node with others: they may be no majority of those that hold
// each committed entry.
#include "tests/parts/former_files.h"
#include "tests/parts/stored_log.h"
#include "tests/support/test.h"

namespace raft::storage_members_test {

using Fixture = StorageFixture;

TEST(the_log_of_a_cluster_with_other_members_is_refused) {
  for (const std::set<NodeId>& members :
       {std::set<NodeId>{1}, {1, 2}, {1, 2, 3, 4, 5}, {1, 2, 4}}) {
    SimDisk disk(1);
    must_start_on(disk).append(batch(1, 3, 1));
    const LogOwner other = owner_in("c", 1, members);
    const std::string refusal = refusal_of(disk, other);
    expect_part("belongs to a cluster with members {1, 2, 3}", refusal);
    expect_part("but this is " + members_of(other), refusal);
    CPPUNIT_ASSERT(!is_checked(disk, other));
    expect_part("Start the nodes as before", refusal);
    CPPUNIT_ASSERT(batch(1, 3, 1) == must_start_on(disk).entries);
  }
}

TEST(former_log_is_for_its_members_once_it_was_opened) {
  SimDisk disk = disk_with_former_log();
  const LogOwner owner = owner_in("local", 1, {1});
  CPPUNIT_ASSERT(Storage::open(disk.directory(), owner));
  disk.lose_power();
  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, disk.contents().size());

  expect_part("with members {1}", refusal_of(disk, owner_in("local")));
  CPPUNIT_ASSERT_EQUAL(std::string(), refusal_of(disk, owner));
}

}  // namespace raft::storage_members_test
