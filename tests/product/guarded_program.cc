// A user's program with the guard, as docs/library.md describes it. Node 3 of
// three loses its disk, and comes back. examples_test.py builds and runs this
// in another workspace.
#include <deque>
#include <iostream>
#include <map>
#include <set>

#include "stage8_membership/guard/guarded_node.h"

namespace {

struct Cluster {
  std::map<raft::NodeId, raft::GuardedNode> nodes;
  std::deque<raft::Letter> network;
  std::set<raft::NodeId> stopped;

  // Starts the node with an empty disk.
  void start(raft::NodeId id) {
    const raft::RaftLog log({}, {.members = {{.id = 1}, {.id = 2}, {.id = 3}}});
    raft::GuardedOptions options;
    options.id = id;
    // Node 3 never leads, so the leader outlives the loss of its disk.
    if (id == 3) options.election_ticks_min = options.election_ticks_max = 9999;
    nodes.erase(id);
    nodes.try_emplace(id, options, raft::PersistentState{.log = log});
  }

  void process(raft::NodeId id) {
    const raft::GuardedOutput output = nodes.at(id).take_output();
    if (output.objection && output.objection->must_stop) stopped.insert(id);
    for (const auto& letter : output.messages) network.push_back(letter);
    if (output.write) {
      for (const auto& letter : output.write->messages) {
        network.push_back(letter);
      }
      nodes.at(id).written();
    }
  }

  void run(int ticks) {
    for (; ticks > 0; --ticks) {
      for (auto& [id, node] : nodes) {
        node.tick();
        process(id);
      }
      for (; !network.empty(); network.pop_front()) {
        const raft::NodeId receiver = network.front().to;
        nodes.at(receiver).receive(network.front());
        process(receiver);
      }
    }
  }
};

}  // namespace

int main() {
  Cluster cluster;
  for (raft::NodeId id = 1; id <= 3; ++id) cluster.start(id);
  cluster.run(1000);
  cluster.start(3);
  cluster.run(100);
  for (const raft::NodeId id : cluster.stopped) {
    std::cout << "node " << id << " must stop\n";
  }
}
