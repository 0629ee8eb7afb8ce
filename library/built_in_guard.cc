// This file includes the guard's sources, and raft/library.cc includes this
// file, so a program only needs to compile the sources in raft/.
#include "built_in_guard.h"

#include <random>
#include <variant>

#include "../common/check.h"
#include "../operations/stage8_membership/guard/raft_duplicate_id.cc"
#include "../operations/stage8_membership/guard/raft_founders.cc"
#include "../operations/stage8_membership/guard/raft_guard.cc"
#include "../operations/stage8_membership/guard/raft_lost_data.cc"
#include "fields.h"
#include "node_start.h"

namespace raft {
namespace {

RAFT_CHECK_FIELDS(Letter, 5, "built_in_guard.cc");
RAFT_CHECK_FIELDS(GuardMemory, 4, "built_in_guard.cc");
RAFT_CHECK_FIELDS(GuardFields, 15, "RAFT_GUARD_FIELDS");
RAFT_CHECK_FIELDS(Origin, 3, "disk/log_record.cc or peers/rpc_message.cc");

// Copies each field of GuardFields that both `from` and `to` have.
void copy_guard_fields(const auto& from, auto& to) {
#define RAFT_COPY(name) \
  if constexpr (requires { to.name = from.name; }) to.name = from.name;
  RAFT_GUARD_FIELDS(RAFT_COPY, RAFT_COPY)
#undef RAFT_COPY
}

Letter letter_of(const Envelope& envelope) {
  Letter letter{envelope.from,
                envelope.to,
                envelope.message,
                envelope.origin,
                envelope.guard};
  if (letter.guard == GuardFields()) {
    std::visit([&](auto& it) { copy_guard_fields(it, letter.guard); },
               letter.message);
  }
  return letter;
}

Envelope envelope_of(Letter letter) {
  std::visit([&](auto& it) { copy_guard_fields(letter.guard, it); },
             letter.message);
  return {letter.from,
          letter.to,
          std::move(letter.message),
          letter.origin,
          std::move(letter.guard)};
}

}  // namespace

GuardedOptions with_random_numbers(GuardedOptions options) {
  std::random_device device;
  std::uniform_int_distribution<std::uint32_t> nonzero(1);
  if (options.cluster_number == 0) options.cluster_number = nonzero(device);
  if (options.process == 0) options.process = nonzero(device);
  return options;
}

struct BuiltInGuard::State {
  Guard guard;
  GuardMemory memory = {};  // the state that Guard::save() returned last
  std::vector<Letter> answers = {};  // the guard's own messages, not yet sent
  bool is_on = true;
};

BuiltInGuard::BuiltInGuard(RaftNode& node) {
  CHECK(has_valid_members(node.log_));
  node.random_.seed(seed_at_start(node.options_));
  GuardedOptions options = node.options_;
  options.memory = {node.hard_state_.origin, node.hard_state_.stored};
  options.cluster_number = node.options_.cluster_number;
  options.process = node.options_.process;
  options.format = node.options_.format;
  options = with_random_numbers(options);
  state_ = std::make_unique<State>(State{Guard(options), options.memory});
  // Recover the commit index from before the restart.
  for (const auto& [id, index] : options.memory.stored) {
    if (id != options.id) continue;
    node.commit_index_ =
        std::max(node.commit_index_, std::min(index, node.log_.last_index()));
  }
}

BuiltInGuard::BuiltInGuard(const BuiltInGuard& other)
    : state_(std::make_unique<State>(*other.state_)) {}

BuiltInGuard::BuiltInGuard(BuiltInGuard&&) noexcept = default;

BuiltInGuard::~BuiltInGuard() = default;

void BuiltInGuard::turn_off() {
  state_->is_on = false;
}

void BuiltInGuard::tick() {
  state_->guard.tick();
}

bool BuiltInGuard::admits(const Envelope& envelope, RaftNode& node) {
  // Raft drops a malformed message, so the guard must not act on it either.
  if (!state_->is_on || node.is_damaged(envelope.from, envelope.message)) {
    return true;
  }
  const Letter letter = letter_of(envelope);
  if (state_->guard.admits(letter, node, state_->answers)) return true;
  if (const auto stand_in = state_->guard.stand_in(letter, node)) {
    node.receive({letter.from, letter.to, *stand_in});
  }
  return false;
}

bool BuiltInGuard::objects(Output& output) {
  output.objection = state_->guard.take_objection();
  return output.objection && output.objection->must_stop;
}

void BuiltInGuard::mark(Output& output, RaftNode& node) {
  if (!state_->is_on) return;
  Guard& guard = state_->guard;
  if (node.is_leader() && guard.note_commit(node)) node.send_heartbeats();
  const auto mark_all = [&](std::vector<Envelope>& messages) {
    for (Envelope& message : messages) {
      message = envelope_of(guard.mark(std::move(message), node));
    }
  };
  mark_all(output.messages);
  for (Letter& answer : std::exchange(state_->answers, {})) {
    output.messages.push_back(envelope_of(std::move(answer)));
  }
  // If the node has nothing to store, the guard needs a write of its own.
  if (!node.is_writing_ && guard.must_save()) {
    node.is_writing_ = true;
    output.write.emplace();
  }
  if (!output.write) return;
  mark_all(output.write->messages);
  auto& hard_state = output.write->hard_state;
  if (auto memory = guard.save()) {
    state_->memory = std::move(*memory);
    hard_state = node.hard_state_;
  }
  if (!hard_state) return;
  hard_state->origin = state_->memory.origin;
  hard_state->stored = state_->memory.stored;
}

const Origin& BuiltInGuard::origin() const {
  return state_->guard.origin();
}

NodeId BuiltInGuard::unheard_member(const RaftNode& node) const {
  return state_->guard.unheard_member(node.log().configuration());
}

bool BuiltInGuard::has_heard(NodeId id) const {
  return state_->guard.has_heard(id);
}

// A node that does not lead knows only the command format that it supports
// itself.
std::uint32_t BuiltInGuard::common_format(const RaftNode& node) const {
  return node.is_leader() ? state_->guard.common_format(node)
                          : node.options_.format;
}

}  // namespace raft
