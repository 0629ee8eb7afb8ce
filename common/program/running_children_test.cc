#include "common/program/running_children.h"

#include <csignal>
#include <sys/prctl.h>
#include <vector>

#include "common/program/child_process.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::running_children_test {

using Ids = std::vector<pid_t>;

// The paths of procfs to test with: the real one, and a missing one, as in a
// chroot.
const std::vector<std::string> kProcs = {"/proc", "/nowhere"};

Ids running_children(const std::string& proc) {
  Ids children;
  visit_running_children([&](pid_t id) { children.push_back(id); }, proc);
  return children;
}

TEST(a_child_is_found_as_long_as_it_runs) {
  ChildProcess first({.command = {"/bin/sleep", "60"}});
  ChildProcess second({.command = {"/bin/sleep", "60"}});
  for (const std::string& proc : kProcs) {
    CPPUNIT_ASSERT(running_children(proc) == Ids({first.pid(), second.pid()}));
  }

  first.send_signal(SIGKILL);

  for (const std::string& proc : kProcs) {
    wait_until("one has ended",
               [&] { return running_children(proc) == Ids{second.pid()}; });
  }
}

// The orphan is like a daemon, whose parent exits at once.
TEST(an_adopted_orphan_is_found) {
  CPPUNIT_ASSERT_EQUAL(0, prctl(PR_SET_CHILD_SUBREAPER, 1));
  ChildProcess parent({.command = {"/bin/sh", "-c", "sleep 60 & echo $!"},
                       .captures_stdout = true});
  std::string line;
  while (!line.ends_with('\n')) {
    CPPUNIT_ASSERT(parent.read_output(line, patience()));
  }
  CPPUNIT_ASSERT(parent.wait(patience()) == ExitStatus{});
  const pid_t orphan = std::stoi(line);

  for (const std::string& proc : kProcs) {
    CPPUNIT_ASSERT(running_children(proc) == Ids{orphan});
  }

  CPPUNIT_ASSERT_EQUAL(0, kill(orphan, SIGKILL));
}

}  // namespace raft::running_children_test
