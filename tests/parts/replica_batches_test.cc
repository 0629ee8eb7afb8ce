// When a leader puts the writes of many clients into its log.
#include <string>

#include "replica/replica.h"
#include "tests/parts/driven_replica.h"
#include "tests/support/test.h"

namespace raft::replica_batches_test {

struct Fixture : Test {
  void setUp() override { node_.lead(); }

  Index last_index() const { return node_.node().log().last_index(); }

  // Commits a batch of two writes, so that two clients are answered together.
  void answer_two() {
    node_.put("before");
    node_.put("one");
    node_.put("two");
    node_.acknowledge();
    node_.run();
    node_.acknowledge();
    CPPUNIT_ASSERT_EQUAL(std::string("applied; applied; applied"),
                         node_.told());
  }

  DrivenReplica node_;
};

TEST(writes_that_come_during_a_batch_share_the_next_one) {
  const Index before = last_index();
  node_.put("one");
  node_.put("two");
  node_.put("three");
  CPPUNIT_ASSERT_EQUAL(before + 1, last_index());

  node_.acknowledge();

  CPPUNIT_ASSERT(node_.outputs().back().next_run <= node_.now());
  node_.run();
  CPPUNIT_ASSERT_EQUAL(before + 3, last_index());
}

TEST(batch_waits_for_the_clients_that_the_last_one_has_answered) {
  answer_two();
  const Index before = last_index();

  node_.put("one");
  CPPUNIT_ASSERT_EQUAL(before, last_index());

  node_.put("two");
  CPPUNIT_ASSERT_EQUAL(before + 2, last_index());
}

TEST(batch_does_not_wait_long_for_clients_that_have_gone) {
  answer_two();
  const Index before = last_index();
  node_.put("one");

  const auto wait = node_.outputs().back().next_run - node_.now();
  CPPUNIT_ASSERT(wait <= std::chrono::milliseconds(1));
  node_.run_after(1);

  CPPUNIT_ASSERT_EQUAL(before + 1, last_index());
}

// A stuck follower or disk must not keep the next writes out of the log.
TEST(batch_does_not_wait_long_for_one_that_is_stuck) {
  const Index before = last_index();
  node_.put("one");
  node_.put("two");
  node_.run_after(1);
  CPPUNIT_ASSERT_EQUAL(before + 2, last_index());
}

#if RAFT_HAS_MEMBERS
// The clients of a user's program are answered only after the *note*, an entry
// with their commands' outcomes. They send nothing before that, so the note
// must not wait for them.
TEST(batch_waits_for_one_note_after_any_number_of_commands_for_a_program) {
  // The node reports that it supports commands for a program.
  const auto hear_format_of = [&](NodeId from) {
    const AppendEntriesResult result{.term = node_.node().current_term(),
                                     .success = true};
    node_.run(node_.one(Letter{.from = from,
                               .to = 1,
                               .message = result,
                               .guard = {.format = kFormat}}));
  };
  hear_format_of(3);
  node_.put("before");
  for (const char* text : {"one", "two"}) {
    Proposal command = node_.proposal(text);
    command.command.key.clear();
    node_.run(node_.one(std::move(command)));
  }
  node_.acknowledge();
  hear_format_of(2);
  node_.acknowledge();
  CPPUNIT_ASSERT_EQUAL(std::string("applied; applied; applied"), node_.told());
  const Index before = last_index();

  node_.run(node_.one(Note{.text = "a", .term = node_.node().current_term()}));

  CPPUNIT_ASSERT_EQUAL(before + 1, last_index());
}
#endif

}  // namespace raft::replica_batches_test
