// Tests RaftNode's constructor, with the defaults that a program may leave.
// library_test.py builds it with the four files.
#include <csignal>
#include <cstdint>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>
#include <variant>

#include "expect.h"
#include "raft.h"

namespace {

using namespace raft;

// Starts a follower of node 1, and returns the id of its first read request.
std::uint64_t first_request_id(const RaftOptions& options) {
  const RaftLog log({}, {.members = {{.id = 1}, {.id = 2}, {.id = 3}}});
  RaftNode node(options, {.hard_state = {.current_term = 1}, .log = log});
  node.receive({1, 2, AppendEntries{.term = 1, .leader_id = 1}});
  node.read(1);
  for (const Envelope& sent : node.take_output().messages) {
    const auto* request = std::get_if<ReadIndex>(&sent.message);
    if (request != nullptr) return request->request_id;
  }
  return 0;
}

// Otherwise a delayed response from before a restart would allow a stale read.
void test_the_same_options_give_each_start_other_request_ids() {
  const RaftOptions options{.id = 2};

  EXPECT(first_request_id(options) != first_request_id(options));
}

void test_a_chosen_seed_makes_a_node_deterministic() {
  const RaftOptions options{.id = 2, .seed = 7};

  EXPECT(first_request_id(options) == first_request_id(options));
}

bool start_aborts(const Configuration& founding) {
  const pid_t child = fork();
  if (child == 0) {
    const rlimit no_core = {};
    setrlimit(RLIMIT_CORE, &no_core);
    close(STDERR_FILENO);
    const RaftNode node({.id = 2}, {.log = RaftLog({}, founding)});
    _exit(0);
  }
  int status = 0;
  EXPECT(waitpid(child, &status, 0) == child);
  return WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT;
}

void test_no_node_starts_with_invalid_members() {
  const NodeAddress one{.id = 1};
  const NodeAddress two{.id = 2};

  EXPECT(start_aborts({.members = {one, two, two}}));
  EXPECT(start_aborts({.members = {{.id = 0}, two}}));
  EXPECT(start_aborts({.members = {one}, .new_members = {two, two}}));
  EXPECT(start_aborts({.new_members = {two}}));
  EXPECT(start_aborts({.index = 1, .members = {one, two}}));
  EXPECT(!start_aborts({.members = {two, one}}));
  EXPECT(!start_aborts({}));
}

}  // namespace

int main() {
  test_the_same_options_give_each_start_other_request_ids();
  test_a_chosen_seed_makes_a_node_deterministic();
  test_no_node_starts_with_invalid_members();
}
