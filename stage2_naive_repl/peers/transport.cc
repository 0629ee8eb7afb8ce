#include "transport.h"

#include <utility>

namespace raft {
namespace {

constexpr std::int64_t kCallTimeoutMs = 500;

// A command of the largest key and two of the largest values, when each byte
// needs an escape of six.
constexpr std::size_t kLineBytesMax = 16 * 1024 * 1024;

std::string refusal(const std::string& code, const std::string& message) {
  return JsonWriter().add("error", code).add("message", message).text();
}

// A message's own fields: on the wire and in the trace.
JsonWriter fields_of(const Message& message) {
  JsonWriter writer;
  if (const auto* args = std::get_if<AppendEntries>(&message)) {
    writer.add("type", "append_entries")
        .add("leader_id", args->leader_id)
        .add("index", args->entry.index)
        .add("command", args->entry.command);
  } else {
    const auto& result = std::get<AppendEntriesResult>(message);
    writer.add("type", "append_entries_result")
        .add("index", result.index)
        .add("success", result.success);
  }
  return writer;
}

Message message_of(const std::string& type, JsonFields& fields) {
  if (type == "append_entries_result") {
    return AppendEntriesResult{.index = fields.number("index"),
                               .success = fields.boolean("success")};
  }
  return AppendEntries{.leader_id = fields.number("leader_id"),
                       .entry = {.index = fields.number("index"),
                                 .command = fields.string("command")}};
}

}  // namespace

Transport::Transport(NodeId id,
                     const std::string& cluster_id,
                     const Members& members,
                     Receiver receiver,
                     Trace& trace)
    : id_(id),
      cluster_id_(cluster_id),
      members_(members),
      receiver_(std::move(receiver)),
      trace_(trace),
      lines_(
          {.address = members.peer_address(id),
           .handler = [this](std::string_view line) { return receive(line); },
           .line_bytes_max = kLineBytesMax,
           .too_long_answer = refusal("invalid_argument", "line too long"),
           .too_many_answer = refusal("unavailable", "too many peers"),
           .overloaded_answer = refusal("unavailable", "out of memory")}) {}

CallResult Transport::call(const Envelope& request) {
  const NodeId to = request.to;
  const auto connected = connect(to);
  if (!connected) {
    log_unreachable(request, connected.error().message);
    return {.delivery = Delivery::kNotSent};
  }
  auto result = exchange(request);
  if (!result) {
    // The result may still come. On a new connection nobody will take it for
    // that of another request.
    connections_.erase(to);
    log_unreachable(request, result.error().message);
    return {.delivery = Delivery::kUnknown};
  }
  outages_[to].note_result(to, Clock::now());
  return {.delivery = Delivery::kAnswered, .result = std::move(*result)};
}

Result<void> Transport::connect(NodeId to) {
  const auto found = connections_.find(to);
  if (found != connections_.end()) {
    if (found->second.is_quiet()) return {};
    // The node has restarted and so ended the connection.
    connections_.erase(found);
  }
  auto connection = LineConnection::connect(members_.peer_address(to),
                                            deadline_in_ms(kCallTimeoutMs));
  if (!connection) return std::unexpected(connection.error());
  connections_.emplace(to, std::move(*connection));
  return {};
}

Result<Envelope> Transport::exchange(const Envelope& request) {
  const Deadline deadline = deadline_in_ms(kCallTimeoutMs);
  LineConnection& connection = connections_.at(request.to);
  const auto sent = connection.send(encode(request), deadline);
  if (!sent) return std::unexpected(sent.error());
  const auto line = connection.receive(deadline);
  if (!line) return std::unexpected(line.error());
  auto result = decode(*line);
  if (result && result->from != request.to) {
    return failure("node " + std::to_string(result->from) + " responded");
  }
  if (result && !std::holds_alternative<AppendEntriesResult>(result->message)) {
    return failure("a request instead of a result");
  }
  return result;
}

void Transport::log_unreachable(const Envelope& request,
                                const std::string& why) {
  trace_.write("drop", [&] {
    return JsonWriter()
        .add("to", request.to)
        .add_fields(fields_of(request.message));
  });
  outages_[request.to].note_failure(request.to, why, Clock::now());
}

void Transport::answer(const Envelope& result) {
  const std::lock_guard lock(mutex_);
  auto& waiting = pending_results_[result.to];
  // Nobody waits once stop() has been called.
  if (waiting.empty()) return;
  waiting.front().set_value(result);
  waiting.pop_front();
}

void Transport::stop() {
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
    pending_results_.clear();
  }
  lines_.stop();
}

std::string Transport::receive(std::string_view line) {
  const auto request = decode(line);
  if (!request) return refusal("invalid_argument", request.error().message);
  if (!std::holds_alternative<AppendEntries>(request->message)) {
    return refusal("invalid_argument", "a result without a request");
  }
  std::future<Envelope> result = dispatch(*request);
  try {
    return encode(result.get());
  } catch (const std::future_error&) {
    return refusal("unavailable", "the node is stopping");
  }
}

std::future<Envelope> Transport::dispatch(const Envelope& request) {
  std::promise<Envelope> promise;
  std::future<Envelope> result = promise.get_future();
  // Under one lock, so that both have the same order. The receiver only queues
  // the request.
  const std::lock_guard lock(mutex_);
  if (is_stopping_) return result;
  pending_results_[request.from].push_back(std::move(promise));
  receiver_(request);
  return result;
}

std::string Transport::encode(const Envelope& envelope) {
  const JsonWriter fields = fields_of(envelope.message);
  const std::uint64_t clock = trace_.write("send", [&] {
    return JsonWriter().add("to", envelope.to).add_fields(fields);
  });
  return JsonWriter()
      .add("cluster_id", cluster_id_)
      .add("from", envelope.from)
      .add("to", envelope.to)
      .add("clock", clock)
      .add_fields(fields)
      .text();
}

// Refuses a message that is not for this node, or not from another member of
// its cluster.
Result<Envelope> Transport::decode(std::string_view line) {
  const auto json = JsonObject::parse(line);
  if (!json) return std::unexpected(json.error());
  if (json->has("error")) {
    return failure("it rejected the request: " +
                   json->string("message").value_or("why?"));
  }
  JsonFields fields(*json);
  const std::string cluster_id = fields.string("cluster_id");
  Envelope envelope{.from = fields.number("from"), .to = fields.number("to")};
  const std::uint64_t clock = fields.number("clock");
  const std::string type = fields.string("type");
  envelope.message = message_of(type, fields);
  if (fields.error()) return std::unexpected(*fields.error());
  if (type != "append_entries" && type != "append_entries_result") {
    return failure("unknown type of message");
  }
  if (cluster_id != cluster_id_ || envelope.to != id_ || envelope.from == id_ ||
      !members_.contains(envelope.from)) {
    return failure("wrong sender or receiver: this is node " +
                   std::to_string(id_) + " of cluster " + cluster_id_);
  }
  trace_.observe(clock);
  trace_.write("receive", [&] {
    return JsonWriter()
        .add("from", envelope.from)
        .add_fields(fields_of(envelope.message));
  });
  return envelope;
}

}  // namespace raft
