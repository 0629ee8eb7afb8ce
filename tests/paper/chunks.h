// A node on its own, and what one chunk of its leader's snapshot does to it.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "tests/paper/bounded_while.h"
#include "tests/paper/follower.h"

namespace raft {

// The last entry of the leader's snapshot, where a test needs no other.
inline constexpr EntryId kSnapshotLast{.index = 3, .term = 2};

// The response to a chunk, and what the node has handed to its disk.
struct ChunkStep {
  InstallSnapshotResult result = {};
  std::optional<SnapshotChunk> stored = {};
};

// InstallSnapshot of the leader, with `data` at `offset` of its file.
inline InstallSnapshot chunk(std::uint64_t offset,
                             std::string data,
                             bool done = false,
                             EntryId last = kSnapshotLast) {
  return {.term = kTerm,
          .leader_id = kLeader,
          .last_included_index = last.index,
          .last_included_term = last.term,
          .offset = offset,
          .data = std::move(data),
          .done = done};
}

// Delivers the chunk, and leaves its write open. `where` describes the case, if
// the test has several.
inline ChunkStep step(RaftNode& node,
                      const InstallSnapshot& args,
                      const std::string& where = "") {
  node.receive({.from = args.leader_id, .to = kSelf, .message = args});
  const Output output = next_output(node);
  const std::vector<Envelope> responses = messages_of(output);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "The number of responses to the chunk:",
                               std::size_t{1},
                               responses.size());
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "The node that gets the response:",
                               args.leader_id,
                               responses.front().to);
  return {.result = std::get<InstallSnapshotResult>(responses.front().message),
          .stored = output.write ? output.write->chunk : std::nullopt};
}

// Takes the node's outputs until all is written and applied. Only then does its
// election timer run.
inline void finish_work(RaftNode& node) {
  bool is_idle = false;
  BOUNDED_WHILE (!is_idle) is_idle = next_output(node).empty();
}

// Lets time pass until one more tick would end the node's timeout.
inline void run_down_timer(RaftNode& node) {
  finish_work(node);
  for (int ticks = node.idle_ticks(); ticks > 0; --ticks) node.tick();
}

// True if the node follows `leader`, and has a whole election timeout left.
// REQUIRES: the node is not writing.
inline bool has_just_followed(const RaftNode& node, NodeId leader) {
  return node.role() == Role::kFollower && node.leader() == leader &&
         node.idle_ticks() + 1 >= kElectionTicksMin;
}

}  // namespace raft
