// Each decision that keeps or replaces a leader, compared with its definition
// in many small cases: when a leader works, when a node ignores a candidate,
// and how a pre-vote and a handover begin (§6, diss. §3.10, 6.2 and 9.6).
#include <algorithm>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "tests/paper/bounded_while.h"
#include "tests/paper/membership_cases.h"
#include "tests/support/test.h"

namespace raft::leadership_sweeps_test {

using namespace membership_cases;

// The messages of one type that go to one node.
template <typename Type>
std::vector<Type> sent_to(NodeId to, const std::vector<Envelope>& messages) {
  std::vector<Type> found;
  for (const Envelope& envelope : messages) {
    const auto* message = std::get_if<Type>(&envelope.message);
    if (message != nullptr && envelope.to == to) found.push_back(*message);
  }
  return found;
}

// Node 2, which does not lead, and its description for a failure.
struct NodeCase {
  std::string text = {};
  RaftNode node;
  bool hears_leader = false;  // within the shortest election timeout
};

// Node 2 after a restart, in each relation to the cluster.
std::vector<NodeCase> restarted_nodes() {
  std::vector<NodeCase> cases;
  RaftLog log;
  const auto add = [&](const std::string& relation, Index commit_index) {
    RaftNode node = started_with(2, log, commit_index);
    next_output(node);
    cases.push_back({.text = "Node 2 " + relation, .node = node});
  };
  append_write(log);
  add("has entries, but no configuration yet", 1);
  append_members(log, {1, 3, 4, 5}, {1, 2, 3, 4, 5});
  add("is joining {1 3 4 5}", 1);
  append_members(log, {1, 2, 3, 4, 5});
  add("is one of five members", 3);
  append_members(log, {1, 2, 3, 4, 5}, {1});
  add("has C_old,new from {1 2 3 4 5} to {1}", 3);
  append_members(log, {1});
  add("has the uncommitted C_new {1}", 4);
  add("knows of its removal", 5);
  return cases;
}

// Returns the node `ticks` ticks after a heartbeat of leader 1.
NodeCase following(NodeCase its, int ticks) {
  RaftNode& node = its.node;
  // Repeat the heartbeat until the node draws a timeout that outlasts `ticks`.
  BOUNDED_WHILE (node.leader() != kLeader || node.idle_ticks() < ticks) {
    node.receive(
        {kLeader,
         2,
         AppendEntries{.term = node.current_term(), .leader_id = kLeader}});
    next_output(node);
  }
  for (int i = 0; i < ticks; ++i) node.tick();
  its.text += ", and heard leader 1 " + std::to_string(ticks) + " ticks ago. ";
  its.hears_leader = ticks < kShortestTimeout;
  return its;
}

void grant_to(RaftNode& node, NodeId voter) {
  node.receive(
      {voter,
       2,
       RequestVoteResult{.term = node.current_term(), .vote_granted = true}});
}

// Node 2 in each relation to the cluster, and in each role but the leader's.
std::vector<NodeCase> node_cases() {
  std::vector<NodeCase> cases;
  for (NodeCase& its : restarted_nodes()) {
    for (const int ticks :
         {0, kShortestTimeout - 1, kShortestTimeout, kShortestTimeout + 1}) {
      cases.push_back(following(its, ticks));
    }
    RaftNode& node = its.node;
    cases.push_back({its.text + ", and has just restarted. ", node});
    if (node.is_outside()) continue;

    for (int i = 0; i < kLongestTimeout; ++i) node.tick();
    next_output(node);
    grant_to(node, 3);
    cases.push_back({its.text + ", and has node 3's pre-vote. ", node});

    for (const NodeId voter : {1u, 4u, 5u}) {
      if (node.role() == Role::kPreCandidate) grant_to(node, voter);
    }
    next_output(node);
    next_output(node);
    grant_to(node, 3);
    cases.push_back({its.text + ", and has node 3's vote. ", node});
  }
  return cases;
}

struct VoteCase {
  std::string text = {};
  RequestVote request = {};
};

// Requests of node 3 and of a stranger, for a node in `term`.
std::vector<VoteCase> vote_cases(Term term) {
  std::vector<VoteCase> cases;
  for (const NodeId candidate : {3u, 9u}) {
    const std::string asks = "Node " + std::to_string(candidate) + " asks for ";
    const RequestVote plain{.term = term + 1,
                            .candidate_id = candidate,
                            .last_log_index = 99,
                            .last_log_term = term};
    cases.push_back({asks + "a vote.", plain});
    cases.push_back({asks + "a vote, 100 terms ahead.", plain});
    cases.back().request.term = term + 100;
    cases.push_back({asks + "a vote, with leadership_transfer.", plain});
    cases.back().request.leadership_transfer = true;
    cases.push_back({asks + "a pre-vote.", plain});
    cases.back().request.term = term;
    cases.back().request.pre_vote = true;
    cases.push_back({asks + "a vote, with an empty log.",
                     {.term = term + 1, .candidate_id = candidate}});
  }
  return cases;
}

// A copy of node `id` gets the request. It heeds the request if it adopts its
// term, or grants the pre-vote.
std::string reaction_to(const RequestVote& request, NodeId id, RaftNode node) {
  node.receive({request.candidate_id, id, request});
  bool heeds = node.current_term() == request.term;
  if (request.pre_vote) {
    const auto results = sent_to<RequestVoteResult>(
        request.candidate_id, messages_of(next_output(node)));
    heeds = !results.empty() && results.front().vote_granted;
  }
  return heeds ? "heeds it" : "rejects it";
}

std::string due_reaction_to(const RequestVote& request, bool does_leader_work) {
  return does_leader_work && !request.leadership_transfer ? "rejects it"
                                                          : "heeds it";
}

// A node that is no member by its own log votes like any other, because the
// candidate's log may have a later configuration, which needs that vote.
TEST(node_rejects_candidates_exactly_while_it_hears_its_leader_6) {
  for (const NodeCase& its : node_cases()) {
    for (const VoteCase& vote : vote_cases(its.node.current_term())) {
      CPPUNIT_ASSERT_EQUAL_MESSAGE(
          its.text + vote.text,
          due_reaction_to(vote.request, its.hears_leader),
          reaction_to(vote.request, 2, its.node));
    }
  }
}

// Lets time pass, so that the peers in `active` have responded exactly the
// longest election timeout ago, and the others one tick before. Returns whether
// those peers and the leader could commit an entry.
bool hear_only(const std::set<NodeId>& active,
               RaftNode& leader,
               const LeaderCase& its) {
  leader.tick();
  for (const NodeId peer : active) respond(leader, peer, stored_up_to(0, its));
  for (int i = 0; i < kLongestTimeout; ++i) leader.tick();
  std::set<NodeId> nodes = active;
  nodes.insert(kLeader);
  return leader.log().configuration().quorum().is_majority(nodes);
}

// The latest configuration decides, committed or not. So servers that catch up
// or leave don't count, and neither does a leader that C_new lacks.
TEST(leader_works_exactly_if_the_active_nodes_could_commit) {
  const std::vector<std::set<NodeId>> groups = {
      {}, {2}, {3}, {4}, {2, 3}, {2, 4}, {3, 4}, {4, 5}, {2, 4, 5}};
  for (const LeaderCase& its : leader_cases()) {
    const RaftNode original = leader_in(its);
    if (original.is_transferring()) continue;  // It steps down in any case.
    for (const std::set<NodeId>& active : groups) {
      RaftNode leader = original;

      const bool can_commit = hear_only(active, leader, its);

      if (leader.role() != Role::kLeader) {
        CPPUNIT_FAIL(text_of(its) +
                     "It steps down while all peers are active.");
      }
      CPPUNIT_ASSERT_EQUAL_MESSAGE(
          text_of(its) + "The active peers are " + text_of(active) + ".",
          std::string(can_commit ? "enough" : "too few"),
          std::string(leader.has_active_quorum() ? "enough" : "too few"));
    }
  }
}

// A leader protects its term in each phase of a change, but only as long as the
// nodes that respond to it could commit an entry.
TEST(leader_rejects_candidates_exactly_while_it_works_6) {
  for (const LeaderCase& its :
       leader_cases({Phase::kAsked, Phase::kJoint, Phase::kNew})) {
    for (const auto& active : {std::set<NodeId>{2}, {2, 3, 4}}) {
      RaftNode leader = leader_in(its);

      const bool can_commit = hear_only(active, leader, its);

      for (const VoteCase& vote : vote_cases(leader.current_term())) {
        CPPUNIT_ASSERT_EQUAL_MESSAGE(
            text_of(its) + "The active peers are " + text_of(active) + ". " +
                vote.text,
            due_reaction_to(vote.request, can_commit),
            reaction_to(vote.request, kLeader, leader));
      }
    }
  }
}

// Lets the node's election timer expire while a read waits. Checks that the
// node forgets its leader, and asks all other members unless it is outside.
void check_timeout(NodeCase& its) {
  RaftNode& node = its.node;
  const HardState before{node.current_term(), node.voted_for()};
  const int ticks = node.idle_ticks() + 1 + kHeartbeatTicks;
  node.read(7);
  next_output(node);

  for (int i = 0; i < ticks; ++i) node.tick();

  const std::string text = its.text + "After its timeout, ";
  const std::vector<Envelope> messages = messages_of(next_output(node));
  const HardState after{node.current_term(), node.voted_for()};
  CPPUNIT_ASSERT_MESSAGE(text + "it has another term or vote.",
                         before == after);
  CPPUNIT_ASSERT_MESSAGE(text + "it still names a leader.",
                         node.leader() == kNoNode);
  CPPUNIT_ASSERT_MESSAGE(text + "it asks kNoNode for a read index.",
                         sent_to<ReadIndex>(kNoNode, messages).empty());
  std::set<NodeId> voters;
  std::set<NodeId> asked;
  for (const NodeId peer : {1u, 3u, 4u, 5u}) {
    const bool is_member = node.log().configuration().contains(peer);
    if (is_member && !node.is_outside()) voters.insert(peer);
    if (!sent_to<RequestVote>(peer, messages).empty()) asked.insert(peer);
  }
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      text + "whom does it ask?", text_of(voters), text_of(asked));
}

