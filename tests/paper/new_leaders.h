// Leaders that have just won term 4, with each kind of inherited log, for tests
// that try a rule on all of them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tests/paper/voter.h"

namespace raft {

// What a node has before it wins its election.
struct Inheritance {
  std::vector<Term> terms = {};  // of its entries; each term opens with a no-op
  Index commit_index = 0;

  // "the log [1 3] and commit index 1"
  std::string text() const {
    return "the log [" + terms_in(log_of(terms)) + "] and commit index " +
           std::to_string(commit_index);
  }
};

// Some short logs, each with every possible commit index.
inline std::vector<Inheritance> inheritances() {
  const std::vector<std::vector<Term>> logs = {
      {}, {1}, {3}, {1, 3}, {2, 2}, {3, 3, 3}};
  std::vector<Inheritance> all;
  for (const std::vector<Term>& terms : logs) {
    for (Index commit = 0; commit <= terms.size(); ++commit) {
      all.push_back({terms, commit});
    }
  }
  return all;
}

// Node 1 in term 3. It has learned its commit index, if any, from node 2.
inline RaftNode follower_with(const Inheritance& inheritance, NodeId nodes) {
  const NodeSpec spec{.nodes = nodes, .term = kTerm};
  RaftNode node = node_on(disk_of(spec, inheritance.terms), spec);
  if (inheritance.commit_index == 0) return node;
  receive(node,
          2,
          AppendEntries{.term = kTerm - 1,
                        .leader_id = 2,
                        .prev_log_index = node.log().last_index(),
                        .prev_log_term = node.log().last_term(),
                        .leader_commit = inheritance.commit_index});
  next_output(node);
  return node;
}

// Node 1 after it has won term 4. Its disk is writing the no-op, and no
// follower has responded.
inline RaftNode new_leader_with(const Inheritance& inheritance, NodeId nodes) {
  RaftNode node = follower_with(inheritance, nodes);
  make_leader(node, nodes, [&] { next_output(node); });
  return node;
}

// One number for each of the nodes 2, 3 and so on, such as its match_index.
using FollowerNumbers = std::vector<std::uint64_t>;

// All ways to give each follower in a cluster of `nodes` a number in [0, max].
inline std::vector<FollowerNumbers> all_follower_numbers(NodeId nodes,
                                                         std::uint64_t max) {
  if (nodes == 1) return {FollowerNumbers()};
  std::vector<FollowerNumbers> all;
  for (const FollowerNumbers& others : all_follower_numbers(nodes - 1, max)) {
    for (std::uint64_t number = 0; number <= max; ++number) {
      all.push_back(others);
      all.back().push_back(number);
    }
  }
  return all;
}

// True if more than half of all nodes have at least the number `wanted`.
inline bool has_majority_reached(std::uint64_t wanted,
                                 const FollowerNumbers& followers,
                                 std::uint64_t leaders_own) {
  std::size_t count = leaders_own >= wanted ? 1 : 0;
  for (const std::uint64_t number : followers) {
    if (number >= wanted) ++count;
  }
  return 2 * count > followers.size() + 1;
}

// "[2 0 1]"
inline std::string in_brackets(const std::vector<std::uint64_t>& numbers) {
  std::string text;
  for (const std::uint64_t number : numbers) {
    text += (text.empty() ? "" : " ") + std::to_string(number);
  }
  return "[" + text + "]";
}

}  // namespace raft
