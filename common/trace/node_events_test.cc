// The events that a trace gets when a node changes.
#include "common/trace/node_events.h"

#include <optional>
#include <string>
#include <vector>

#include "tests/support/test.h"

namespace raft::node_events_test {

using namespace std::string_literals;

enum class Role { kFollower, kLeader };

struct Member {
  NodeId id = kNoNode;
};

std::vector<NodeId> ids_of(const std::vector<Member>& members) {
  std::vector<NodeId> ids;
  for (const Member& member : members) ids.push_back(member.id);
  return ids;
}

struct Configuration {
  std::uint64_t index = 0;
  std::vector<Member> members = {};
  std::vector<Member> new_members = {};
};

// A fake follower in term 2. It also serves as its own log().
struct Node {
  NodeId vote = kNoNode;
  Configuration latest = {.index = 1, .members = {{1}, {2}}};

  std::uint64_t current_term() const { return 2; }
  NodeId voted_for() const { return vote; }
  Role role() const { return Role::kFollower; }
  std::uint64_t commit_index() const { return 0; }
  std::uint64_t last_applied() const { return 0; }
  const Node& log() const { return *this; }
  std::uint64_t first_index() const { return 1; }
  const Configuration& configuration() const { return latest; }
};

struct Write {
  std::vector<Configuration> entries = {};
};

struct Fixture : Test {
  void setUp() override { events_.begin(node_, *this); }

  // Stands in for Trace::write().
  void write(const std::string& event, const JsonWriter& fields) {
    lines_ += event + " " + fields.text();
  }

  // The events since the last call.
  std::string changes() {
    lines_.clear();
    events_.trace_changes(node_, std::optional<Write>(), *this);
    return lines_;
  }

  Node node_;
  NodeEvents events_;
  std::string lines_;
};

// The node has learned the term from a candidate that it has rejected.
TEST(a_vote_in_a_known_term_is_traced_once) {
  node_.vote = 3;

  CPPUNIT_ASSERT_EQUAL(R"(vote {"term":2,"for":3})"s, changes());
  CPPUNIT_ASSERT_EQUAL(""s, changes());
}

TEST(a_new_configuration_is_traced_once) {
  node_.latest = {.index = 5, .members = {{1}, {2}}, .new_members = {{2}, {3}}};

  CPPUNIT_ASSERT_EQUAL(
      R"(configuration {"index":5,"members":[1,2],"new_members":[2,3]})"s,
      changes());
  CPPUNIT_ASSERT_EQUAL(""s, changes());
}

}  // namespace raft::node_events_test
