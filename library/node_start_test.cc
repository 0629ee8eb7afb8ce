// Tests node_start.h through RaftNode's constructor. library_test.py builds it
// with the four files, and released_test.py with the Bazel target's sources.
#include <csignal>
#include <cstdint>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>
#include <variant>

#include "expect.h"

#ifdef WITH_FOUR_FILES
#include "raft.h"
#else
#include "stage8_membership/guard/guarded_node.h"
#include "stage8_membership/raft/raft_node.h"
#endif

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

#ifndef WITH_FOUR_FILES  // They have no guard.
// Returns the first vote request of a node with the default options.
template <typename Node>
auto first_request() {
  const RaftLog log({}, {.members = {{.id = 1}, {.id = 2}}});
  Node node(RaftOptions{.id = 1}, {.log = log});
  while (true) {
    node.tick();
    const auto messages = node.take_output().messages;
    if (!messages.empty()) return messages.front();
  }
}

// Returns the origin of a new cluster of one node with the default options.
template <typename Node>
Origin first_origin() {
  Node node(RaftOptions{.id = 1},
            {.log = RaftLog({}, {.members = {{.id = 1}}})});
  for (int ticks = 0; ticks < 100; ++ticks) {
    node.tick();
    if (node.take_output().write) node.written();
  }
  return node.origin();
}

template <typename Node>
void test_the_guard_tells_clusters_and_processes_apart_by_default() {
  EXPECT(first_origin<Node>() != first_origin<Node>());
  EXPECT(first_request<Node>().guard.process !=
         first_request<Node>().guard.process);
}
#endif

}  // namespace

int main() {
  test_the_same_options_give_each_start_other_request_ids();
  test_a_chosen_seed_makes_a_node_deterministic();
  test_no_node_starts_with_invalid_members();
#ifndef WITH_FOUR_FILES
  test_the_guard_tells_clusters_and_processes_apart_by_default<RaftNode>();
  test_the_guard_tells_clusters_and_processes_apart_by_default<GuardedNode>();
#endif
}
