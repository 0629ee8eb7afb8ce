// The largest explorations: the invariants hold while two of three servers
// leave.
#include "tests/sim/explore/explore_safe.h"
#include "tests/support/test.h"

namespace raft::explore_leavers_test {

TEST(two_servers_leave_in_two_terms_with_two_commands_6) {
  assert_safe({.commands = 2, .crashes = 0, .losses = 0});
}

TEST(two_servers_leave_while_one_crashes_6) {
  assert_safe({.commands = 1, .crashes = 1, .losses = 0});
}

}  // namespace raft::explore_leavers_test
