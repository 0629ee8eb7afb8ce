#include "operations/machine/machine_state.h"

#include <algorithm>
#include <vector>

#include "common/number.h"
#include "common/store/state_machine.h"
#include "operations/machine/excerpt.h"
#include "operations/machine/outcomes.h"

namespace raft {
namespace {

// The limits of the cache of replies, which serves clients that retry.
constexpr std::size_t kRepliesMax = 10'000;
constexpr std::size_t kReplyBytesMax = std::size_t{64} << 20;
// A snapshot omits any reply that is larger than this.
constexpr std::size_t kStoredReplyBytesMax = 4096;

std::size_t bytes_of(const MachineCommand& command) {
  return sizeof command + command.text.size();
}

std::optional<std::string> take_dump(std::string_view& text) {
  if (!text.starts_with(kDumpMark)) return std::nullopt;
  const auto size = number_in(split_off_line(text).first.substr(1));
  std::string dump(text.substr(0, size.value_or(0)));
  text.remove_prefix(dump.size());
  return dump;
}

// Undoes the escaping of add_line(), and returns the original text.
std::string unescaped(std::string_view line) {
  if (!line.starts_with('%')) return std::string(line);
  std::string text;
  for (std::size_t at = 1; at < line.size(); ++at) {
    const bool is_escape = line[at] == '\\' && at + 1 < line.size();
    if (is_escape) ++at;
    text += is_escape && line[at] == 'n' ? '\n' : line[at];
  }
  return text;
}

// Decodes one "INDEX TEXT" line of a snapshot into `state`. The line is a log
// entry, a command's outcome, or a cached reply.
void take_indexed(MachineState& state,
                  std::uint64_t index,
                  const std::string& text) {
  MachineCommand* const command = state.find(index);
  if (text.starts_with('?')) {
    if (text.size() > 1) state.apply(index, std::string_view(text).substr(1));
  } else if (command != nullptr) {
    command->outcome = text;
  } else {
    state.remember(index, text);
  }
}

}  // namespace

std::pair<std::string_view, std::string_view> split_off_line(
    std::string_view& text) {
  const std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  const std::size_t space = std::min(line.find(' '), line.size());
  return {line.substr(0, space), line.substr(std::min(space + 1, line.size()))};
}

std::string name_of(const MachineCommand& command) {
  return excerpt(command.text) +
         (command.index == 0
              ? ""
              : " (entry " + std::to_string(command.index) + ")");
}

// A note begins with exactly one line feed. So a command that begins with a
// line feed gets a second one, to tell the two apart.
std::string MachineState::entry_of(const std::string& command) {
  return command.starts_with('\n') ? "\n" + command : command;
}

bool MachineState::is_note(std::string_view entry) {
  return entry.starts_with('\n') && !entry.starts_with("\n\n");
}

void MachineState::apply(std::uint64_t index, std::string_view entry) {
  if (is_note(entry)) return take_note(entry, *this);
  if (entry.starts_with('\n')) entry.remove_prefix(1);
  add({.index = index, .text = std::string(entry)});
}

MachineState MachineState::decode(std::string_view text) {
  MachineState state{.dump = take_dump(text)};
  const std::size_t end = text.starts_with('\n') ? 0 : text.find("\n\n") + 1;
  for (std::size_t at = 0; at < end;) {
    const std::string_view line = text.substr(at, text.find('\n', at) - at);
    state.add(
        {.text = std::string(line), .outcome = std::string(kAppliedOutcome)});
    at += line.size() + 1;
  }
  text.remove_prefix(end);
  const std::size_t unindexed = state.commands.size();
  std::vector<std::string> outcomes;
  while (!text.empty()) {
    const auto [word, rest] = split_off_line(text);
    const auto index = number_in(word, 1);
    if (index && !rest.empty()) take_indexed(state, *index, unescaped(rest));
    if (word == "0" && rest.starts_with('=')) outcomes.emplace_back(rest);
    if (word == "0" && rest == kAppliedOutcome) outcomes.emplace_back(rest);
  }
  // Use the outcomes only if each unindexed command has one, because an earlier
  // release may have passed on only some of them.
  for (std::size_t at = 0; outcomes.size() == unindexed && at < unindexed;
       ++at) {
    state.commands[at].outcome = std::move(outcomes[at]);
  }
  state.count_bytes();
  return state;
}

std::string MachineState::encode(std::uint64_t last) const {
  // A cluster without a program writes nothing here, so that its snapshot has
  // only the keys.
  if (is_empty()) return "";
  std::string text;
  text.reserve(base_bytes + log_bytes + reply_bytes + 32 * replies.size() + 32);
  if (dump) text.append(kDumpMark + std::to_string(dump->size()) + "\n");
  if (dump) text.append(*dump);
  auto command = commands.begin();
  std::string outcomes;
  bool has_response = false;
  for (; command != commands.end() && command->index == 0; ++command) {
    if (command->outcome == kRefusedOutcome) continue;
    text.append(command->text).append("\n");
    add_line(outcomes, 0, command->outcome);
    has_response |= command->outcome != kAppliedOutcome;
  }
  text += "\n";
  if (has_response) text += outcomes;
  for (const auto& [index, reply] : replies) {
    if (command != commands.end() && index >= command->index) break;
    if (reply.size() <= kStoredReplyBytesMax) add_line(text, index, reply);
  }
  for (; command != commands.end() && command->index <= last; ++command) {
    const std::string& outcome = command->outcome;
    if (outcome != kRefusedOutcome) {
      add_line(text, command->index, "?" + entry_of(command->text));
    }
    if (!outcome.empty()) add_line(text, command->index, outcome);
  }
  return text;
}

std::size_t MachineState::position_of(std::uint64_t index) const {
  return static_cast<std::size_t>(
      std::ranges::lower_bound(commands, index, {}, &MachineCommand::index) -
      commands.begin());
}

MachineCommand* MachineState::find(std::uint64_t index) {
  const std::size_t at = position_of(index);
  const bool is_there = at < commands.size() && commands[at].index == index;
  return is_there && index != 0 ? &commands[at] : nullptr;
}

void MachineState::remember(std::uint64_t index, std::string reply) {
  const std::size_t bytes = reply.size();
  if (index == 0 || !replies.emplace(index, std::move(reply)).second) return;
  reply_bytes += bytes;
  // Never evict the latest reply, however large, because its client still
  // waits.
  while (replies.size() > kRepliesMax ||
         (reply_bytes > kReplyBytesMax && replies.size() > 1)) {
    forget(replies.begin()->first);
  }
}

void MachineState::forget(std::uint64_t index) {
  const auto reply = replies.extract(index);
  if (!reply.empty()) reply_bytes -= reply.mapped().size();
}

void MachineState::fold(std::size_t count,
                        std::string new_dump,
                        bool is_command) {
  forget_indexes(count);
  commands.erase(commands.begin(),
                 commands.begin() + static_cast<std::ptrdiff_t>(count));
  if (is_command) {
    commands.push_front(
        {.text = std::move(new_dump), .outcome = std::string(kAppliedOutcome)});
  } else {
    dump = std::move(new_dump);
  }
  count_bytes();
}

void MachineState::forget_indexes(std::size_t count) {
  for (std::size_t at = 0; at < count; ++at) {
    MachineCommand& command = commands[at];
    votes.forget(std::exchange(command.index, 0));
    if (command.outcome == kAssumedOutcome) command.outcome = kAppliedOutcome;
  }
  count_bytes();
}

void MachineState::add(MachineCommand command) {
  (command.index == 0 ? base_bytes : log_bytes) += bytes_of(command);
  commands.push_back(std::move(command));
}

void MachineState::count_bytes() {
  base_bytes = dump ? dump->size() : 0;
  log_bytes = 0;
  for (const MachineCommand& command : commands) {
    (command.index == 0 ? base_bytes : log_bytes) += bytes_of(command);
  }
}

}  // namespace raft
