// A majority of the members, and what a majority has reached.
#include "raft/quorum.h"

#include <set>
#include <vector>

#include "tests/support/test.h"

namespace raft::quorum_test {

std::vector<NodeId> first(NodeId count) {
  std::vector<NodeId> ids;
  for (NodeId id = 1; id <= count; ++id) ids.push_back(id);
  return ids;
}

TEST(majority_is_more_than_half) {
  for (NodeId size = 1; size <= 7; ++size) {
    const std::vector<NodeId> members = first(size);
    for (NodeId count = 0; count <= size; ++count) {
      const std::vector<NodeId> some = first(count);
      const bool is_majority =
          Quorum(members).is_majority({some.begin(), some.end()});
      CPPUNIT_ASSERT_MESSAGE(std::to_string(count) + " of " +
                                 std::to_string(size) + " members count as " +
                                 (is_majority ? "a majority." : "no majority."),
                             is_majority == (count >= size / 2 + 1));
    }
  }
}

TEST(two_majorities_have_a_member_in_common_2) {
  const Quorum quorum(first(5));
  std::vector<unsigned> majorities;
  for (unsigned bits = 0; bits < 32; ++bits) {
    std::set<NodeId> nodes;
    for (unsigned i = 0; i < 5; ++i) {
      if ((bits >> i & 1) != 0) nodes.insert(i + 1);
    }
    if (quorum.is_majority(nodes)) majorities.push_back(bits);
  }
  CPPUNIT_ASSERT_EQUAL(std::size_t{16}, majorities.size());
  for (unsigned one : majorities) {
    for (unsigned other : majorities) CPPUNIT_ASSERT((one & other) != 0);
  }
}

TEST(other_nodes_do_not_count) {
  const Quorum quorum({1, 2, 3});
  CPPUNIT_ASSERT(!quorum.is_majority({1, 4, 5}));
  CPPUNIT_ASSERT_EQUAL(
      std::uint64_t{2},
      quorum.reached_by_majority({{1, 2}, {2, 2}, {3, 1}, {4, 9}, {5, 9}}));
}

TEST(majority_has_reached_the_highest_number_of_more_than_half) {
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{7},
                       Quorum({1}).reached_by_majority({{1, 7}}));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{3},
                       Quorum({1, 2}).reached_by_majority({{1, 7}, {2, 3}}));
  CPPUNIT_ASSERT_EQUAL(
      std::uint64_t{5},
      Quorum(first(3)).reached_by_majority({{1, 7}, {2, 3}, {3, 5}}));
  CPPUNIT_ASSERT_EQUAL(
      std::uint64_t{3},
      Quorum(first(4)).reached_by_majority({{1, 7}, {2, 3}, {3, 5}, {4, 2}}));
}

TEST(member_without_a_number_is_at_zero) {
  const Quorum quorum(first(3));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, quorum.reached_by_majority({{1, 7}}));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{6},
                       quorum.reached_by_majority({{1, 7}, {3, 6}}));
}

}  // namespace raft::quorum_test
