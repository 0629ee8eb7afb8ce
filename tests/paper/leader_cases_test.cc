// A fixed leader, compared with its rules on all small inputs: what it sends,
// and when; what it learns from a response; and what it commits.
#include "tests/paper/bounded_while.h"
#include "tests/paper/leader.h"
#include "tests/paper/small_cases.h"
#include "tests/support/test.h"

namespace raft::leader_cases_test {

// The follower's log ends at `last`. So it rejects requests until the leader
// has found that entry, and then confirms it.
void confirm(RaftNode& leader, NodeId follower, Index last) {
  BOUNDED_WHILE (leader.next_index(follower) > last + 1) {
    refusal(leader, follower, last, leader.log().term_at(last));
  }
  success(leader, follower, last);
}

void check_requests(Index confirmed,
                    std::size_t bytes_max,
                    bool allows_margin) {
  const RaftLog log = log_of({1, 3, kTerm, kTerm});
  RaftNode leader = started_leader_in(
      {.term = kTerm, .log = log, .message_bytes_max = bytes_max});
  confirm(leader, 2, confirmed);
  confirm(leader, 3, 4);

  for (const bool in_flight : {false, true, true}) {
    tick_to_heartbeat(leader);
    const AppendEntries args = only(next_output(leader), 2);

    const std::string where = "next_index is " + as_text(confirmed + 1) +
                              ", the limit is " + as_text(bytes_max) +
                              " bytes, and " + (in_flight ? "a" : "no") +
                              " request is in flight. ";
    CPPUNIT_ASSERT_MESSAGE(where + "The request's term or leader_id is wrong.",
                           args.term == kTerm && args.leader_id == kLeader);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        where + "prev_log_index:", confirmed, args.prev_log_index);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        where + "prev_log_term:", log.term_at(confirmed), args.prev_log_term);
    std::vector<Entry> expected;
    if (!in_flight) expected = log.from(confirmed + 1, bytes_max);
    const bool leaves_margin =
        !args.entries.empty() && args.entries.size() < expected.size();
    if (allows_margin && leaves_margin) expected.resize(args.entries.size());
    CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "The terms of the request's entries:",
                                 terms_in(expected),
                                 terms_in(args.entries));
    // A follower commits nothing beyond the request's last entry anyway.
    const Index last = confirmed + args.entries.size();
    CPPUNIT_ASSERT_MESSAGE(
        where + "leader_commit is " + as_text(args.leader_commit) + ".",
        last <= args.leader_commit && args.leader_commit <= 4);
  }
}

// A request continues at next_index, with entries that fit. It has none
// while another request is in flight. Each command here has 4 bytes.
TEST(a_request_continues_at_any_next_index_with_what_fits_5_3) {
  for (Index confirmed = 0; confirmed <= 4; ++confirmed) {
    for (const std::size_t bytes_max : {1U, 7U, 8U, 12U, 99U}) {
      check_requests(confirmed, bytes_max, /*allows_margin=*/true);
    }
  }
}

// The course's leader leaves no margin below the limit, so it needs the fewest
// requests.
TEST(a_request_has_all_entries_that_fit) {
  for (Index confirmed = 0; confirmed <= 4; ++confirmed) {
    for (const std::size_t bytes_max : {1U, 7U, 8U, 12U, 99U}) {
      check_requests(confirmed, bytes_max, /*allows_margin=*/false);
    }
  }
}

void check_response(Index confirmed,
                    bool is_success,
                    Index named,
                    bool is_committed,
                    int silent_ticks) {
  RaftNode leader = started_leader_of({1, 3, kTerm, kTerm});
  if (is_committed) confirm(leader, 2, 4);
  confirm(leader, 3, confirmed);
  leader.propose("in flight");
  for (int i = 0; i < silent_ticks; ++i) leader.tick();
  next_output(leader);
  leader.propose("waits");

  if (is_success) {
    success(leader, 3, named);
  } else {
    refusal(leader, 3, named, std::min<Term>(named, 2));
  }

  const std::string where =
      "The commit index is " + as_text(leader.commit_index()) +
      ", and node 3 has confirmed entry " + as_text(confirmed) +
      (silent_ticks > 1 ? ". Much later, its " : ". Then its ") +
      (is_success ? "success" : "rejection") + " with index " + as_text(named) +
      " arrives. ";
  const bool is_new = is_success && named >= confirmed;
  const Index match = is_new ? named : confirmed;
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      where + "match_index:", match, leader.match_index(3));
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      where + "next_index:", match + 1, leader.next_index(3));
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "ticks_since_response:",
                               std::int64_t{0},
                               leader.ticks_since_response(3));
  const bool sends = !sent(next_output(leader), 3).empty();
  CPPUNIT_ASSERT_MESSAGE(
      where + (is_new ? "It leaves in_flight set." : "It clears in_flight."),
      sends == is_new);
}

// Once a follower has confirmed an entry, only a success that confirms at least
// as much is new. Any other response only shows that the follower is alive.
TEST(each_response_after_a_confirmed_entry_is_new_or_outdated_5_3) {
  for (const bool is_committed : {false, true}) {
    for (Index confirmed = 1; confirmed <= 4; ++confirmed) {
      for (Index named = 0; named <= 5; ++named) {
        for (const bool is_success : {true, false}) {
          for (const int silent_ticks : {1, 100})
            check_response(
                confirmed, is_success, named, is_committed, silent_ticks);
        }
      }
    }
  }
}

