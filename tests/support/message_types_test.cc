// A message's type decides what it is, whatever its fields are called.
#include "tests/support/message_types.h"

#include "tests/support/test.h"

namespace raft {

// No stage is linked into this test, so it can define the messages itself.
struct RequestVote {
  int match_index = 0;
};

struct RequestVoteResult {
  using Request = RequestVote;
  int last_log_index = 0;
};

}  // namespace raft

namespace raft::message_types_test {

using namespace std::string_literals;

struct Ping {
  bool vote_granted = false;
};

struct Pong {
  using Request = Ping;
};

using AnyMessage = std::variant<RequestVote, RequestVoteResult, Ping, Pong>;

TEST(a_field_of_another_message_changes_neither_name_nor_direction) {
  CPPUNIT_ASSERT_EQUAL("request_vote"s, trace_type_of(RequestVote()));
  CPPUNIT_ASSERT_EQUAL("request_vote_result"s,
                       trace_type_of(RequestVoteResult()));
  CPPUNIT_ASSERT(is_request(AnyMessage(RequestVote())));
  CPPUNIT_ASSERT(!is_request(AnyMessage(RequestVoteResult())));
}

TEST(a_new_type_of_message_is_not_taken_for_a_known_one) {
  CPPUNIT_ASSERT_EQUAL("other"s, trace_type_of(Ping()));
  CPPUNIT_ASSERT_EQUAL("other_result"s, trace_type_of(Pong()));
}

}  // namespace raft::message_types_test
