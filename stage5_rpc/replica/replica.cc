#include "replica.h"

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
    : node_(options, std::move(log)),
      recovered_index_(node_.log().last_index()) {}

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
  // A retry of a write that was applied must not hear "not executed" (§8).
  const auto reject = [&](WriteStatus status) {
    const auto known = store_.known_result(proposal.command);
    answer(
        std::move(proposal.done),
        known ? WriteResult{.applied = *known} : WriteResult{.status = status});
  };
  // The client has given up. Such writes would pile up while the server is held
  // up.
  if (now_ >= proposal.deadline) return reject(WriteStatus::kTimeout);
  if (node_.role() == Role::kLeader && !node_.has_active_quorum()) {
    return reject(WriteStatus::kUnavailable);
  }
  if (pending_writes_.is_full()) return reject(WriteStatus::kOverloaded);
  std::string command = encode(proposal.command);
  const std::size_t bytes = command.size();
  const auto index = node_.propose(std::move(command));
  if (!index) return reject(WriteStatus::kNotLeader);
  pending_writes_.add(*index,
                      {.done = std::move(proposal.done), .bytes = bytes});
}

void Replica::handle(const Envelope& message) {
  node_.receive(message);
}

void Replica::apply(const Entry& entry) {
  const auto command = decode(entry.command);
  if (!command) fatal_unknown_command(entry);
  const ApplyResult result = store_.apply(*command, entry.index, entry.term);
  node_.note_applied(entry, result);
  // On a follower no client waits.
  auto write = pending_writes_.take(entry.index);
  if (write) answer(std::move(write->done), {.applied = result});
}

void Replica::answer(WriteDone done, WriteResult result) {
  answers_.emplace_back(std::move(done), std::move(result));
}

}  // namespace raft