// `confirmed` has each follower's match_index.
void check_commit(const std::vector<Index>& confirmed) {
  const NodeId nodes = confirmed.size() + 1;
  RaftNode leader = started_leader_of({3, kTerm, kTerm}, nodes);
  for (NodeId id = 2; id <= nodes; ++id) confirm(leader, id, confirmed[id - 2]);
  leader.propose("not durable");

  next_output(leader);

  Index expected = 0;
  for (const Index own : {2U, 3U}) {
    NodeId copies = 1;
    for (const Index last : confirmed) copies += last >= own ? 1 : 0;
    if (2 * copies > nodes) expected = own;
  }
  CPPUNIT_ASSERT_EQUAL_MESSAGE("In a cluster of " + as_text(nodes) +
                                   ", the followers' match_index is " +
                                   as_text(confirmed) + ". The commit index:",
                               expected,
                               leader.commit_index());
}

// In clusters of 1 to 5 nodes, the leader commits the last entry of its term
// that a majority has on its disks (§5.3, §5.4.2).
TEST(each_small_cluster_commits_what_its_majority_has_5_3) {
  std::vector<std::vector<Index>> clusters = {{}};
  for (std::size_t i = 0; i < clusters.size(); ++i) {
    check_commit(clusters[i]);
    if (clusters[i].size() == 4) continue;
    for (Index last = 1; last <= 3; ++last) {
      clusters.push_back(clusters[i]);
      clusters.back().push_back(last);
    }
  }
}

void check_writes(NodeId nodes, std::size_t commands, bool has_responded) {
  RaftNode leader = started_leader_in(
      {.nodes = nodes, .term = kTerm, .message_bytes_max = 1});
  if (has_responded) success(leader, nodes, 1);
  for (std::size_t i = 0; i < commands; ++i) leader.propose("x");
  const std::string where = "In a cluster of " + as_text(nodes) +
                            ", the leader's new entries number " +
                            as_text(commands) + ". ";

  std::size_t stored = 0;
  for (std::size_t call = 0; call <= commands; ++call) {
    const std::optional<Write> write = next_output(leader).write;
    if (!write) break;
    stored += write->entries.size();
    CPPUNIT_ASSERT_MESSAGE(where + "A Write is empty.",
                           !write->entries.empty() || !write->messages.empty());
    CPPUNIT_ASSERT_MESSAGE(
        where + "A message leaves after only " + as_text(stored) + " of them.",
        write->messages.empty() || stored >= commands);
  }
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      where + "The entries that are handed out:", commands, stored);
}

// A leader stores each entry once, with or without a message to send. No
// message leaves before all entries are stored (Fig. 2, persistent state).
TEST(a_leader_stores_any_number_of_entries_before_it_sends_fig_2) {
  for (const std::size_t commands : {0U, 1U, 2U, 5000U}) {
    check_writes(1, commands, false);
    check_writes(3, commands, false);
    check_writes(3, commands, true);
  }
}

// Each follower gets one heartbeat in any stretch of heartbeat_ticks ticks,
// whether it responds, as node 2 does, or not (§5.2).
TEST(heartbeats_keep_any_interval_5_2) {
  for (int interval = 1; interval <= 4; ++interval) {
    RaftNode leader({.id = kLeader,
                     .members = {1, 2, 3, 4, 5},
                     .leader = kLeader,
                     .term = kTerm,
                     .heartbeat_ticks = interval});
    next_output(leader);
    std::map<NodeId, int> last_heartbeat;  // the tick; 0 before the first one
    for (int tick = 1; tick <= 12 * interval; ++tick) {
      success(leader, 2, 0);
      leader.tick();
      const Output output = next_output(leader);

      for (NodeId id = 2; id <= 5; ++id) {
        const std::string where =
            "heartbeat_ticks is " + std::to_string(interval) + ". At tick " +
            std::to_string(tick) + ", node " + as_text(id);
        const bool is_due = tick - last_heartbeat[id] == interval;
        if (sent(output, id).empty()) {
          CPPUNIT_ASSERT_MESSAGE(where + " gets no heartbeat.", !is_due);
        } else {
          CPPUNIT_ASSERT_MESSAGE(where + " gets a heartbeat too early.",
                                 is_due || last_heartbeat[id] == 0);
          last_heartbeat[id] = tick;
        }
        CPPUNIT_ASSERT_EQUAL_MESSAGE(where + " has this ticks_since_response:",
                                     std::int64_t{id == 2 ? 1 : tick},
                                     leader.ticks_since_response(id));
      }
    }
  }
}

// Further ticks before the next output do not cancel a heartbeat.
TEST(a_heartbeat_stays_due_until_it_is_sent_5_2) {
  for (int ticks = kHeartbeatTicks; ticks < 2 * kHeartbeatTicks; ++ticks) {
    RaftNode leader = started_leader_of({});

    for (int i = 0; i < ticks; ++i) leader.tick();

    CPPUNIT_ASSERT_MESSAGE(
        "No heartbeat is due after " + std::to_string(ticks) + " ticks.",
        !sent(next_output(leader), 2).empty());
  }
}

}  // namespace raft::leader_cases_test
