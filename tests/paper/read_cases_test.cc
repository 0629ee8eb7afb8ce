// A leader's rules for reads (§8), each tried in all small cases: when it
// starts a round, which read index it takes, and which rounds it confirms.
#include <cstdint>
#include <string>
#include <vector>

#include "tests/paper/new_leaders.h"
#include "tests/paper/reading_node.h"
#include "tests/support/test.h"

namespace raft::read_cases_test {

// The match index and the read round that a follower reports.
struct Reached {
  Index entry = 1;
  std::uint64_t round = 0;
};

void respond(ReadingNode& leader, NodeId peer, Reached reached) {
  receive(leader.node,
          peer,
          AppendEntriesResult{.term = kTerm,
                              .success = true,
                              .match_index = reached.entry,
                              .read_round = reached.round});
}

// A leader whose no-op is committed. Read 1 has started round 1, read 2 round
// 2, and so on up to `last`. No follower has sent back a round.
ReadingNode leader_in_round(std::uint64_t last, NodeId nodes) {
  ReadingNode leader{new_leader_with({}, nodes)};
  for (NodeId peer = 2; peer <= nodes; ++peer) respond(leader, peer, {});
  leader.run();
  for (ReadId id = 1; id <= last; ++id) {
    leader.read(id);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        "A read does not start the next round.", id, leader.round);
  }
  return leader;
}

// The followers send back `rounds`. If `is_batch`, the leader gets all
// responses before its next output.
void check_rounds(ReadingNode leader,
                  const FollowerNumbers& rounds,
                  bool is_batch) {
  const std::uint64_t latest = leader.round;
  std::uint64_t expected = latest;
  while (!has_majority_reached(expected, rounds, latest)) --expected;

  NodeId peer = 2;
  for (const std::uint64_t round : rounds) {
    respond(leader, peer++, {.round = round});
    if (!is_batch) leader.run();
  }
  leader.run();

  if (leader.served.size() == expected) return;
  CPPUNIT_FAIL("Round " + std::to_string(latest) +
               " has begun, and the followers have sent back " +
               in_brackets(rounds) + ". So a majority has reached round " +
               std::to_string(expected) +
               ", but the leader serves the reads up to round " +
               std::to_string(leader.served.size()) + ".");
}

TEST(the_highest_round_that_a_majority_has_reached_is_confirmed_8) {
  for (NodeId nodes = 2; nodes <= 5; ++nodes) {
    const ReadingNode leader = leader_in_round(3, nodes);
    for (const FollowerNumbers& rounds : all_follower_numbers(nodes, 3)) {
      for (const bool is_batch : {false, true})
        check_rounds(leader, rounds, is_batch);
    }
  }
  check_rounds(leader_in_round(9, 5), {9, 8, 7, 3}, true);
  check_rounds(leader_in_round(9, 6), {2, 9, 4, 8, 6}, true);
  check_rounds(leader_in_round(9, 7), {2, 9, 4, 8, 6, 1}, true);
  const ReadingNode far_ahead = leader_in_round(150, 3);
  check_rounds(far_ahead, {2, 1}, true);
  check_rounds(far_ahead, {1, 149}, true);
}

// Node 2 has the no-op, and falls silent. Node 3 rejects the heartbeat because
// its log is empty, but it still accepts the sender as its leader.
TEST(a_follower_whose_log_is_behind_counts_for_a_round_8) {
  ReadingNode leader{new_leader_with({.terms = {1, 3}}, 3)};
  respond(leader, 2, {.entry = 3});
  leader.read(7);

  receive(leader.node,
          3,
          AppendEntriesResult{.term = kTerm, .read_round = leader.round});
  leader.run();

  CPPUNIT_ASSERT_EQUAL(std::string("[7]"), in_brackets(leader.served));
}

// Of five nodes, 4 and 5 have been silent for several election timeouts. With
// node 3, they could have elected another leader.
TEST(silent_followers_still_count_as_members_for_a_round_8) {
  ReadingNode leader = leader_in_round(0, 5);
  for (int ticks = 0; ticks < 3 * kElectionTicksMax; ++ticks) {
    leader.node.tick();
    for (const NodeId peer : {2u, 3u}) respond(leader, peer, {});
    leader.run();
  }

  leader.read(7);
  respond(leader, 2, {.round = leader.round});
  leader.run();

  CPPUNIT_ASSERT_MESSAGE("Two of five nodes have confirmed a read.",
                         leader.served.empty());
}

