// All that can happen to three servers while their members change, within small
// limits. The program explorer takes larger ones:
//
//   bazel run //stage8_membership:explorer
#include "tests/sim/explore/explore_safe.h"
#include "tests/support/test.h"

namespace raft::explore_test {

TEST(two_servers_leave_while_a_message_is_lost_6) {
  assert_safe({.commands = 0, .crashes = 0, .losses = 1});
}

TEST(two_servers_join_6) {
  assert_safe({.founders = {1},
               .new_members = {1, 2, 3},
               .commands = 1,
               .crashes = 1,
               .losses = 0});
}

TEST(a_server_replaces_another_6) {
  assert_safe({.founders = {1, 2},
               .new_members = {2, 3},
               .commands = 1,
               .crashes = 1,
               .losses = 0});
}

// The planted bug: the same explorer finds what goes wrong without C_old,new.
TEST(a_direct_switch_is_found_fig_10) {
  const Exploration found = explore({.switches_directly = true});

  CPPUNIT_ASSERT_EQUAL(std::string("Leader Completeness (Fig. 3, §5.4)"),
                       found.violation);
  CPPUNIT_ASSERT(found.story.size() < 10);
}

}  // namespace raft::explore_test
