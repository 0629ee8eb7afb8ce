// Each decision about a change of the members (§6), compared with its
// definition in many small cases: when a change may begin, when it takes its
// next step, and when a server has joined or left.
#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "tests/paper/bounded_while.h"
#include "tests/paper/leader.h"
#include "tests/paper/membership_cases.h"
#include "tests/support/test.h"

namespace raft::membership_sweeps_test {

using namespace membership_cases;

// Asks a copy of the leader for a change. A refusal must have no effect.
std::string reaction_to(const std::set<NodeId>& members,
                        bool have_moved,
                        RaftNode leader) {
  const std::vector<NodeAddress> non_voting = leader.non_voting();
  if (leader.change_members(servers_of(members), have_moved)) return "accepts";
  if (leader.non_voting() != non_voting) return "refuses, but begins it";
  return leader.take_output().change ? "refuses, but reports a result"
                                     : "refuses";
}

// During a change, the leader also refuses a request for the old or the new
// members. Otherwise its client would hear kDone while the members may still
// change.
TEST(leader_accepts_a_change_exactly_if_the_last_one_is_complete_6) {
  for (const LeaderCase& its : leader_cases()) {
    RaftNode leader = leader_in(its);
    keep_busy(leader);
    leader.take_output();
    const bool is_complete =
        its.phase == Phase::kDone || its.phase == Phase::kInheritedCommittedNew;
    const std::string expected =
        is_complete && !its.removes_leader() ? "accepts" : "refuses";

    for (const std::set<NodeId>& members :
         {std::set<NodeId>{2, 6}, its.old_members, its.new_members}) {
      for (const bool have_moved : {false, true}) {
        CPPUNIT_ASSERT_EQUAL_MESSAGE(
            text_of(its) + "Now it is asked for " + text_of(members) +
                (have_moved ? ", with have_moved." : "."),
            expected,
            reaction_to(members, have_moved, leader));
      }
    }
  }
}

// The step that must follow when `latest` is committed, in the words of
// step_in().
std::string step_after(const Configuration& latest, const LeaderCase& its) {
  const std::vector<NodeAddress> new_members = servers_of(its.new_members);
  if (latest.is_joint()) {
    return "appends " + text_of(Configuration{.members = new_members});
  }
  if (latest.members != new_members) {
    return "appends " + text_of(Configuration{.members = latest.members,
                                              .new_members = new_members});
  }
  if (its.is_inherited()) return its.removes_leader() ? "hands over" : "waits";
  return its.removes_leader() ? "reports kDone, hands over" : "reports kDone";
}

// Takes the leader's output, and says what it has done about the members.
std::string step_in(RaftNode& leader) {
  const Index before = leader.log().configuration().index;
  const Output output = leader.take_output();
  const Configuration& latest = leader.log().configuration();
  std::string steps;
  if (latest.index != before) steps += ", appends " + text_of(latest);
  if (output.change) {
    steps +=
        output.change == ChangeResult::kDone ? ", reports kDone" : ", gives up";
  }
  if (leader.is_transferring()) steps += ", hands over";
  return steps.empty() ? "waits" : steps.substr(2);
}

// Checks the leader's next step. `no_op` is the first index of its term.
// Returns true if the change is over.
bool check_step(RaftNode& leader, const LeaderCase& its, Index no_op) {
  const Configuration latest = leader.log().configuration();

  const std::string step = step_in(leader);

  const Index committed = leader.commit_index();
  const bool is_safe = committed >= latest.index;
  const bool is_due = is_safe && committed >= no_op;
  // A successor is free to go on before its no-op is committed.
  const bool goes_on_early = is_safe && its.is_inherited() && step != "waits";
  const bool goes_on = is_due || goes_on_early;
  const std::string expected = goes_on ? step_after(latest, its) : "waits";
  if (step != expected) {
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        text_of(its) + "Its no-op is entry " + std::to_string(no_op) +
            ". Now its latest configuration is " + text_of(latest) +
            " in entry " + std::to_string(latest.index) +
            ", and its commit index is " + std::to_string(committed) + ".",
        expected,
        step);
  }
  return goes_on && latest.members == servers_of(its.new_members);
}

// Plays a change to its end. The nodes store each entry in the given order, and
// only until it is committed, so the last ones are as good as dead.
void play(const LeaderCase& its,
          const std::vector<NodeId>& order,
          bool is_busy) {
  const Index no_op = future_leader_in(its).log().last_index() + 1;
  RaftNode leader = leader_in(its);
  const bool may_have_appended = its.phase == Phase::kInheritedCommittedJoint ||
                                 its.phase == Phase::kInheritedJointInSnapshot;
  CPPUNIT_ASSERT_MESSAGE(
      text_of(its) + "It appends a configuration at once.",
      may_have_appended || leader.log().last_index() == no_op);
  if (!its.is_inherited()) {
    // All of C_new are alive, and the servers that join have caught up.
    for (const NodeId peer : its.new_members) {
      if (peer == kLeader) continue;
      const Index stored = its.old_members.contains(peer) ? 0 : no_op;
      respond(leader, peer, stored_up_to(stored, its));
    }
  }

  BOUNDED_WHILE (leader.commit_index() < leader.log().last_index()) {
    if (is_busy) keep_busy(leader);
    const Index next = std::max(no_op, leader.commit_index() + 1);
    for (const NodeId id : order) {
      if (leader.commit_index() >= next) break;
      if (id != kLeader) respond(leader, id, stored_up_to(next, its));
      if (id == kLeader && leader.is_writing()) leader.written();
      if (check_step(leader, its, no_op)) return;
    }
  }
  CPPUNIT_FAIL(text_of(its) + "The change never ends.");
}

