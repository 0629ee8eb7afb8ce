// Simulates a copy of a server, such as a cloned virtual machine. It has the
// server's id but another address, so it sends requests and gets their results,
// but receives no requests.
#include "tests/sim/run/sim.h"
#include "tests/support/logs.h"
#include "tests/support/message_fields.h"

namespace raft {

void Sim::start_copy(const FaultEvent& event) {
  SimServer& server = victim(event.dice[0]);
  if (!server.is_running()) {
    if (is_calm_) return;
    return schedule_.at(kSimTick, [this, &event] { start_copy(event); });
  }
  note({.what = "copied", .fields = {{"node", server.id()}}});
  server.copy_disk();
  copy_ = std::make_unique<SimServer>(spec_of(server.id()), Durable());
  copy_->take_copy_of(server);
  copy_->set_witness(witness_);
  copy_->start();
  run_copy();
}

void Sim::run_copy() {
  if (!copy_->is_running()) return;
  copy_->tick();
  if (copy_->node().role() == Role::kLeader) {
    copy_->push(ClientRequest{.command = command_of("copy")});
  }
  send_from_copy(copy_->iterate().messages);
  if (copy_->is_running() && copy_->is_writing()) {
    copy_->store_write();
    send_from_copy(copy_->send_write());
    copy_->end_write();
  }
  schedule_.at(kSimTick, [this] { run_copy(); });
}

void Sim::send_from_copy(const std::vector<Letter>& messages) {
  for (const Letter& envelope : messages) {
    for (const Microseconds delay :
         network_.delays(envelope.from, envelope.to)) {
      schedule_.at(delay, [this, envelope] {
        SimServer& server = servers_[envelope.to - 1];
        if (!server.is_running()) return;
        callers_[caller_of(envelope)].push_back(true);
        server.push(envelope);
        wake(server);
      });
    }
  }
}

// Results go back on the connections of their requests, in the same order. True
// if this one is for the copy.
bool Sim::answer_copy(const Letter& result) {
  const auto calls = callers_.find(caller_of(
      {.from = result.to, .to = result.from, .message = result.message}));
  if (is_request(result.message) || calls == callers_.end() ||
      calls->second.empty()) {
    return false;
  }
  const bool is_for_copy = calls->second.front();
  calls->second.pop_front();
  if (!is_for_copy) return false;
  for (const Microseconds delay : network_.delays(result.from, result.to)) {
    schedule_.at(delay, [this, result] { copy_->push(result); });
  }
  return true;
}

}  // namespace raft
