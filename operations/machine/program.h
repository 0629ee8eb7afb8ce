// One process of a user's program, as its node sees it. Two protocols implement
// this: JSON lines (json_program.h) and plain lines (line_program.h).
//
// Each call waits for the program. A UserProgram belongs to one thread.
#pragma once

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
    kUnclear,  // perhaps: it was killed, or had several requests
    kAfter,  // it has responded to this request, and then ended
    kEarlier,  // it has ended after the response before
    kOutside,  // no request is at fault, and a new process may do better
    kDeclined,  // the program says that it cannot do this, and goes on
    kStop,  // the node stops, and waits no longer
    kOvertaken,  // another leader has decided these commands
  };

  Cause cause = kRequest;
  std::string why = {};  // part of a line: "the program exited with status 1"
};

using Response = tl::expected<std::string, ProgramFailure>;

inline tl::unexpected<ProgramFailure> failed(ProgramFailure::Cause cause,
                                             std::string why) {
  return tl::make_unexpected(ProgramFailure{cause, std::move(why)});
}

// What the log says of the commands that a program gets.
enum class CommandTurn {
  kReplay,  // they are accepted, so they may take any time
  kAssumed,  // see kAssumedOutcome
  kAhead,  // nothing yet
};

// The end of a dump's trial, in which a second process loads it. Commands wait
// meanwhile, and that process may hang. It has `base_ms`, and ten times as long
// as the dump took, because a large state is slow to load.
inline Deadline trial_deadline(std::int64_t base_ms, TimePoint dump_began) {
  return deadline_in_ms(base_ms) + 10 * (Clock::now() - dump_began);
}

class UserProgram {
 public:
  virtual ~UserProgram() = default;

  // The responses to the first commands, at least to one. Only the last
  // response can be a failure. The program has survived each command that has a
  // response, as far as that can be seen: it has gone on to the next request.
  virtual std::vector<Response> apply(
      const std::vector<std::string_view>& commands, CommandTurn turn) = 0;

  virtual Response query(const std::string& text) = 0;

  // The response is a dump: the program's whole state. `earlier` is the dump
  // that this process got as its first command; empty if there was none.
  virtual Response snapshot(std::string_view earlier) = 0;

  // Loads a dump. With `trial_end`, this is a trial: it fails at that time, and
  // goes on while the node stops.
  // REQUIRES: this is the first request.
  virtual Response restore(const std::string& dump,
                           std::optional<Deadline> trial_end) = 0;

  // The same, with a trial that has no time limit.
  Response restore(const std::string& dump, bool is_trial) {
    return restore(dump,
                   is_trial ? std::optional(Deadline::max()) : std::nullopt);
  }

  // Watches the program for a moment, and gives it no request. The failure is
  // kEarlier if it ends by itself. Afterwards the process is of no further use.
  virtual std::optional<ProgramFailure> end_without_request() = 0;
};

// What all processes of a program have in common.
struct ProgramKind {
  std::function<std::unique_ptr<UserProgram>()> start = {};
  bool is_plain = false;  // then a command is one line, and a dump is a command
  bool has_dump = true;  // false: the commands are all of its state
  std::int64_t trial_ms = 0;  // see trial_deadline()
};

}  // namespace raft
