#include "server.h"

#include <utility>

#include "common/logging.h"
#include "common/trace/event_text.h"

namespace raft {
namespace {

constexpr std::int64_t kBetweenWarningsMs = 1000;

RaftOptions raft_options_of(const ServerOptions& options,
                            const Members& members) {
  return {.id = *options.id,
          .members = members.ids(),
          .leader = options.cluster.leader};
}

}  // namespace

Server::Server(const ServerOptions& options)
    : options_(options),
      members_(options.cluster.nodes),
      trace_(options.trace_file, *options.id),
      node_(raft_options_of(options, members_)),
      loop_([this](std::vector<Event> events) {
        for (Event& event : events) {
          std::visit([this](auto& it) { handle(std::move(it)); }, event);
        }
        return TimePoint::max();
      }),
      transport_(
          *options.id,
          options.cluster.cluster_id,
          members_,
          [this](Envelope request) { loop_.post(std::move(request)); },
          trace_) {
  loop_.start();
}

void Server::stop() {
  transport_.stop();
  loop_.stop();
}

WriteResult Server::write(const Command& command) {
  const Deadline deadline = deadline_in_ms(options_.request_timeout_ms);
  Proposal proposal{.command = command, .deadline = deadline};
  std::future<WriteResult> result = proposal.result.get_future();
  loop_.post(std::move(proposal));
  if (result.wait_until(deadline) != std::future_status::ready) {
    return {.status = WriteStatus::kTimeout};
  }
  return result.get();
}

std::optional<std::string> Server::read(const std::string& key) const {
  return store_.get(key);
}

// The role and the leader never change, so any thread may ask the node.
ServerStatus Server::status() const {
  return {.stage = options_.stage,
          .id = *options_.id,
          .role = node_.role(),
          .leader = node_.leader(),
          .leader_client_address = members_.client_address(node_.leader()),
          .keys = store_.size()};
}

void Server::handle(Proposal proposal) {
  // The client has given up. Such writes would pile up while the loop is held
  // up.
  if (Clock::now() >= proposal.deadline) {
    return proposal.result.set_value({.status = WriteStatus::kTimeout});
  }
  const auto index = node_.propose(encode(proposal.command));
  if (!index) {
    return proposal.result.set_value({.status = WriteStatus::kNotLeader});
  }
  pending_writes_[*index] = std::move(proposal.result);
  bool may_have_arrived = false;
  // process() gives the followers' results to the node, which may then commit
  // the entry: that is a second Output.
  for (Output output = node_.take_output(); !output.empty();
       output = node_.take_output()) {
    may_have_arrived |= process(std::move(output));
  }
  // The leader sends each entry once. So if the write is still pending, no
  // majority has acknowledged it, and none ever will.
  const auto failed = pending_writes_.extract(*index);
  if (failed.empty()) return;
  log_unconfirmed(*index);
  node_.forget(*index);
  failed.mapped().set_value({.status = may_have_arrived
                                           ? WriteStatus::kTimeout
                                           : WriteStatus::kUnavailable});
}

void Server::handle(const Envelope& request) {
  node_.receive(request);
  process(node_.take_output());
}

// In the order of Output's fields. True if a request may have reached its node.
bool Server::process(Output output) {
  for (const Entry& entry : output.committed) apply(entry);
  bool may_have_arrived = false;
  for (const Envelope& envelope : output.messages) {
    may_have_arrived |= deliver(envelope);
  }
  return may_have_arrived;
}

void Server::apply(const Entry& entry) {
  trace_.write("apply", [&] {
    return JsonWriter().add("index", entry.index).add("command", entry.command);
  });
  const auto command = decode(entry.command);
  if (!command) return log_error("ignoring an entry that is not a command");
  if (is_logging_debug()) {
    log_debug(node_name(*options_.id) + " applies entry " +
              std::to_string(entry.index) + ": " + command_text(entry.command));
  }
  const ApplyResult result = store_.apply(*command);
  // On a follower no client waits.
  const auto write = pending_writes_.extract(entry.index);
  if (!write.empty()) write.mapped().set_value({.applied = result});
}

// Sends a result to the node that waits for it. A request blocks the loop until
// its result is here, or until its time is up.
bool Server::deliver(const Envelope& envelope) {
  if (std::holds_alternative<AppendEntriesResult>(envelope.message)) {
    transport_.answer(envelope);
    return false;
  }
  const CallResult call = transport_.call(envelope);
  if (call.delivery == Delivery::kAnswered) node_.receive(call.result);
  return call.delivery != Delivery::kNotSent;
}

// While followers are down, each write fails, so most get only a debug line.
void Server::log_unconfirmed(Index index) {
  const std::string line = "write " + std::to_string(index) +
                           " was confirmed by " +
                           std::to_string(node_.ack_count(index)) + " of " +
                           std::to_string(members_.nodes().size()) +
                           " nodes, which is not a majority";
  if (Clock::now() < next_warning_) return log_debug(line);
  next_warning_ = deadline_in_ms(kBetweenWarningsMs);
  log_warning(line);
}

}  // namespace raft
