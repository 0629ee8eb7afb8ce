// What a node writes to its disk, and which responses wait for that (Fig. 2,
// Persistent state), tried for each pair of messages that can change its term,
// its vote or its log.
#include <algorithm>
#include <string>
#include <vector>

#include "tests/paper/situations.h"
#include "tests/support/test.h"

namespace raft::write_cases_test {

// Messages of node 2 that change each mix of the node's term, vote and log.
std::vector<NamedMessage> messages_for(const RaftNode& node) {
  const Term term = node.current_term();
  const Term next = term + 1;
  const Index last = node.log().last_index();
  const auto entries_after = [&](Index prev, const std::vector<Term>& terms) {
    return AppendEntries{.term = terms.back(),
                         .leader_id = 2,
                         .prev_log_index = prev,
                         .prev_log_term = node.log().term_at(prev),
                         .entries = entries_of(prev + 1, terms)};
  };
  return {
      {"a hopeless RequestVote", request_of(2, term, 0, 0)},
      {"a good RequestVote", request_of(2, term, last, node.log().last_term())},
      {"a hopeless RequestVote of a later term", request_of(2, next, 0, 0)},
      {"a good RequestVote of a later term", request_of(2, next, last, term)},
      {"a response of a later term", RequestVoteResult{.term = next}},
      {"two entries", entries_after(last, {term, term})},
      {"an entry of a later term", entries_after(last, {next})},
      {"an entry that replaces its last one", entries_after(last - 1, {next})}};
}

// Names the RPC to which a request or a response belongs.
std::string rpc_of(const Message& message) {
  const bool is_vote = std::holds_alternative<RequestVote>(message) ||
                       std::holds_alternative<RequestVoteResult>(message);
  return is_vote ? "RequestVote " : "AppendEntries ";
}

// A follower with its disk. It checks each of the node's outputs.
class CheckedFollower {
 public:
  void deliver(const NamedMessage& named) {
    history_ += "The node gets " + named.name + ". ";
    if (!is_result(named.message)) responses_due_ += rpc_of(named.message);
    receive(node_, 2, named.message);
  }

  // REQUIRES: no write is under way.
  void begin_write() {
    const HardState state{node_.current_term(), node_.voted_for()};
    const std::vector<Entry> entries = entries_in(node_.log());
    const bool is_state_new = state != term_and_vote(disk_.hard_state);
    const bool is_needed = is_state_new || entries != disk_.entries;

    const Output output = node_.take_output();

    check(output.write.has_value() == is_needed,
          is_needed ? "It writes nothing." : "It writes without need.");
    std::string responses;
    for (const Envelope& sent : messages_of(output)) {
      responses += rpc_of(sent.message);
    }
    check(responses == responses_due_,
          "It does not respond once to each request, in their order.");
    responses_due_.clear();
    if (!output.write) return;
    check(output.messages.empty(), "A response leaves before the write.");
    check(is_state_new || !output.write->hard_state,
          "It writes a term and a vote that the disk has already.");
    for (const Entry& entry : output.write->entries) {
      check(std::count(disk_.entries.begin(), disk_.entries.end(), entry) == 0,
            "It writes an entry that the disk has already.");
    }
    store(disk_, *output.write);
    check(term_and_vote(disk_.hard_state) == state,
          "Its write lacks the new term or vote.");
    check(disk_.entries == entries, "Its write lacks an entry.");
    history_ += "A write begins. ";
  }

  // Checks that the next output waits for the disk, and then ends the write.
  // Does nothing unless a write is under way.
  void end_write() {
    if (!node_.is_writing()) return;
    check(node_.take_output().empty(),
          "Its next output does not wait for the disk.");
    node_.written();
    history_ += "The write ends. ";
  }

  const RaftNode& node() const { return node_; }

 private:
  void check(bool is_right, const char* complaint) const {
    CPPUNIT_ASSERT_MESSAGE(history_ + complaint, is_right);
  }

  Disk disk_ = {.hard_state = {kTerm}, .entries = entries_of(1, {1, 3})};
  // A write takes all new entries, however few of them fit into a message.
  RaftNode node_ = node_on(disk_, {.message_bytes_max = 1});
  std::string responses_due_;
  std::string history_;
};

// When the second message arrives, relative to the write for the first.
enum class Arrival { kAfter, kDuring, kBefore };

TEST(each_change_is_written_once_and_its_response_waits_fig_2) {
  for (const Arrival arrival :
       {Arrival::kAfter, Arrival::kDuring, Arrival::kBefore}) {
    for (const NamedMessage& first : messages_for(CheckedFollower().node())) {
      CheckedFollower after_first;
      after_first.deliver(first);
      if (arrival != Arrival::kBefore) after_first.begin_write();
      if (arrival == Arrival::kAfter) after_first.end_write();
      for (const NamedMessage& second : messages_for(after_first.node())) {
        CheckedFollower checked = after_first;
        checked.deliver(second);
        // The first pass writes what is left, and the second must find nothing.
        for (int pass = 0; pass < 2; ++pass) {
          checked.end_write();
          checked.begin_write();
        }
      }
    }
  }
}

}  // namespace raft::write_cases_test
