#include "operations/machine/present_responses.h"

#include <map>
#include <utility>

#include "common/files/files.h"
#include "common/logging.h"
#include "common/program/service.h"
#include "common/store/state_machine.h"
#include "operations/machine/excerpt.h"
#include "operations/machine/executor.h"
#include "operations/machine/machine_state.h"
#include "operations/machine/outcomes.h"
#include "operations/machine/try_out.h"

namespace raft {
namespace {

std::string in_words(const std::string& outcome) {
  if (outcome == kRefusedOutcome) return "rejected";
  return outcome.starts_with('=') ? excerpt(outcome.substr(1)) : "accepted";
}

// Resets the outcome of each accepted command, except for a dump, so that the
// program decides it again. Returns the previous outcomes, by position.
std::map<std::size_t, std::string> reopen(MachineState& state,
                                          const ProgramKind& kind) {
  std::map<std::size_t, std::string> before;
  for (std::size_t at = 0; at < state.commands.size(); ++at) {
    MachineCommand& command = state.commands[at];
    const bool is_dump =
        at == 0 && command.index == 0 && kind.is_plain && kind.has_dump;
    if (is_dump || command.outcome.empty()) continue;
    if (command.outcome == kRefusedOutcome) continue;
    before[at] = std::exchange(command.outcome, kAssumedOutcome);
  }
  return before;
}

}  // namespace

Result<std::uint32_t> accept_present_responses(const ProgramKind& kind,
                                               std::string& state) {
  MachineState decoded = MachineState::decode(state);
  const std::map<std::size_t, std::string> before = reopen(decoded, kind);
  std::map<const MachineCommand*, std::string> present;
  Executor executor(kind, decoded, [&](const auto& command, const auto& reply) {
    present[&command] = outcome_of(reply);
  });
  if (auto ran = executor.catch_up_and_confirm(); !ran) {
    return std::unexpected(ran.error());
  }
  std::size_t differences = 0;
  std::string changes;
  for (const auto& [at, old] : before) {
    MachineCommand& command = decoded.commands[at];
    const bool is_rejected = command.outcome == kRefusedOutcome;
    const std::string now = is_rejected ? command.outcome : present[&command];
    const bool differs = is_rejected || (old.starts_with('=') && old != now);
    command.outcome = now;
    if (now != old) add_line(changes, at, now);
    if (!differs) continue;
    ++differences;
    log_warning("difference: the program's response to " + name_of(command) +
                " was " + in_words(old) + ", and is now " + in_words(now));
  }
  log_warning("accepting the program's present responses; commands: " +
              std::to_string(before.size()) +
              ", differences: " + std::to_string(differences));
  state = decoded.encode(UINT64_MAX);
  return crc32(changes);
}

std::uint32_t revise_backup(const ServerOptions& options, std::string& state) {
  if (!options.accepts_responses) return 0;
  Supervision supervision;
  const auto kind = try_out(options, supervision);
  if (!kind) refuse("cannot restore: " + kind.error().message);
  const auto checksum = accept_present_responses(*kind, state);
  if (checksum) return *checksum;
  refuse("cannot restore, and nothing was changed: " +
         checksum.error().message);
}

}  // namespace raft
