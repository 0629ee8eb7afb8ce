#include "replica.h"

#include <utility>

#include "common/check.h"

namespace raft {
namespace {

// Without this entry the store would differ from those of the other nodes.
[[noreturn]] void fatal_unknown_command(const Entry& entry) {
  fatal("entry " + std::to_string(entry.index) + " of term " +
        std::to_string(entry.term) +
        " holds a command that this program does not know. The log is as it "
        "was: start the program that wrote it");
}

}  // namespace

Replica::Replica(const RaftOptions& options, RaftLog log)
    : node_(options, std::move(log)) {}

ReplicaOutput Replica::run(std::vector<Event> events, TimePoint now) {
  now_ = now;
  node_.written();  // the last Output's write
  for (Event& event : events) {
    std::visit([this](auto& it) { handle(std::move(it)); }, event);
  }
  if (now_ >= next_tick_) {
    node_.tick();
    next_tick_ = now_ + kTick;
  }
  Output output = node_.take_output();
  // A majority has stored these entries. So this node need not wait for its own
  // disk.
  for (const Entry& entry : output.committed) apply(entry);
  // A leader may commit an entry once it is durable here, and a restarted node
  // applies a long log in pieces. New events may come in between.
  const bool has_more = (output.write && node_.role() == Role::kLeader) ||
                        node_.last_applied() < node_.commit_index();
  return {.applied = std::move(output.committed),
          .answers = std::exchange(answers_, {}),
          .write = std::move(output.write),
          .next_run = has_more ? now_ : next_tick_};
}

void Replica::handle(Proposal proposal) {
  const auto reject = [&](WriteStatus status) {
    answer(std::move(proposal.result), {.status = status});
  };
  // The client has given up. Such writes would pile up while the server is held
  // up.
  if (now_ >= proposal.deadline) return reject(WriteStatus::kTimeout);
  if (node_.role() == Role::kLeader && !node_.has_active_quorum()) {
    return reject(WriteStatus::kUnavailable);
  }
  const auto index = node_.propose(encode(proposal.command));
  if (!index) return reject(WriteStatus::kNotLeader);
  pending_writes_[*index] = std::move(proposal.result);
}

void Replica::handle(const Envelope& message) {
  node_.receive(message);
}

void Replica::apply(const Entry& entry) {
  const auto command = decode(entry.command);
  if (!command) fatal_unknown_command(entry);
  const ApplyResult result = store_.apply(*command);
  node_.note_applied(entry, result);
  // On a follower no client waits.
  auto write = pending_writes_.extract(entry.index);
  if (!write.empty()) answer(std::move(write.mapped()), {.applied = result});
}

void Replica::answer(std::promise<WriteResult> client, WriteResult result) {
  answers_.emplace_back(std::move(client), std::move(result));
}

}  // namespace raft
