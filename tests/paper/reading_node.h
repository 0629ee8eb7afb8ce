// A node on its own, and what its outputs have said about reads.
#pragma once

#include <cstdint>
#include <vector>

#include "tests/paper/bounded_while.h"
#include "tests/paper/voter.h"

namespace raft {

struct ReadingNode {
  // Takes all outputs, and lets the disk finish each write, unless it is held.
  void run() {
    BOUNDED_WHILE (true) {
      const Output output =
          is_disk_held ? node.take_output() : next_output(node);
      if (output.empty()) return;
      for (const ReadResult& read : output.reads) {
        CPPUNIT_ASSERT_MESSAGE("A read fails instead of waiting.", read.ok);
        served.push_back(read.id);
      }
      for (const Envelope& envelope : output.messages) note(envelope.message);
    }
  }

  void read(ReadId id) {
    node.read(id);
    run();
  }

  void note(const Message& message) {
    if (const auto* args = std::get_if<AppendEntries>(&message)) {
      round = args->read_round;
    } else if (const auto* request = std::get_if<ReadIndex>(&message)) {
      request_ids.push_back(request->request_id);
    } else if (const auto* result = std::get_if<ReadIndexResult>(&message)) {
      read_indexes.push_back(result->read_index);
    }
  }

  RaftNode node;
  bool is_disk_held = false;
  std::vector<ReadId> served = {};
  std::uint64_t round = 0;  // the latest read round that it has sent
  std::vector<Index> read_indexes = {};  // from its responses to followers
  std::vector<std::uint64_t> request_ids = {};  // from its requests to a leader
};

}  // namespace raft