// Whatever a node was before its timeout, it starts an election exactly when
// the pre-votes of this attempt are a majority.
TEST(each_timeout_begins_a_pre_vote_from_scratch_9_6) {
  for (NodeCase& its : node_cases()) {
    check_timeout(its);
    RaftNode& node = its.node;
    std::set<NodeId> granted = {2};
    for (const NodeId voter : {1u, 5u, 4u}) {
      grant_to(node, voter);
      granted.insert(voter);
      const bool is_enough =
          !node.is_outside() &&
          node.log().configuration().quorum().is_majority(granted);
      const bool has_started = node.role() == Role::kCandidate;
      CPPUNIT_ASSERT_EQUAL_MESSAGE(
          its.text + "After its timeout, it has the pre-votes of " +
              text_of(granted) + ".",
          std::string(is_enough ? "an election" : "no election"),
          std::string(has_started ? "an election" : "no election"));
      if (has_started) break;
    }
  }
}

// Checks that the leader's next output has TimeoutNow exactly if that is due.
void check_timeout_now(RaftNode& leader,
                       NodeId successor,
                       bool is_due,
                       const std::string& text) {
  leader.send_heartbeats();  // A request in flight is no reason to wait.
  const Output output = leader.take_output();
  const bool informs_others = !leader.log().configuration().contains(kLeader) &&
                              !leader.non_voting().empty();
  const bool is_sent = !sent_to<TimeoutNow>(successor, output.messages).empty();
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      text + (informs_others ? " A leaving server is not informed yet." : ""),
      std::string(is_due && !informs_others ? "TimeoutNow" : "no TimeoutNow"),
      std::string(is_sent ? "TimeoutNow" : "no TimeoutNow"));
}

