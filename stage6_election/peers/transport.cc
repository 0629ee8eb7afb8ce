#include "transport.h"

#include <algorithm>
#include <optional>

#include "common/check.h"
#include "rpc_message.h"

namespace raft {
namespace {

// The largest message, in JSON: one command with the largest key and two of the
// largest values, or as many small commands as fit.
constexpr std::size_t kBodyBytesMax = 8 * 1024 * 1024;

Channel channel_of(const Message& message) {
  // A vote may be late, and must not hold up the heartbeats of a candidate that
  // has won without it. Also, no node wins that can't send entries.
  if (std::holds_alternative<RequestVote>(message)) return Channel::kEntries;
  const auto* args = std::get_if<AppendEntries>(&message);
  const bool has_entries = args != nullptr && !args->entries.empty();
  return has_entries ? Channel::kEntries : Channel::kOther;
}

// True for the result of a heartbeat that overtakes that of entries.
bool is_early(const Message& message) {
  const auto* result = std::get_if<AppendEntriesResult>(&message);
  return result != nullptr && result->is_storing;
}

// False if this program does not know what an entry is for.
bool has_known_entries(const Message& message) {
  const auto* args = std::get_if<AppendEntries>(&message);
  return args == nullptr ||
         std::ranges::all_of(args->entries, is_known, &Entry::type);
}

ConnectError stopping() {
  return {ConnectCode::kUnavailable, "the node is stopping"};
}

}  // namespace

Transport::Transport(NodeId id,
                     const std::string& cluster_id,
                     const Members& members,
                     Receiver receiver,
                     Trace& trace,
                     Faults& faults,
                     std::int64_t call_timeout_ms,
                     std::int64_t election_timeout_ms)
    : id_(id),
      cluster_id_(cluster_id),
      members_(members),
      receiver_(std::move(receiver)),
      trace_(trace),
      faults_(faults),
      server_({.address = members.peer_address(id),
               .service = kServiceName,
               .methods = {method<AppendEntries>(),
                           method<RequestVote>(),
                           method<ReadIndex>()},
               .body_bytes_max = kBodyBytesMax}) {
  const std::lock_guard lock(mutex_);  // requests may arrive already
  for (const NodeAddress& node : members.nodes()) {
    if (node.id == id) continue;
    const SenderOptions options{.cluster_id = cluster_id,
                                .to = node,
                                .call_timeout_ms = call_timeout_ms,
                                .election_timeout_ms = election_timeout_ms,
                                .receiver = receiver_};
    for (const Channel channel : {Channel::kEntries, Channel::kOther}) {
      senders_.try_emplace({node.id, channel}, options, trace, faults);
    }
  }
}

template <typename Args>
ConnectMethod Transport::method() {
  using Request = typename Rpc<Args>::Request;
  return connect_method<Request>(
      Rpc<Args>::kMethod,
      [this](Request& request, const ConnectResponder& responder) {
        receive(request, responder);
      });
}

Transport::~Transport() {
  stop();
}

void Transport::send(Envelope message) {
  if (is_result(message.message)) return respond(message);
  const auto sender = senders_.find({message.to, channel_of(message.message)});
  CHECK(sender != senders_.end());
  sender->second.send(std::move(message));
}

void Transport::stop() {
  decltype(pending_responses_) pending;
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
    pending.swap(pending_responses_);
  }
  for (const auto& [call, responders] : pending) {
    for (const auto& [channel, responder] : responders) {
      responder.fail(stopping());
    }
  }
  for (auto& [key, sender] : senders_) sender.ask_to_stop();
  for (auto& [key, sender] : senders_) sender.stop();
  server_.stop();
}

void Transport::respond(const Envelope& result) {
  std::optional<ConnectResponder> responder;
  {
    const std::lock_guard lock(mutex_);
    auto& pending = pending_responses_[{result.to, method_of(result.message)}];
    // After stop() no peer waits.
    if (pending.empty()) return;
    const auto heartbeat =
        std::ranges::find(pending, Channel::kOther, &Pending::first);
    const bool is_overtaking =
        is_early(result.message) && heartbeat != pending.end();
    const auto call = is_overtaking ? heartbeat : pending.begin();
    responder = std::move(call->second);
    pending.erase(call);
  }
  const auto fields = [&] {
    return JsonWriter().add("to", result.to).add_fields(fields_of(result));
  };
  if (faults_.drops_to(result.to)) {
    trace_.write("drop", fields);
    return responder->fail(
        {ConnectCode::kUnavailable, "the result was dropped"});
  }
  const std::uint64_t clock = trace_.write("send", fields);
  std::visit(
      [&](const auto& message) {
        auto response = to_rpc(message);
        response.set_clock(clock);
        responder->answer(response, faults_.delay_ms());
      },
      result.message);
}

// A message that is not meant for this node is rejected before any rule of Raft
// is looked at.
template <typename Request>
void Transport::receive(Request& request, const ConnectResponder& responder) {
  if (request.cluster_id() != cluster_id_ || request.to() != id_ ||
      request.from() == id_ || !members_.contains(request.from())) {
    return responder.fail({ConnectCode::kFailedPrecondition,
                           "wrong sender or receiver: this is node " +
                               std::to_string(id_) + " of cluster " +
                               cluster_id_});
  }
  if (faults_.drops_from(request.from())) {
    return responder.fail(
        {ConnectCode::kUnavailable, "the request was dropped"});
  }
  Envelope envelope{.from = request.from(), .to = request.to()};
  envelope.message = from_rpc(request);
  if (!has_known_entries(envelope.message)) {
    return responder.fail({ConnectCode::kInvalidArgument,
                           "an entry has a type that this node does not know"});
  }
  trace_.observe(request.clock());
  trace_.write("receive", [&] {
    return JsonWriter()
        .add("from", envelope.from)
        .add("sent", request.clock())
        .add_fields(fields_of(envelope));
  });
  dispatch(std::move(envelope), responder);
}

// The requests come one at a time, so the order of pending_responses_ is that
// of the receiver. The lock is free by then: the receiver may respond at once.
void Transport::dispatch(Envelope request, const ConnectResponder& responder) {
  {
    const std::lock_guard lock(mutex_);
    if (is_stopping_) return responder.fail(stopping());
    const auto sender = senders_.find({request.from, Channel::kOther});
    if (sender != senders_.end()) sender->second.note_request();
    pending_responses_[{request.from, method_of(request.message)}].emplace_back(
        channel_of(request.message), responder);
  }
  receiver_(std::move(request));
}

}  // namespace raft
