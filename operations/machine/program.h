// One process of a user's program, as its node sees it. Two protocols implement
// this: JSON lines (json_program.h) and plain lines (line_program.h).
//
// Each call blocks while the program works. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/deadline.h"
#include "common/result.h"

namespace raft {

// Why a request has no response. Except after kDeclined, the process is of no
// further use.
struct ProgramFailure {
  enum Cause {
    kRequest,  // the program has failed at this request
    kUnclear,  // the cause is unclear: it was killed, or had several requests
    kAfter,  // it has responded to this request, and then failed
    kEarlier,  // it has failed after its previous response
    kOutside,  // no request is at fault, and a new process may do better
    kDeclined,  // the request has failed, but the program keeps running
    kStop,  // the node stops, and waits no longer
    kOvertaken,  // another leader has decided these commands
  };

  Cause cause = kRequest;
  std::string why = {};  // part of a line: "the program exited with status 1"
};

using Response = std::expected<std::string, ProgramFailure>;

inline std::unexpected<ProgramFailure> failed(ProgramFailure::Cause cause,
                                              std::string why) {
  return std::unexpected(ProgramFailure{cause, std::move(why)});
}

// Whether the log has already decided the commands that a program is given.
enum class CommandTurn {
  kReplay,  // they are accepted, so they may take any time
  kAssumed,  // see kAssumedOutcome
  kAhead,  // they are undecided, and the leader tries them first
};

// Returns the deadline of a dump's *trial*, in which a second process loads the
// dump to verify it. A deadline is needed because commands wait meanwhile, and
// that process may hang. It gets `base_ms` plus ten times as long as the dump
// took, because a large state is slow to load.
inline Deadline trial_deadline(std::int64_t base_ms, TimePoint dump_began) {
  return deadline_in_ms(base_ms) + 10 * (Clock::now() - dump_began);
}

// UserProgram::apply() returns once its responses have this size, because they
// are all in memory until the log has decided their commands.
inline constexpr std::size_t kResponseBytesPerCall = std::size_t{1} << 20;

class UserProgram {
 public:
  virtual ~UserProgram() = default;

  // Applies a prefix of `commands`, at least one, and returns the responses.
  // Only the last response can be a failure. As far as can be seen, the program
  // has survived each command that has a response: it has gone on to the next
  // request.
  virtual std::vector<Response> apply(
      const std::vector<std::string_view>& commands, CommandTurn turn) = 0;

  // Whether the program already has the commands after the prefix that apply()
  // has returned. Then the next call must be apply(), and begin with those.
  virtual bool has_more_responses() const { return false; }

  virtual Response query(const std::string& text) = 0;

  // The response is a dump: the program's whole state. `earlier` is the dump
  // that this process got as its first command; empty if there was none.
  virtual Response snapshot(std::string_view earlier) = 0;

  // Loads a dump. With `trial_end`, the load only verifies the dump: it times
  // out then, and gets extra time while the node stops (Wait::outlasts_stop).
  // REQUIRES: this is the first request.
  virtual Response restore(const std::string& dump,
                           std::optional<Deadline> trial_end) = 0;

  // Checks whether the program exits by itself, by watching it briefly without
  // sending a request. If it does, the failure's cause is kEarlier. Afterwards
  // the process is of no further use.
  virtual std::optional<ProgramFailure> end_without_request() = 0;
};

// Describes a user's program: how to start a process of it, and what its
// protocol supports.
struct ProgramKind {
  std::function<std::unique_ptr<UserProgram>()> start = {};
  bool is_plain = false;  // then a command is one line, and a dump is a command
  bool has_dump = true;  // if false, snapshots must keep all commands
  std::int64_t trial_ms = 0;  // see trial_deadline()
};

}  // namespace raft