// The leader takes each step as soon as its no-op and its latest configuration
// are committed, whichever nodes are slow, and whether or not it has clients.
TEST(leader_takes_each_step_exactly_when_the_last_is_committed_6) {
  for (const LeaderCase& its : leader_cases({Phase::kAsked})) {
    for (const bool is_busy : {false, true}) {
      play(its, {1, 2, 3, 4, 5}, is_busy);
      play(its, {5, 4, 3, 2, 1}, is_busy);
    }
  }
}

// A successor takes the remaining steps of a change, but reports no result,
// because nobody has asked it for one.
TEST(successor_completes_a_change_from_each_phase_6) {
  for (const LeaderCase& its : leader_cases({Phase::kInheritedJoint,
                                             Phase::kInheritedCommittedJoint,
                                             Phase::kInheritedJointInSnapshot,
                                             Phase::kInheritedNew})) {
    play(its, {1, 2, 3, 4, 5}, /*is_busy=*/false);
    play(its, {5, 4, 3, 2, 1}, /*is_busy=*/true);
  }
}

// Node 4 was to replace node 3, but both are dead.
TEST(successor_completes_a_change_beside_dead_servers_6) {
  RaftNode leader = leader_in({{1, 2, 3}, {1, 2, 4}, Phase::kInheritedJoint});

  for (int i = 0; i < 3 * kLongestTimeout; ++i) {
    respond(leader, 2, {});
    leader.tick();
    next_output(leader);
  }
  respond(leader, 2, {.match_index = leader.log().last_index()});
  next_output(leader);

  CPPUNIT_ASSERT_EQUAL(std::string("1 2 4"),
                       text_of(leader.log().configuration()));
}

// One round in which nodes 4 and 5 catch up, while the members change from
// {1 2 3} to {2 3 4 5}. Node 3 is dead, so a majority of C_new needs node 2.
struct Round {
  std::uint64_t number = 1;
  int ticks = 0;
  NodeId behind = kNoNode;  // lacks the round's last entry
  bool is_node_2_alive = true;
};

// Plays the round, during which a client writes. Says what the leader does
// then.
std::string outcome_of(const Round& round, RaftNode& leader) {
  const Index round_end = leader.log().last_index();
  leader.propose("x");
  for (int i = 0; i < round.ticks; ++i) {
    // A late response keeps the leader in office, but is not of this round.
    if (i % kShortestTimeout == 0) respond(leader, 2, {});
    leader.tick();
  }
  if (round.is_node_2_alive) respond(leader, 2, {.read_round = round.number});
  for (const NodeId id : {4u, 5u}) {
    respond(leader,
            id,
            {.match_index = id == round.behind ? round_end - 1 : round_end,
             .read_round = round.number});
  }
  leader.send_heartbeats();
  const Output output = next_output(leader);
  if (leader.log().configuration().is_joint()) return "appends C_old,new";
  return only(output, 2).read_round > round.number ? "begins a round" : "waits";
}

void check_round(const Round& round, RaftNode& leader) {
  std::string text = "Round " + std::to_string(round.number) + " has taken " +
                     std::to_string(round.ticks) + " ticks.";
  std::string expected =
      round.ticks < kShortestTimeout ? "appends C_old,new" : "begins a round";
  if (round.behind != kNoNode) {
    text += " Node " + std::to_string(round.behind) + " lacks its last entry.";
    expected = "waits";
  }
  if (!round.is_node_2_alive) {
    text += " No majority of C_new has responded in it.";
    expected = "waits";
  }
  CPPUNIT_ASSERT_EQUAL_MESSAGE(text, expected, outcome_of(round, leader));
}

// Each round of catching up has the same rules as the first (diss. §4.2.1).
TEST(catching_up_ends_with_the_first_short_round) {
  const LeaderCase its{{1, 2, 3}, {2, 3, 4, 5}, Phase::kAsked};
  RaftNode leader = leader_in(its);
  respond(leader, 2, {.match_index = leader.log().last_index()});
  next_output(leader);

  for (std::uint64_t number = 1; number <= 9; ++number) {
    for (const int ticks : {2, kShortestTimeout - 1, kShortestTimeout + 1}) {
      for (const NodeId behind : {kNoNode, NodeId{4}, NodeId{5}}) {
        for (const bool is_node_2_alive : {true, false}) {
          RaftNode copy = leader;
          check_round({number, ticks, behind, is_node_2_alive}, copy);
        }
      }
    }
    check_round({.number = number, .ticks = 2 * kLongestTimeout}, leader);
  }
}

