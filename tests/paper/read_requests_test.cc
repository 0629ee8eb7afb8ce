// A follower's request for a read index (diss. §6.4): which response closes it,
// which reads that response serves, and what a change of leader does to it.
#include <cstdint>
#include <string>
#include <vector>

#include "tests/paper/new_leaders.h"
#include "tests/paper/reading_node.h"
#include "tests/support/test.h"

namespace raft::read_requests_test {

// A follower of node 2 that has asked for the read index of read 7. It has
// applied two entries.
ReadingNode asking_follower(const std::vector<Term>& terms = {kTerm, kTerm}) {
  ReadingNode reader{follower(terms)};
  receive(reader.node,
          2,
          AppendEntries{.term = kTerm,
                        .leader_id = 2,
                        .prev_log_index = 2,
                        .prev_log_term = terms.at(1),
                        .leader_commit = 2});
  reader.read(7);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, reader.request_ids.size());
  return reader;
}

// Delivers the response, and returns all reads that are served by then.
std::string served_after(ReadingNode& reader, const ReadIndexResult& response) {
  receive(reader.node, 2, response);
  reader.run();
  return in_brackets(reader.served);
}

void check_ignored(ReadingNode reader,
                   const std::string& name,
                   const ReadIndexResult& response) {
  CPPUNIT_ASSERT_MESSAGE(name + " releases the read.",
                         served_after(reader, response) == "[]");
  const ReadIndexResult right{
      kTerm, reader.request_ids[0], true, response.read_index};
  CPPUNIT_ASSERT_MESSAGE(
      name + " arrives. After it, the right response releases no read.",
      served_after(reader, right) == "[7]");
}

TEST(only_the_response_to_the_open_request_closes_it) {
  const ReadingNode reader = asking_follower();
  const std::uint64_t id = reader.request_ids[0];
  for (const Index index : {2u, 1u}) {
    check_ignored(
        reader, "A response with a lower id", {kTerm, id - 2, true, index});
    check_ignored(
        reader, "A response with a higher id", {kTerm, id + 2, true, index});
    check_ignored(reader, "A response with the id 0", {kTerm, 0, true, index});
    check_ignored(reader, "A response of term 3", {3, id, true, index});
    check_ignored(reader, "A response of term 1", {1, id, true, index});
    check_ignored(reader, "A refusal", {kTerm, id, false, index});
    check_ignored(reader, "A refusal of term 3", {3, id, false, index});
    check_ignored(
        reader, "A refusal with another id", {kTerm, id + 2, false, index});
  }
}

// Read 8 arrives after the request for read 7 has left.
TEST(a_response_and_its_duplicate_serve_no_later_read) {
  ReadingNode reader = asking_follower();
  reader.read(8);
  ReadIndexResult response{kTerm, reader.request_ids.back(), true, 2};

  CPPUNIT_ASSERT_EQUAL(std::string("[7]"), served_after(reader, response));
  CPPUNIT_ASSERT_EQUAL(std::string("[7]"), served_after(reader, response));

  response.request_id = reader.request_ids.back();
  CPPUNIT_ASSERT_EQUAL(std::string("[7 8]"), served_after(reader, response));
}

// The follower's log has the terms 1 1 3 3, and the leader's 1 1 4 4 4.
TEST(a_read_index_commits_no_entry_that_the_leader_may_lack) {
  for (const Index index : {3u, 4u, 5u}) {
    ReadingNode reader = asking_follower({1, 1, 3, 3});
    const std::string what = "With the read index " + std::to_string(index);

    served_after(reader, {kTerm, reader.request_ids[0], true, index});

    CPPUNIT_ASSERT_EQUAL_MESSAGE(what + ", the commit index moves.",
                                 Index{2},
                                 reader.node.commit_index());
    CPPUNIT_ASSERT_MESSAGE(what + ", the read is served too early.",
                           reader.served.empty());
    receive(reader.node,
            2,
            AppendEntries{.term = kTerm,
                          .leader_id = 2,
                          .prev_log_index = 2,
                          .prev_log_term = 1,
                          .entries = entries_of(3, {kTerm, kTerm, kTerm}),
                          .leader_commit = index});
    reader.run();
    CPPUNIT_ASSERT_MESSAGE(what + ", the read still waits after the repair.",
                           !reader.served.empty());
  }
}

// The follower loses its leader by its own candidacy, or by a later term.
TEST(a_request_for_a_read_index_ends_with_its_leader) {
  for (const bool is_candidate : {true, false}) {
    ReadingNode reader = asking_follower();
    if (is_candidate) {
      tick_to_candidacy(reader.node);
    } else {
      receive(reader.node, 3, request_of(3, kTerm + 1, 0, 0));
    }
    reader.run();
    reader.request_ids.clear();

    for (int ticks = 0; ticks < kHeartbeatTicks; ++ticks) reader.node.tick();
    reader.run();
    CPPUNIT_ASSERT_MESSAGE("The node has no leader, but repeats its request.",
                           reader.request_ids.empty());

    receive(reader.node, 3, AppendEntries{.term = kTerm + 1, .leader_id = 3});
    reader.run();
    CPPUNIT_ASSERT_MESSAGE("The node does not ask its new leader.",
                           !reader.request_ids.empty());
  }
}

}  // namespace raft::read_requests_test
