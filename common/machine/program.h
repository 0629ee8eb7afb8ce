// One process of a user's program, as its node sees it. Two protocols implement
// this: JSON lines (json_program.h) and plain lines (line_program.h).
//
// Each call waits for the program. A UserProgram belongs to one thread.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/result.h"

namespace raft {

// Why a request has no response. Except after kDeclined, the process is of no
// further use.
struct ProgramFailure {
  enum Cause {
    kRequest,  // the program has failed at this request
    kUnclear,  // perhaps: it was killed, or had several requests
    kEarlier,  // it has ended after the response before
    kOutside,  // no request is at fault, and a new process may do better
    kDeclined,  // the program says that it cannot do this, and goes on
    kStop,  // the node stops, and waits no longer
  };

  Cause cause = kRequest;
  std::string why = {};  // part of a line: "the program exited with status 1"
};

using Response = tl::expected<std::string, ProgramFailure>;

inline tl::unexpected<ProgramFailure> failed(ProgramFailure::Cause cause,
                                             std::string why) {
  return tl::make_unexpected(ProgramFailure{cause, std::move(why)});
}

class UserProgram {
 public:
  virtual ~UserProgram() = default;

  // The responses to the first commands, at least to one. Only the last
  // response can be a failure. `is_replay`: their outcome is decided, so they
  // may take any time.
  virtual std::vector<Response> apply(
      const std::vector<std::string_view>& commands, bool is_replay) = 0;

  virtual Response query(const std::string& text) = 0;

  // The response is a dump: the program's whole state. `earlier` is the dump
  // that this process got as its first command; empty if there was none.
  virtual Response snapshot(std::string_view earlier) = 0;

  // Loads a dump. REQUIRES: this is the first request.
  virtual Response restore(const std::string& dump) = 0;
};

// What all processes of a program have in common.
struct ProgramKind {
  std::function<std::unique_ptr<UserProgram>()> start = {};
  bool is_plain = false;  // then a command is one line, and a dump is a command
  bool has_dump = true;  // false: the commands are all of its state
};

}  // namespace raft
