// How the clients of sim_clients.h record their history.
#include "tests/sim/run/sim_clients.h"

namespace raft {

void SimClients::record_attempt(Client& client) {
  client.sent_at = schedule_.now();
  if (client.request.is_read) return;
  client.is_retried = client.put.has_value();
  if (client.is_retried) return;
  client.put = history_.size();
  history_.push_back({.key = key_of(client.id),
                      .value = std::to_string(client.serial),
                      .command = client.request.command,
                      .invoked = schedule_.now()});
}

void SimClients::record_response(Client& client, const ClientAnswer& answer) {
  using Outcome = ClientOperation::Outcome;
  const bool is_done = answer.status == AnswerStatus::kDone;
  if (answer.request.is_read) {
    if (!is_done) return;
    for (ClientId writer = 1; writer <= answer.serials.size(); ++writer) {
      record_get(
          writer, answer.serials[writer - 1], client.sent_at, answer.responder);
    }
    return;
  }
  // A refusal says nothing about an earlier attempt (docs/api.md).
  const bool is_refused = answer.is_not_executed && !client.is_retried;
  if (!is_done && !is_refused) return;
  ClientOperation& put = history_[client.put.value()];
  put.outcome = is_done ? Outcome::kDone : Outcome::kNotExecuted;
  put.returned = schedule_.now();
  put.responder = answer.responder;
  client.put.reset();
}

void SimClients::record_get(ClientId writer,
                            Serial found,
                            Microseconds invoked,
                            NodeId responder) {
  history_.push_back({.key = key_of(writer),
                      .is_get = true,
                      .value = found == 0
                                   ? std::nullopt
                                   : std::optional(std::to_string(found)),
                      .invoked = invoked,
                      .outcome = ClientOperation::Outcome::kDone,
                      .returned = schedule_.now(),
                      .responder = responder});
}

}  // namespace raft