// What the leader has last heard from a removed server, and when.
struct Report {
  NodeId id = kNoNode;
  Index commit_index = 0;
  int ticks_ago = 0;
};

std::vector<Report> reports_of(NodeId id, Index c_new) {
  std::vector<Report> reports;
  for (const Index commit_index : {c_new - 1, c_new, c_new + 1}) {
    for (const int ticks_ago : {2, kLongestTimeout - 1, kLongestTimeout + 1}) {
      reports.push_back({id, commit_index, ticks_ago});
    }
  }
  return reports;
}

// Checks which removed servers a copy of the leader keeps after these reports.
void check_release(const std::vector<Report>& reports, RaftNode leader) {
  const Index c_new = leader.log().configuration().index;
  for (int ticks_ago = kLongestTimeout + 1; ticks_ago > 0; --ticks_ago) {
    for (const Report& report : reports) {
      if (report.ticks_ago != ticks_ago) continue;
      respond(leader,
              report.id,
              {.match_index = c_new + 1, .commit_index = report.commit_index});
    }
    leader.tick();
  }
  // The leader may release one server with each output.
  for (std::size_t i = 0; i < reports.size(); ++i) next_output(leader);

  std::string text = "C_new is entry " + std::to_string(c_new) + ". ";
  std::set<NodeId> expected;
  for (const Report& report : reports) {
    text += "Node " + std::to_string(report.id) + " reported commit index " +
            std::to_string(report.commit_index) + ", " +
            std::to_string(report.ticks_ago) + " ticks ago. ";
    const bool is_dead = report.ticks_ago > kLongestTimeout;
    if (report.commit_index < c_new && !is_dead) expected.insert(report.id);
  }
  std::set<NodeId> kept;
  for (const NodeAddress& server : leader.non_voting()) kept.insert(server.id);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      text, "keeps " + text_of(expected), "keeps " + text_of(kept));
}

// Nodes 4 and 5 were removed, and the leader has committed two writes since.
// It decides for each of the two on its own.
TEST(removed_server_is_kept_exactly_while_it_is_alive_and_uninformed) {
  const LeaderCase its{{1, 2, 3, 4, 5}, {1, 2, 3}, Phase::kDone};
  RaftNode leader = leader_in(its);
  const Index c_new = leader.log().configuration().index;
  leader.propose("x");
  leader.propose("y");
  for (const NodeId id : {2u, 3u})
    respond(leader, id, {.match_index = c_new + 2});
  next_output(leader);

  for (const Report& of_4 : reports_of(4, c_new)) {
    for (const Report& of_5 : reports_of(5, c_new)) {
      check_release({of_4, of_5}, leader);
    }
  }
}

// The log of node 2, which joins `others`, leaves them, and joins them again.
RaftLog log_of_a_returning_server(const std::set<NodeId>& others) {
  std::set<NodeId> all = others;
  all.insert(2);
  RaftLog log;
  append_write(log);
  append_members(log, others, all);
  append_members(log, all);
  append_members(log, all, others);
  append_members(log, others);
  append_write(log);
  append_write(log);
  append_members(log, others, all);
  append_members(log, all);
  return log;
}

void check_outside(const RaftNode& node, const std::string& subject) {
  const Configuration& latest = node.log().configuration();
  const bool expected =
      !latest.contains(2) && latest.index <= node.commit_index();
  if (node.is_outside() == expected) return;
  CPPUNIT_FAIL(subject + " has the configuration {" + text_of(latest) +
               "} with index " + std::to_string(latest.index) +
               ". Its log ends at " + std::to_string(node.log().last_index()) +
               ", and its commit index is " +
               std::to_string(node.commit_index()) +
               (expected ? ". But it does not count as outside."
                         : ". But it counts as outside."));
}

// Node 2 has each prefix of a log in which it joins, leaves and joins again,
// with each commit index. It may have to start more than one election.
TEST(server_is_outside_exactly_if_its_removal_is_committed_6) {
  for (const auto& others : {std::set<NodeId>{1}, {1, 3}, {1, 3, 4, 5}}) {
    RaftLog log;
    for (const Entry& entry : entries_in(log_of_a_returning_server(others))) {
      log.append(entry);
      for (Index committed = 0; committed <= entry.index; ++committed) {
        RaftNode node = started_with(2, log, committed);
        next_output(node);
        check_outside(node, "After a restart, node 2");
        for (int i = 0; i < 2 * kLongestTimeout; ++i) node.tick();
        check_outside(node, "After two election timeouts, node 2");
      }
    }
  }
}

// A leader that removes itself is needed until it has committed C_new.
TEST(leader_is_outside_only_when_its_removal_is_committed_6) {
  for (const LeaderCase& its : leader_cases()) {
    const bool has_left = its.removes_leader() && its.phase == Phase::kDone;
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        text_of(its),
        std::string(has_left ? "outside" : "not outside"),
        std::string(leader_in(its).is_outside() ? "outside" : "not outside"));
  }
}

}  // namespace raft::membership_sweeps_test
