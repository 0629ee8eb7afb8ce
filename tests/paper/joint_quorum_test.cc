// While the members change there are two sets of them, and each decision needs
// a majority of both (§6).
#include <set>

#include "raft/quorum.h"
#include "tests/paper/bounded_while.h"
#include "tests/paper/changing_cluster.h"
#include "tests/paper/leader.h"
#include "tests/support/test.h"

namespace raft::joint_quorum_test {

const std::set<NodeId> kOld = {1, 2, 3};
const std::set<NodeId> kNew = {3, 4, 5};

std::vector<NodeId> list(const std::set<NodeId>& nodes) {
  return {nodes.begin(), nodes.end()};
}

std::string shown(const std::set<NodeId>& nodes) {
  std::string text;
  for (NodeId node : nodes) {
    text += (text.empty() ? "" : ", ") + std::to_string(node);
  }
  return "{" + text + "}";
}

bool is_most_of(const std::set<NodeId>& members, const std::set<NodeId>& some) {
  const auto count = std::ranges::count_if(
      members, [&](NodeId member) { return some.contains(member); });
  return 2 * static_cast<std::size_t>(count) > members.size();
}

bool can_decide(const std::set<NodeId>& some) {
  return is_most_of(kOld, some) && is_most_of(kNew, some);
}

// All sets of the nodes 1 to `nodes`, the empty one included.
std::vector<std::set<NodeId>> subsets(NodeId nodes) {
  std::vector<std::set<NodeId>> all = {{}};
  for (NodeId node = 1; node <= nodes; ++node) {
    const std::vector<std::set<NodeId>> without = all;
    for (std::set<NodeId> with : without) {
      with.insert(node);
      all.push_back(std::move(with));
    }
  }
  return all;
}

// Node 1, whose log ends with C_old,new.
RaftNode joint_follower() {
  const Configuration joint{
      .index = 1, .members = servers_of(kOld), .new_members = servers_of(kNew)};
  RaftLog log({}, {.members = servers_of(kOld)});
  log.append({.term = 1,
              .index = 1,
              .command = encode(joint),
              .type = EntryType::kConfiguration});
  return RaftNode(raft_options_of({}), {.hard_state = {1}, .log = log});
}

RaftNode joint_candidate() {
  RaftNode node = joint_follower();
  tick_to_candidacy(node);
  next_output(node);
  return node;
}

RaftNode joint_leader() {
  RaftNode node = joint_candidate();
  for (NodeId peer : {2, 3, 4, 5}) grant(node, peer);
  next_output(node);
  next_output(node);
  CPPUNIT_ASSERT(node.role() == Role::kLeader);
  return node;
}

void receive_from(const std::set<NodeId>& nodes,
                  RaftNode& node,
                  const Message& message) {
  for (NodeId peer : nodes) {
    if (peer == 1) continue;
    node.receive({.from = peer, .to = 1, .message = message});
  }
}

AppendEntriesResult match(const RaftNode& leader, std::uint64_t round = 0) {
  return {.term = leader.current_term(),
          .success = true,
          .match_index = leader.log().last_index(),
          .match_term = leader.log().last_term(),
          .read_round = round};
}

// It has committed an entry of its term, and C_old,new is on its way.
RaftNode changing_leader() {
  RaftNode leader = started_leader_in({});
  receive_from({2, 3}, leader, match(leader));
  next_output(leader);
  CPPUNIT_ASSERT(leader.change_members(servers_of(kNew)));
  next_output(leader);
  receive_from({4, 5}, leader, match(leader, 1));
  next_output(leader);
  CPPUNIT_ASSERT(leader.log().configuration().is_joint());
  return leader;
}

// Holds a decision of node 1 against the definition, for all sets of nodes
// that may agree with it.
template <typename Decision>
void for_each_set(const Decision& is_decided) {
  for (std::set<NodeId> some : subsets(5)) {
    some.insert(1);
    const auto told = [&](bool is_enough) {
      return "nodes " + text_of({.members = servers_of(some)}) +
             (is_enough ? " are" : " are not") + " enough for 1 2 3 -> 3 4 5";
    };
    CPPUNIT_ASSERT_EQUAL(told(can_decide(some)), told(is_decided(some)));
  }
}

// Each set needs its own majority, whatever the sizes of the sets.
TEST(M_01_majority_is_one_of_each_set_6) {
  const auto all = subsets(5);
  for (const auto& members : all) {
    for (const auto& new_members : all) {
      if (members.empty() || new_members.empty()) continue;
      const Quorum quorum(list(members), list(new_members));
      for (const auto& some : all) {
        const bool is_both =
            is_most_of(members, some) && is_most_of(new_members, some);
        const std::string change = "The members change from " + shown(members) +
                                   " to " + shown(new_members) + ". ";
        CPPUNIT_ASSERT_MESSAGE(
            change + "The nodes " + shown(some) +
                (is_both ? " are refused." : " are accepted."),
            is_both == quorum.is_majority(some));
        std::map<NodeId, std::uint64_t> numbers;
        for (NodeId node = 1; node <= 5; ++node) {
          numbers[node] = some.contains(node) ? 7 : 3;
        }
        CPPUNIT_ASSERT_EQUAL_MESSAGE(change + "The nodes " + shown(some) +
                                         " have reached 7, and all others 3.",
                                     std::uint64_t{is_both ? 7u : 3u},
                                     quorum.reached_by_majority(numbers));
      }
    }
  }
}

// Nodes 1, 2, 3 change to 3, 4, 5. One set has a majority at 8, and the other
// one at 4.
TEST(number_is_reached_when_both_majorities_have_it_6) {
  const Quorum joint(list(kOld), list(kNew));

  CPPUNIT_ASSERT_EQUAL(
      std::uint64_t{4},
      joint.reached_by_majority({{1, 9}, {2, 8}, {3, 6}, {4, 4}, {5, 2}}));
  CPPUNIT_ASSERT_EQUAL(
      std::uint64_t{4},
      joint.reached_by_majority({{1, 2}, {2, 4}, {3, 6}, {4, 8}, {5, 9}}));
  // No majority of the new members has stored anything.
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0},
                       joint.reached_by_majority({{1, 9}, {2, 8}, {3, 6}}));
}

