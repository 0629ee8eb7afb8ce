// When two processes run as one node, only the one at the member's address gets
// votes, and the copy stops. Here process 30 is node 3 at its address. Process
// 31 is a copy, or node 3 after a restart.
#include <set>

#include "tests/guard/guarded_nodes.h"
#include "tests/support/test.h"

namespace raft::namesake_test {

constexpr std::uint32_t kKnown = 30;
constexpr std::uint32_t kOther = 31;

GuardedNode node_with(NodeId id, std::uint32_t process) {
  GuardedOptions options = guarded_options_of({.id = id});
  options.process = process;
  return guarded_node_on({.hard_state = {.current_term = kTerm}}, options);
}

// A program that uses the guard as a library need not draw the numbers.
TEST(default_options_tell_clusters_and_processes_apart) {
  std::set<std::uint32_t> numbers;

  for (int start = 0; start < 10; ++start) {
    const GuardedOptions options = RaftOptions{.id = 1};
    numbers.insert({options.cluster_number, options.process});
  }

  CPPUNIT_ASSERT(!numbers.contains(0));
  CPPUNIT_ASSERT(numbers.size() > 10);
}

// The voter is node 2. Its leader has told it that process kKnown is node 3.
struct Fixture : Test {
  void setUp() override {
    voter_.receive({.from = kLeader,
                    .to = kSelf,
                    .message = append(0, 0),
                    .guard = {.processes = {{3, kKnown}}}});
    next_output(voter_);
  }

  // Lets `process` ask for a vote as node 3, and returns the voter's messages.
  // The last is the result. Before it may come a probe, which asks who runs at
  // node 3's address.
  std::vector<Letter> campaign(std::uint32_t process) {
    voter_.receive({.from = 3,
                    .to = kSelf,
                    .message = favored({.term = ++term_, .candidate_id = 3}),
                    .guard = {.process = process}});
    return messages_of(next_output(voter_));
  }

  bool wins(std::uint32_t process) {
    const Letter result = campaign(process).back();
    return std::get<RequestVoteResult>(result.message).vote_granted;
  }

  // Lets `process`, which runs at node 3's address, answer the voter's probe.
  void answer(const Letter& question, std::uint32_t process) {
    GuardedNode node = node_with(3, process);
    node.receive(question);
    voter_.receive(messages_of(next_output(node)).front());
  }

  GuardedNode voter_ = node_with(kSelf, 20);
  Term term_ = kTerm;
};

TEST(vote_is_for_the_process_at_the_address_of_the_member) {
  CPPUNIT_ASSERT(!wins(kOther));
  CPPUNIT_ASSERT(wins(kKnown));
}

TEST(copy_of_a_member_is_told_and_stops) {
  answer(campaign(kOther).front(), kKnown);

  const Letter result = campaign(kOther).back();
  GuardedNode copy = node_with(3, kOther);
  copy.receive(result);

  CPPUNIT_ASSERT(next_output(copy).objection.value().must_stop);
  CPPUNIT_ASSERT(wins(kKnown));
}

TEST(candidate_that_may_be_a_copy_changes_no_term) {
  GuardedNode voter = node_with(kSelf, kKnown);

  voter.receive({.from = 3,
                 .to = kSelf,
                 .message = RequestVote{.term = kTerm + 1, .candidate_id = 3},
                 .guard = {.process = kOther}});

  CPPUNIT_ASSERT_EQUAL(kTerm, voter.current_term());
}

// If two processes ask for a vote as node 3, the guard's refusal can overtake
// the vote, which waits for the disk. Then the vote reaches the wrong process,
// which must ignore it.
TEST(vote_counts_only_for_the_process_that_it_is_for) {
  const Letter vote = campaign(kKnown).back();
  for (const std::uint32_t process : {kOther, kKnown}) {
    GuardedNode node = node_with(3, process);
    node.receive(vote);
    CPPUNIT_ASSERT_EQUAL(process == kKnown ? term_ : kTerm,
                         node.current_term());
  }
}

TEST(member_that_has_started_anew_wins_at_its_next_candidacy) {
  answer(campaign(kOther).front(), kOther);
  CPPUNIT_ASSERT(wins(kOther));
}

// Nobody answers the voter's probes. The member may have moved to a new
// address, so the voter must not refuse it forever.
TEST(member_whose_address_is_silent_wins_in_the_end) {
  int candidacies = 1;
  while (!wins(kOther)) CPPUNIT_ASSERT(++candidacies < 100);
  CPPUNIT_ASSERT(candidacies > 10);
}

TEST(older_program_has_no_process_number_and_gets_votes) {
  CPPUNIT_ASSERT(wins(0));
}

}  // namespace raft::namesake_test