// A read appends nothing, so it need not wait for room in the log.
TEST(a_leader_that_refuses_writes_still_starts_a_round_8) {
  ReadingNode leader{
      started_leader_in({.term = kTerm, .uncommitted_bytes_max = 1})};
  respond(leader, 2, {});
  leader.run();
  leader.node.propose("x");
  CPPUNIT_ASSERT(leader.node.is_overloaded());

  leader.read(7);

  CPPUNIT_ASSERT_EQUAL(std::uint64_t{1}, leader.round);
}

// What else goes on at a new leader while its first read waits.
enum class Load { kNone, kClientsWrite, kSlowDisk };

// All followers have the inherited entries, and get the no-op one by one. They
// send back each round at once.
void check_first_read(const Inheritance& inheritance, NodeId nodes, Load load) {
  ReadingNode leader{new_leader_with(inheritance, nodes)};
  leader.is_disk_held = load == Load::kSlowDisk;
  if (load == Load::kClientsWrite) leader.node.propose("x");
  const Index no_op = inheritance.terms.size() + 1;
  leader.read(7);
  for (NodeId last_holder = 1; last_holder <= nodes; ++last_holder) {
    // The first responses may start the round, and the second ones return it.
    for (int times = 0; times < 2; ++times) {
      for (NodeId peer = 2; peer <= nodes; ++peer) {
        const Index entry = peer <= last_holder ? no_op : no_op - 1;
        respond(leader, peer, {entry, leader.round});
      }
      leader.run();
    }

    const NodeId copies = leader.is_disk_held ? last_holder - 1 : last_holder;
    const std::string what = "The new leader had " + inheritance.text() +
                             ". Its no-op is on " + std::to_string(copies) +
                             " of " + std::to_string(nodes) + " disks, ";
    if (2 * copies > nodes) {
      CPPUNIT_ASSERT_MESSAGE(what + "but it does not serve the read.",
                             !leader.served.empty());
      return;
    }
    if (inheritance.commit_index < inheritance.terms.size()) {
      CPPUNIT_ASSERT_MESSAGE(what + "but it has started a round.",
                             leader.round == 0 && leader.served.empty());
    }
  }
}

TEST(no_round_starts_while_an_inherited_entry_is_in_doubt_8) {
  for (const Load load : {Load::kNone, Load::kClientsWrite, Load::kSlowDisk}) {
    for (const NodeId nodes : {3u, 4u, 2u}) {
      for (const Inheritance& inheritance : inheritances()) {
        check_first_read(inheritance, nodes, load);
      }
    }
  }
}

// The only node of a cluster has restarted, so it has applied nothing yet.
TEST(a_single_node_also_waits_for_its_no_op_8) {
  RaftNode leader = new_leader_with({.terms = {3, 3}}, 1);

  leader.read(7);

  CPPUNIT_ASSERT_MESSAGE("The read is served while the no-op is being stored.",
                         leader.take_output().reads.empty());
}

// In a cluster of five, a follower's request needs a round, and the response
// shows that round's read index.
void check_read_indexes(bool is_disk_held) {
  ReadingNode leader = leader_in_round(0, 5);
  leader.is_disk_held = is_disk_held;
  for (int writes = 0; writes < 5; ++writes) leader.node.propose("x");
  leader.run();
  for (const Index committed : {1u, 1u, 3u, 4u, 4u, 6u, 6u}) {
    const std::string what = "Of 6 entries, the leader has committed " +
                             std::to_string(committed) + ".";
    const std::uint64_t round = leader.round + 1;
    leader.read_indexes.clear();
    respond(leader, 2, {.entry = 6});
    for (const NodeId peer : {3u, 4u}) respond(leader, peer, {committed});

    receive(leader.node, 2, ReadIndex{.term = kTerm, .request_id = round});
    leader.run();
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        what + " A read must start the next round.", round, leader.round);
    respond(leader, 2, {6, round});
    respond(leader, 3, {committed, round});
    leader.run();

    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        what + " The follower does not get that as its read index.",
        in_brackets({committed}),
        in_brackets(leader.read_indexes));
  }
}

TEST(the_read_index_of_each_round_is_the_commit_index_8) {
  for (const bool is_disk_held : {false, true})
    check_read_indexes(is_disk_held);
}

}  // namespace raft::read_cases_test