// A server may still use the old set, and another one the new set already.
TEST(neither_set_can_decide_without_the_other_6) {
  const Quorum joint(list(kOld), list(kNew));
  for (const auto& one : subsets(5)) {
    if (!joint.is_majority(one)) continue;
    for (const auto& other : subsets(5)) {
      if (!is_most_of(kOld, other) && !is_most_of(kNew, other)) continue;
      const bool is_met = std::ranges::any_of(
          one, [&](NodeId node) { return other.contains(node); });
      CPPUNIT_ASSERT(is_met);
    }
  }
}

TEST(M_01_candidacy_needs_pre_votes_of_both_majorities) {
  for_each_set([](const std::set<NodeId>& some) {
    RaftNode node = joint_follower();
    BOUNDED_WHILE (node.role() == Role::kFollower) node.tick();
    receive_from(
        some, node, RequestVoteResult{.term = 1, .vote_granted = true});
    return node.role() == Role::kCandidate;
  });
}

TEST(M_01_leader_needs_votes_of_both_majorities_6) {
  for_each_set([](const std::set<NodeId>& some) {
    RaftNode node = joint_candidate();
    next_output(node);
    receive_from(
        some, node, RequestVoteResult{.term = 2, .vote_granted = true});
    return node.role() == Role::kLeader;
  });
}

TEST(M_01_entry_is_committed_by_both_majorities_6) {
  for_each_set([](const std::set<NodeId>& some) {
    RaftNode leader = joint_leader();
    receive_from(some, leader, match(leader));
    next_output(leader);
    return leader.commit_index() > 0;
  });
}

TEST(M_01_read_is_confirmed_by_both_majorities) {
  for_each_set([](const std::set<NodeId>& some) {
    RaftNode leader = changing_leader();
    leader.read(7);
    tick_to_heartbeat(leader);
    const std::uint64_t round = only(next_output(leader), 5).read_round;
    AppendEntriesResult result = match(leader, round);
    result.match_index = 0;  // or C_old,new would be committed
    receive_from(some, leader, result);
    return !next_output(leader).reads.empty();
  });
}

TEST(M_01_leader_steps_down_without_both_majorities) {
  for_each_set([](const std::set<NodeId>& some) {
    RaftNode leader = joint_leader();
    for (int i = 0; i < 2 * kElectionTicksMax; ++i) {
      leader.tick();
      receive_from(some, leader, match(leader));
    }
    return leader.role() == Role::kLeader;
  });
}

}  // namespace raft::joint_quorum_test
