// A state machine of one's own on Raft's core: three copies of an account,
// which no withdrawal overdraws.
//
//   bazel run //:account
//
// ../docs/library.md says what process() must do. Here all nodes are in one
// process. So the network is a queue, time is a loop, and there is no disk.
#include <deque>
#include <iostream>
#include <map>
#include <string>

#include "stage8_membership/raft/raft_node.h"

struct Server {
  // The same commands give the same balance, on each node.
  void apply(const std::string& command) {
    const int change = std::stoi(command);
    if (balance + change >= 0) balance += change;
  }

  raft::RaftNode node;
  int balance = 0;
};

std::deque<raft::Envelope> network;

void process(Server& server) {
  const raft::Output output = server.node.take_output();
  for (const auto& message : output.messages) network.push_back(message);
  if (output.write) {  // A real program writes it to the disk first.
    for (const auto& sent : output.write->messages) network.push_back(sent);
    server.node.written();
  }
  for (const raft::Entry& entry : output.committed) {
    if (entry.type == raft::EntryType::kCommand) server.apply(entry.command);
  }
}

int main() {
  const raft::RaftLog log({}, {.members = {{.id = 1}, {.id = 2}, {.id = 3}}});
  std::map<raft::NodeId, Server> servers;
  for (raft::NodeId id = 1; id <= 3; ++id) {
    servers.insert({id, {raft::RaftNode({.id = id}, {.log = log})}});
  }
  std::deque<std::string> commands = {"100", "-30", "-80"};
  for (int ticks = 0; ticks < 1000; ++ticks) {
    for (auto& [id, server] : servers) {
      server.node.tick();
      // Only the leader takes a command.
      if (!commands.empty() && server.node.propose(commands.front())) {
        commands.pop_front();
      }
      process(server);
    }
    for (; !network.empty(); network.pop_front()) {
      Server& receiver = servers.at(network.front().to);
      receiver.node.receive(network.front());
      process(receiver);
    }
  }
  for (const auto& [id, server] : servers) {
    std::cout << "node " << id << ": " << server.balance << "\n";
  }
}
