// Wraps stage 2's RaftNode and KvStore in the part of the simulator's SimServer
// interface that servers.cc uses. Stage 2 has no Replica, so the real SimServer
// (tests/sim/server/sim_server.h) can't run it.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "raft/raft_node.h"
#include "store/kv_store.h"

namespace raft {

using Letter = Envelope;  // the simulator's name for a message on the wire

struct ClientRequest {
  unsigned client = 0;
  unsigned number = 0;  // counts the client's requests, as in the simulator
  bool is_read = false;
  std::string command = {};
};

enum class AnswerStatus { kDone };

struct ClientAnswer {
  ClientRequest request = {};
  AnswerStatus status = AnswerStatus::kDone;
};

class SimServer {
 public:
  // The output of one call of iterate().
  struct Done {
    std::vector<Letter> messages = {};
    std::vector<ClientAnswer> answers = {};
  };

  SimServer(NodeId id, NodeId size) : options_{.id = id, .leader = 1} {
    for (NodeId one = 1; one <= size; ++one) options_.members.push_back(one);
  }

  void start() {
    process_ = std::make_unique<Process>(Process{RaftNode(options_)});
  }
  void crash() { process_.reset(); }
  void tick() {}  // Stage 2 has no timer.
  void push(const Letter& letter) {
    if (process_) process_->node.receive(letter);
  }
  void push(const ClientRequest& request) {
    const auto index = process_->node.propose(request.command);
    if (index) process_->waiting[*index] = request;
  }

  Done iterate() {
    const Output output = process_->node.take_output();
    Done done{.messages = output.messages};
    for (const Entry& entry : output.committed) {
      process_->store.apply(*decode(entry.command));
      const auto write = process_->waiting.extract(entry.index);
      if (write) done.answers.push_back({write.mapped()});
    }
    return done;
  }

  NodeId id() const { return options_.id; }
  bool is_running() const { return process_ != nullptr; }
  const RaftNode& node() const { return process_->node; }
  const KvStore& kv_store() const { return process_->store; }

 private:
  // The state that a crash destroys.
  struct Process {
    RaftNode node;
    KvStore store = {};
    std::map<Index, ClientRequest> waiting = {};
  };

  RaftOptions options_;
  std::unique_ptr<Process> process_;
};

// Replaces run_until_idle() of learn/web/driver.h. There is no disk, so one
// iteration does all the work.
inline void run_until_idle(SimServer& server,
                           bool /*is_disk_held*/,
                           const auto& take) {
  if (server.is_running()) take(server.iterate());
}

}  // namespace raft