// The leader's last entry is a no-op, a configuration or a write. Only the
// successor, node 3, confirms it, so that it is never committed.
TEST(timeout_now_is_sent_exactly_when_the_successor_has_the_log_3_10) {
  for (const LeaderCase& its : leader_cases(
           {Phase::kAsked, Phase::kJoint, Phase::kNew, Phase::kInheritedNew})) {
    for (const bool is_busy : {false, true}) {
      RaftNode leader = leader_in(its);
      if (is_busy) keep_busy(leader);
      if (!leader.transfer_leadership(3)) continue;  // Node 3 is no member.
      const Index last = leader.log().last_index();
      const std::string text = text_of(its) +
                               (is_busy ? "A write and a read follow. " : "") +
                               "Its successor ";

      check_timeout_now(leader, 3, false, text + "has not responded since.");
      respond(leader, 3, stored_up_to(last - 1, its));
      check_timeout_now(leader, 3, false, text + "lacks the last entry.");
      respond(leader, 3, stored_up_to(last, its));
      check_timeout_now(leader, 3, true, text + "has the last entry.");
      check_timeout_now(leader, 3, false, text + "was just sent TimeoutNow.");
    }
  }
}

// A copy of the node gets a TimeoutNow of `term` from `sender`.
void check_obedience(NodeCase its, NodeId sender, Term term) {
  RaftNode& node = its.node;
  const Term own_term = node.current_term();
  const std::string text = its.text + "In term " + std::to_string(own_term) +
                           ", it gets node " + std::to_string(sender) +
                           "'s TimeoutNow of term " + std::to_string(term) +
                           ". ";
  const NodeId leader = term > own_term ? kNoNode : node.leader();
  const bool must_refuse = term < own_term || node.is_outside() ||
                           (leader != kNoNode && sender != leader);
  const bool must_obey = !must_refuse && sender == leader &&
                         node.log().configuration().contains(2);

  node.receive({sender, 2, TimeoutNow{.term = term}});

  const std::vector<Envelope> messages = messages_of(next_output(node));
  const auto requests = sent_to<RequestVote>(kLeader, messages);
  if (must_refuse) {
    CPPUNIT_ASSERT_MESSAGE(text + "It asks for votes.", requests.empty());
    CPPUNIT_ASSERT_MESSAGE(text + "It begins a term.",
                           node.current_term() == std::max(term, own_term));
  }
  if (must_obey) {
    CPPUNIT_ASSERT_MESSAGE(
        text + "It starts no election with leadership_transfer.",
        !requests.empty() && requests.front().leadership_transfer);
  }
  const auto results = sent_to<TimeoutNowResult>(sender, messages);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      text + "How often does it respond?", std::size_t{1}, results.size());
  CPPUNIT_ASSERT_EQUAL_MESSAGE(text + "Which term has its response?",
                               node.current_term(),
                               results.front().term);
}

// A node obeys its leader's TimeoutNow of the current term, and refuses an
// older one or another node's. It responds to each, because the sender waits
// for that.
TEST(node_obeys_only_a_valid_timeout_now_and_responds_to_each_3_10) {
  for (const NodeCase& its : node_cases()) {
    const Term term = its.node.current_term();
    for (const NodeId sender : {1u, 3u}) {
      for (const Term sent_in : {term, term - 1, term + 1}) {
        check_obedience(its, sender, sent_in);
      }
    }
  }
}

}  // namespace raft::leadership_sweeps_test
