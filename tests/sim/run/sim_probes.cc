#include "tests/sim/run/sim_probes.h"

namespace raft {

void SimProbes::put(NodeId id) {
  if (!servers_[id - 1].is_running()) return;
  const std::string key = "k" + std::to_string(keys_.size() + 1);
  const std::string value = "x";
  const std::string command =
      encode({.operation = Operation::kPut, .key = key, .value = value});
  keys_.push_back(key);
  history_.push_back({.key = key,
                      .value = value,
                      .command = command,
                      .invoked = schedule_.now()});
  send_(id, {.command = command, .probe = history_.size() - 1});
}

void SimProbes::answer(const ClientAnswer& answer) {
  using Outcome = ClientOperation::Outcome;
  ClientOperation& operation = history_[answer.request.probe.value()];
  const bool is_done = answer.status == AnswerStatus::kDone;
  if (is_done) operation.outcome = Outcome::kDone;
  if (answer.is_not_executed) operation.outcome = Outcome::kNotExecuted;
  if (operation.is_get) operation.value = answer.value;
  operation.returned = schedule_.now();
  operation.responder = answer.responder;
  const bool is_news =
      is_done && operation.value && seen_.insert(operation.key).second;
  if (operation.is_get && !is_news) return;
  // Wait a microsecond, or the gets would count as concurrent with this
  // operation.
  schedule_.at(1, [this, key = operation.key] { get_everywhere(key); });
}

void SimProbes::read_all(const SimServer& server, Microseconds since) {
  for (const std::string& key : keys_) {
    history_.push_back({.key = key,
                        .is_get = true,
                        .value = server.kv_store().get(key),
                        .invoked = since,
                        .outcome = ClientOperation::Outcome::kDone,
                        .returned = schedule_.now(),
                        .responder = server.id()});
  }
}

void SimProbes::get_everywhere(const std::string& key) {
  if (!kHasReads) return;
  for (const SimServer& server : servers_) {
    if (!server.is_running()) continue;
    history_.push_back(
        {.key = key, .is_get = true, .invoked = schedule_.now()});
    send_(server.id(),
          {.is_read = true, .probe = history_.size() - 1, .key = key});
  }
}

}  // namespace raft
