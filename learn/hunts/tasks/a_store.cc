// Hunt A: a first test.
//
// A test is a small function. It calls the code, and asserts what must be true.
// Your tests run against several versions of stage 0's KvStore. They must pass
// on the correct ones. Five others have one bug each: you find a bug when one
// of your assertions fails on its store.
//
// The store makes these promises. Write a test for each. That finds four of the
// bugs. For the fifth, imagine how a store could pass your tests and be wrong.
//
//   1. After a put, get returns its value, whatever the key held before.
//   2. A delete makes its key absent. If the key is absent already, the status
//      is kNotFound.
//   3. A cas (compare-and-swap) writes only if the key holds the expected
//      value. Otherwise the status is kConflict, and nothing changes.
//   4. The empty string is a value like any other: its key is not absent.
//
// You can call these. std::nullopt stands for "absent".
//
//   store.apply(put("k", "v"))
//   store.apply(remove("k"))              a delete
//   store.apply(cas("k", "old", "new"))   "old" may also be std::nullopt
//   store.get("k")                        a value, or std::nullopt
//   store.size()                          the number of keys
//
// The result of apply() has a `status`: ApplyStatus::kDone, kNotFound or
// kConflict. Its `value` is what the key holds after
// a conflict, and otherwise std::nullopt. You can compare whole results, too:
// that of a write which succeeds is ApplyResult{}.
#include "learn/hunts/store.h"

namespace raft::hunt {

// TEST declares a test, and CppUnit, the test framework, runs it. Its name is a
// claim. Each test needs a name of its own.
TEST(get_returns_what_put_wrote) {
  // Set up: a new store is empty.
  KvStore store;

  // Act.
  const ApplyResult result = store.apply(put("color", "red"));

  // Check. If a condition is false, the test fails and ends.
  CPPUNIT_ASSERT(result.status == ApplyStatus::kDone);
  CPPUNIT_ASSERT(store.get("color") == "red");
}

// Your tests go here. Begin with a copy of the one above.

// solution
TEST(a_second_put_replaces_the_value) {
  KvStore store;
  store.apply(put("color", "red"));

  store.apply(put("color", "blue"));

  CPPUNIT_ASSERT(store.get("color") == "blue");
}

TEST(a_second_delete_finds_nothing) {
  KvStore store;
  store.apply(put("color", "red"));
  store.apply(remove("color"));

  const ApplyResult result = store.apply(remove("color"));

  CPPUNIT_ASSERT(result.status == ApplyStatus::kNotFound);
}

TEST(a_conflict_changes_nothing) {
  KvStore store;
  store.apply(put("color", "red"));

  const ApplyResult result = store.apply(cas("color", "green", "blue"));

  CPPUNIT_ASSERT(result.status == ApplyStatus::kConflict);
  CPPUNIT_ASSERT(store.get("color") == "red");
}

TEST(an_empty_value_is_not_absent) {
  KvStore store;

  store.apply(put("color", ""));

  CPPUNIT_ASSERT(store.get("color") == "");
}

TEST(a_deleted_key_is_absent_for_a_cas) {
  KvStore store;
  store.apply(put("lock", "alice"));
  store.apply(remove("lock"));

  const ApplyResult result = store.apply(cas("lock", std::nullopt, "bob"));

  CPPUNIT_ASSERT(result.status == ApplyStatus::kDone);
}

// end
}  // namespace raft::hunt
