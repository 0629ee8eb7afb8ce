#include "server.h"

#include <algorithm>
#include <utility>

#include "common/logging.h"
#include "disk/data_directory.h"

namespace raft {
namespace {

RaftOptions raft_options_of(const ServerOptions& options,
                            const Members& members) {
  return {.id = *options.id,
          .members = members.ids(),
          .leader = options.cluster.leader,
          .heartbeat_ticks = static_cast<int>(
              std::max<std::int64_t>(1, options.heartbeat_ms / kTickMs))};
}

// Passes the log on to the node. This is the trace's first event: the transport
// receives messages as soon as it exists.
RaftLog trace_start(Trace& trace, Term term, RaftLog log) {
  trace.write("start", [&] {
    return JsonWriter().add("term", term).add("last_index", log.last_index());
  });
  return log;
}

}  // namespace

Server::Server(const ServerOptions& options)
    : options_(options),
      members_(options.cluster.nodes),
      storage_(open_storage(options)),
      trace_(options.trace_file, *options.id),
      replica_(raft_options_of(options, members_),
               trace_start(trace_, RaftOptions().term, storage_->take_log())),
      loop_(std::bind_front(&Server::run_iteration, this)),
      transport_(
          *options.id,
          options.cluster.cluster_id,
          members_,
          [this](Envelope request) { loop_.post(std::move(request)); },
          trace_) {
  replica_.set_observer(recorder_);
  decision_log_.write(recorder_.take_decisions());
  publish_status();
  loop_.start();
}

void Server::stop() {
  transport_.stop();
  loop_.stop();
  storage_->write_marker();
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
  return replica_.store().get(key);
}

// All events that have queued up share one write to the disk.
TimePoint Server::run_iteration(std::vector<Event> events) {
  const bool is_quiet = events.empty();
  ReplicaOutput output = replica_.run(std::move(events), Clock::now());
  decision_log_.write(recorder_.take_decisions());
  for (const Entry& entry : output.applied) trace_applied(entry);
  publish_status();
  for (auto& [client, result] : output.answers) client.set_value(result);
  if (output.write) {
    storage_->append(output.write->entries);
    for (const Envelope& message : output.write->messages) deliver(message);
  } else if (is_quiet) {
    // No event has come, so nothing waits for the disk.
    storage_->write_marker();
  }
  return output.next_run;
}

void Server::trace_applied(const Entry& entry) {
  trace_.write("apply", [&] {
    return JsonWriter().add("index", entry.index).add("command", entry.command);
  });
}

// Sends a result to the node that waits for it. A request blocks the loop until
// its result is here, or until its time is up: then it is lost, and the node
// asks again with a heartbeat.
void Server::deliver(const Envelope& envelope) {
  if (std::holds_alternative<AppendEntriesResult>(envelope.message)) {
    return transport_.answer(envelope);
  }
  const CallResult call = transport_.call(envelope);
  if (call.delivery == Delivery::kAnswered) loop_.post(call.result);
}

}  // namespace raft
