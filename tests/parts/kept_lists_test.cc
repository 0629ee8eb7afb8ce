// A node keeps the state of a list's first page for the later ones, within
// limits on time, number and memory.
#include <chrono>
#include <string>

#include "extras/replica/replica_kept_lists.h"
#include "tests/support/test.h"

namespace raft::kept_lists_test {

constexpr std::size_t kLarge = 100'000;

struct Fixture : Test {
  void put(const std::string& key, std::size_t bytes = 1) {
    store_.apply({.key = key, .value = std::string(bytes, 'v')},
                 store_.last_applied() + 1);
  }

  // Writes a key, begins a list, and returns its index.
  Index begin_list() {
    put("k");
    return lists_.keep("", now_)->last_applied();
  }

  bool resumes(Index index) {
    return lists_.resume("", index, now_) != nullptr;
  }

  KvStore store_;
  KeptLists lists_{store_};
  TimePoint now_ = {};
};

TEST(a_state_stays_while_its_list_makes_progress) {
  const Index index = begin_list();
  put("k", 2);

  for (int page = 0; page < 5; ++page) {
    now_ += KeptLists::kIdleMax;
    lists_.trim(SIZE_MAX, now_);
    CPPUNIT_ASSERT(resumes(index));
  }
  CPPUNIT_ASSERT(lists_.resume("", index, now_)->get("k") == "v");

  lists_.trim(SIZE_MAX, now_ + 2 * KeptLists::kIdleMax);
  CPPUNIT_ASSERT(!resumes(index));
}

TEST(a_state_serves_no_other_prefix) {
  put("a");
  lists_.keep("a", now_);

  CPPUNIT_ASSERT(!resumes(1));
}

TEST(a_list_that_ends_leaves_the_state_to_another_of_its_index) {
  const Index index = begin_list();
  lists_.keep("", now_);

  lists_.finish(lists_.resume("", index, now_));
  CPPUNIT_ASSERT(resumes(index));

  lists_.finish(lists_.resume("", index, now_));
  CPPUNIT_ASSERT(!resumes(index));
}

TEST(first_pages_do_not_displace_a_list_under_way) {
  const Index under_way = begin_list();
  CPPUNIT_ASSERT(resumes(under_way));
  const Index abandoned = begin_list();

  Index latest = 0;
  for (std::size_t i = 0; i < KeptLists::kListsMax; ++i) latest = begin_list();

  CPPUNIT_ASSERT(resumes(under_way));
  CPPUNIT_ASSERT(!resumes(abandoned));
  CPPUNIT_ASSERT(resumes(latest));
}

TEST(the_oldest_states_go_when_they_keep_too_much_alive) {
  put("large", kLarge);
  const Index oldest = begin_list();
  put("large", kLarge);
  const Index latest = begin_list();
  put("large", kLarge);

  lists_.trim(kLarge, now_);

  CPPUNIT_ASSERT(!resumes(oldest));
  CPPUNIT_ASSERT(resumes(latest));
}

TEST(values_that_no_state_has_cost_nothing) {
  put("constant", 10 * kLarge);
  const Index oldest = begin_list();
  begin_list();

  for (int i = 0; i < 10; ++i) put("large", kLarge);
  lists_.trim(kLarge, now_);

  CPPUNIT_ASSERT(resumes(oldest));
}

}  // namespace raft::kept_lists_test
