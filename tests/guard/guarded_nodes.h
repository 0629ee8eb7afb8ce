// How the suites of the guard start a GuardedNode, and take its output. They
// share the constants and the messages of the core's suites, in tests/paper.
// But a helper there that drives a RaftNode would bypass the guard.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "guard/guarded_node.h"
#include "tests/paper/follower.h"

namespace raft {

// The persistent state of a node and its guard.
struct GuardedDisk {
  HardState hard_state = {};
  EntryId base = {};  // the last entry in `snapshot`
  std::string snapshot = {};  // its commands: "a b"
  std::vector<Entry> entries = {};  // those after `base`
  GuardMemory memory = {};
};

// Returns options without random numbers, so that a test is repeatable. That
// turns off the checks that need `cluster_number` or `process`, until the test
// sets them.
inline GuardedOptions guarded_options_of(const NodeSpec& spec) {
  GuardedOptions options = raft_options_of(spec);
  options.cluster_number = 0;
  options.process = 0;
  return options;
}

// Starts a node on `disk`, in a cluster that nodes 1 to `founders` founded.
inline GuardedNode guarded_node_on(
    const GuardedDisk& disk,
    GuardedOptions options = guarded_options_of({.id = kSelf}),
    NodeId founders = 3) {
  options.memory = disk.memory;
  RaftLog log(disk.base, founded_by(founders));
  for (const Entry& entry : disk.entries) log.append(entry);
  return GuardedNode(options,
                     {.hard_state = disk.hard_state, .log = std::move(log)});
}

// Ends the node's write, if one is under way, and takes its output.
inline GuardedOutput next_output(GuardedNode& node) {
  if (node.is_writing()) node.written();
  return node.take_output();
}

// Returns the messages that leave at once, and then those that wait for the
// output's write.
inline std::vector<Letter> messages_of(const GuardedOutput& output) {
  std::vector<Letter> all = output.messages;
  if (!output.write) return all;
  const std::vector<Letter>& waiting = output.write->messages;
  all.insert(all.end(), waiting.begin(), waiting.end());
  return all;
}

}  // namespace raft
