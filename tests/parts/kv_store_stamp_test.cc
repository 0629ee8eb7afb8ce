// No copy of a write is applied twice, however late it comes: the store refuses
// an unknown client whose stamp is not above those of the evicted sessions.
#include <random>
#include <set>
#include <string>
#include <vector>

#include "tests/parts/kv_commands.h"
#include "tests/support/equal.h"
#include "tests/support/seeds.h"
#include "tests/support/test.h"

namespace raft::kv_store_stamp_test {

constexpr ApplyStatus kDone = ApplyStatus::kDone;
constexpr ApplyStatus kExpired = ApplyStatus::kSessionExpired;

struct Fixture : Test {
  // Applies a put whose value is its client's name.
  ApplyStatus write(const std::string& client,
                    Stamp stamp,
                    std::uint64_t serial = 1) {
    const Command command = since(stamp, as(client, serial, put("k", client)));
    return store_.apply(command, ++index_).status;
  }

  KvStore store_{{.sessions_max = 2}};
  Index index_ = 0;
};

// Alice's response is lost, and her retry comes after her session's eviction.
TEST(a_late_copy_of_a_first_write_is_refused_k_09) {
  write("alice", 10);
  write("bob", 20);
  write("carol", 30);

  ASSERT_EQUAL(kExpired, write("alice", 10));

  ASSERT_EQUAL("carol", store_.get("k"));
  ASSERT_EQUAL(kDone, write("bob", 20, 2));  // The refusal has evicted nobody.
}

// Clocks differ, so sessions are not evicted in the order of their stamps.
TEST(the_floor_is_the_highest_evicted_stamp_and_not_the_latest) {
  write("fast", 90);
  write("slow", 10);
  write("a", 95);
  write("b", 96);

  ASSERT_EQUAL(kExpired, write("fast", 90));
  ASSERT_EQUAL(kExpired, write("new", 90));
  ASSERT_EQUAL(kDone, write("newer", 91));
}

// The floor concerns only clients that the table does not hold.
TEST(a_session_in_the_table_goes_on_below_the_floor) {
  write("fast", 90);
  write("slow", 10);
  write("carol", 95);

  ASSERT_EQUAL(kDone, write("slow", 10, 2));
  ASSERT_EQUAL("slow", store_.get("k"));
}

// A client that sends no stamp has the lowest one.
TEST(the_lowest_stamp_works_until_the_first_eviction) {
  ASSERT_EQUAL(kDone, write("alice", kLowestStamp));
  ASSERT_EQUAL(kDone, write("bob", kLowestStamp));
  ASSERT_EQUAL(kDone, write("carol", kLowestStamp));

  ASSERT_EQUAL(kExpired, write("dave", kLowestStamp));
  ASSERT_EQUAL(kDone, write("dave", store_.fresh_stamp()));
}

// A refused client needs some time to come back, and the floor rises meanwhile.
TEST(a_fresh_stamp_outlasts_the_eviction_of_all_present_sessions) {
  write("alice", 30);
  write("bob", 20);
  const Stamp fresh = store_.fresh_stamp();

  write("carol", 21);
  write("dave", 31);

  ASSERT_EQUAL(kDone, write("erin", fresh));
}

// Such a client breaks the contract, but its writes are protected all the same.
TEST(the_highest_stamp_counts_if_a_client_changes_its_stamp) {
  write("alice", 10);
  write("alice", 50);
  write("alice", 10, 2);
  write("bob", 60);
  write("carol", 70);

  ASSERT_EQUAL(kExpired, write("alice", 50));
}

// Stored logs have entries without a stamp. Their second execution has been
// acknowledged, so each replay must repeat it.
TEST(entries_without_a_stamp_replay_without_the_floor) {
  for (const char* client : {"alice", "bob", "carol", "alice"}) {
    ASSERT_EQUAL(kDone, write(client, kNoStamp));
  }

  ASSERT_EQUAL("alice", store_.get("k"));
  ASSERT_EQUAL(kExpired, write("bob", kLowestStamp));
}

// Alice has sent the stamp 10, but a server of an older version has dropped it.
TEST(a_session_that_was_stored_without_its_stamp_is_not_opened_again) {
  write("alice", kNoStamp);
  write("bob", 20);
  write("carol", 30);

  ASSERT_EQUAL(kExpired, write("alice", 10));
  ASSERT_EQUAL(kDone, write("dave", 20));
}

// Six clients with random clocks have two writes each, which arrive in any
// order, and any number of times.
TEST(no_order_of_copies_executes_a_write_twice) {
  for_each_seed(200, [](std::uint64_t seed) {
    std::mt19937_64 random(seed);
    std::vector<Command> writes;
    for (const char* client : {"a", "b", "c", "d", "e", "f"}) {
      const Stamp stamp = kLowestStamp + random() % 6;
      writes.push_back(since(stamp, as(client, 1, put("k", "v"))));
      writes.push_back(since(stamp, as(client, 2, put("k", "v"))));
    }
    KvStore store({.sessions_max = 1 + random() % 3});
    std::set<std::size_t> executed;

    for (Index index = 1; index <= 60; ++index) {
      const std::size_t choice = random() % writes.size();
      if (store.apply(writes[choice], index).index != index) continue;
      const bool is_first_execution = executed.insert(choice).second;
      CPPUNIT_ASSERT(is_first_execution);
    }
  });
}

}  // namespace raft::kv_store_stamp_test
