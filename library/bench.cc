// Measures throughput: bench BATCH_SIZE
//
// Three nodes run in one process, without disks or sockets. The leader gets
// BATCH_SIZE commands at a time. The program prints how many entries the
// cluster commits per second of CPU time.
//
// bench.go does the same work with etcd's library. Keep the two alike.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <ctime>
#include <deque>
#include <iostream>
#include <map>

#include "raft.h"

constexpr int kEntries = 200'000;
constexpr std::size_t kCommandBytes = 100;
constexpr int kTurnsPerTick = 64;  // applies once a leader is elected

std::map<raft::NodeId, raft::RaftNode> nodes;
std::deque<raft::Envelope> network;
std::array<int, 3> commands_committed;  // one count per node

void send(std::vector<raft::Envelope>& messages) {
  for (auto& message : messages) network.push_back(std::move(message));
}

// Handles the node's output until there is none. A write completes at once.
void process(raft::NodeId id, raft::RaftNode& node) {
  for (bool has_more = true; has_more;) {
    raft::Output output = node.take_output();
    send(output.messages);
    if (output.write) {
      send(output.write->messages);
      node.written();
    }
    for (const raft::Entry& entry : output.committed) {
      if (entry.type == raft::EntryType::kCommand) {
        ++commands_committed[id - 1];
      }
    }
    has_more = output.write || !output.committed.empty();
  }
}

int main(int argc, char** argv) {
  const int batch_size = argc > 1 ? std::atoi(argv[1]) : 1;
  const raft::RaftLog log({}, {.members = {{.id = 1}, {.id = 2}, {.id = 3}}});
  for (const auto& [id, client, peer] : log.configuration().members) {
    nodes.emplace(id, raft::RaftNode({.id = id, .seed = id}, {.log = log}));
  }
  std::clock_t start_time = 0;  // 0 until there is a leader
  for (int turn = 0; std::ranges::min(commands_committed) < kEntries; ++turn) {
    for (auto& [id, node] : nodes) {
      if (turn % kTurnsPerTick == 0 || start_time == 0) node.tick();
      if (node.leader() == id) {
        if (start_time == 0) start_time = std::clock();
        for (int i = 0; i < batch_size; ++i) {
          node.propose(std::string(kCommandBytes, 'x'));
        }
      }
      process(id, node);
    }
    for (; !network.empty(); network.pop_front()) {
      raft::RaftNode& receiver = nodes.at(network.front().to);
      receiver.receive(network.front());
      process(network.front().to, receiver);
    }
  }
  std::cout << std::int64_t{kEntries} * CLOCKS_PER_SEC /
                   (std::clock() - start_time)
            << "\n";
}
