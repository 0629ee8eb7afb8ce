// Tests that a chaos run notices each violated guarantee of locks and long
// polling.
#include "tests/chaos/lock_promises.h"

#include "tests/support/test.h"

namespace raft::lock_promises_test {

TimePoint at(int second) {
  return TimePoint(std::chrono::seconds(second));
}

const Ownership kAnna = {
    .lock = "l", .owner = "anna", .index = 5, .from = at(1), .until = at(3)};
const Ownership kBen = {
    .lock = "l", .owner = "ben", .index = 7, .from = at(3), .until = at(4)};

TEST(owners_one_after_the_other_are_right) {
  Ownership other_lock = kAnna;
  other_lock.lock = "m";
  Ownership late_answer = kAnna;
  late_answer.from = late_answer.until;

  CPPUNIT_ASSERT_EQUAL(
      std::string(),
      broken_promises({kBen, other_lock, late_answer, kAnna}, {}));
}

TEST(two_owners_at_a_time_are_noticed) {
  Ownership early = kBen;
  early.from = at(2);

  CPPUNIT_ASSERT_EQUAL(std::string("l: ben (index 7) had it 1000 ms before the "
                                   "end of anna (index 5)\n"),
                       broken_promises({early, kAnna}, {}));
}

TEST(a_lock_that_goes_too_early_is_noticed) {
  Ownership lost_early = kAnna;
  lost_early.lost = at(2);

  CPPUNIT_ASSERT_EQUAL(
      std::string("l: anna (index 5) lost it 1000 ms too early\n"),
      broken_promises({lost_early}, {}));
}

TEST(an_index_that_does_not_grow_is_noticed) {
  Ownership old = kBen;
  old.index = kAnna.index;

  CPPUNIT_ASSERT_EQUAL(
      std::string("l: ben (index 5) has no greater index than anna (index "
                  "5)\n"),
      broken_promises({kAnna, old}, {}));
}

TEST(a_missed_change_is_noticed) {
  CPPUNIT_ASSERT_EQUAL(
      std::string("who waits at b knew change 3 when it had to know 4\n"),
      broken_promises({}, {{"a", 4, 4}, {"b", 4, 3}, {"c", 4, 5}}));
}

}  // namespace raft::lock_promises_test
