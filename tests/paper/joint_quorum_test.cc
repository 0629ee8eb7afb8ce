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

// A configuration's quorum, which can be compared with the definition of §6.
class CheckedQuorum {
 public:
  // `new_members` is empty if no change is under way.
  CheckedQuorum(const std::set<NodeId>& members,
                const std::set<NodeId>& new_members)
      : members_(members),
        new_members_(new_members),
        quorum_(Configuration{.members = servers_of(members),
                              .new_members = servers_of(new_members)}
                    .quorum()) {}

  void check_majority(const std::set<NodeId>& some) const {
    if (quorum_.is_majority(some) == is_enough(some)) return;
    CPPUNIT_FAIL(text() + "The nodes " + shown(some) +
                 (is_enough(some) ? " are refused." : " are accepted."));
  }

  // The result must be the highest number that enough nodes have reached.
  void check_reached(const std::map<NodeId, std::uint64_t>& numbers) const {
    std::uint64_t expected = 0;
    for (const auto& [id, candidate] : numbers) {
      if (candidate <= expected) continue;
      std::set<NodeId> as_far;
      for (const auto& [node, number] : numbers) {
        if (number >= candidate) as_far.insert(node);
      }
      if (is_enough(as_far)) expected = candidate;
    }
    const std::uint64_t reached = quorum_.reached_by_majority(numbers);
    if (reached == expected) return;
    std::string told;
    for (const auto& [node, number] : numbers) {
      told += (told.empty() ? "" : ", ") + std::to_string(node) + ": " +
              std::to_string(number);
    }
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        text() + "The numbers are {" + told + "}.", expected, reached);
  }

 private:
  bool is_enough(const std::set<NodeId>& some) const {
    return is_most_of(members_, some) &&
           (new_members_.empty() || is_most_of(new_members_, some));
  }
  std::string text() const {
    if (new_members_.empty())
      return "The members are " + shown(members_) + ". ";
    return "The members change from " + shown(members_) + " to " +
           shown(new_members_) + ". ";
  }

  std::set<NodeId> members_;
  std::set<NodeId> new_members_;
  Quorum quorum_;
};

// Each set needs its own majority, whatever the sizes of the sets.
TEST(M_01_majority_is_one_of_each_set_6) {
  const auto all = subsets(5);
  for (const auto& members : all) {
    if (members.empty()) continue;
    for (const auto& new_members : all) {
      const CheckedQuorum quorum(members, new_members);
      for (const auto& some : all) quorum.check_majority(some);
    }
  }
}

// Tries each change among five nodes, with numbers that have ties and gaps. A
// node without a number is at 0.
TEST(reached_number_is_the_highest_that_both_majorities_have_6) {
  const auto all = subsets(5);
  for (const auto& members : all) {
    if (members.empty()) continue;
    for (const auto& new_members : all) {
      const CheckedQuorum quorum(members, new_members);
      quorum.check_reached({{1, 1}, {2, 2}, {3, 3}, {4, 4}, {5, 5}});
      quorum.check_reached({{1, 9}, {2, 2}, {3, 7}, {4, 0}, {5, 4}});
      quorum.check_reached({{1, 7}, {2, 7}, {3, 3}, {4, 7}, {5, 3}});
      quorum.check_reached({{2, 6}, {3, 4}, {5, 6}});
      quorum.check_reached({});
    }
  }
}

// Each set has up to nine members, of which more and more agree.
TEST(majorities_are_the_same_in_large_clusters_with_large_ids_6) {
  const auto ids = [](NodeId first, NodeId count) {
    std::set<NodeId> nodes;
    for (NodeId i = 0; i < count; ++i) nodes.insert(64 * (first + i));
    return nodes;
  };
  for (NodeId old_size = 1; old_size <= 9; ++old_size) {
    for (NodeId new_size = 0; new_size <= 9; ++new_size) {
      const CheckedQuorum quorum(ids(1, old_size), ids(2, new_size));
      std::map<NodeId, std::uint64_t> numbers;
      for (NodeId count = 1; count <= 10; ++count) {
        quorum.check_majority(ids(1, count));
        numbers[64 * count] = 20 - count;
      }
      quorum.check_reached(numbers);
    }
  }
}

// A busy cluster's indexes outgrow 32 bits within days.
TEST(ids_and_indexes_have_64_bits) {
  constexpr std::uint64_t kLarge = std::uint64_t{1} << 32;
  for (const std::set<NodeId>& new_members :
       {std::set<NodeId>{}, {1, 2, kLarge + 1}}) {
    const CheckedQuorum quorum({1, 3, kLarge + 1}, new_members);
    quorum.check_majority({1});
    quorum.check_majority({1, kLarge + 1});
    quorum.check_reached({{1, kLarge - 1},
                          {2, kLarge + 1},
                          {3, kLarge + 2},
                          {kLarge + 1, kLarge + 3}});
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
  CPPUNIT_ASSERT_EQUAL(
      std::uint64_t{0},
      joint.reached_by_majority({{1, 9}, {2, 8}, {3, 6}, {4, 0}, {5, 0}}));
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
