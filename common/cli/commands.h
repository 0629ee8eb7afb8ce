// The table of the client's commands, which all stages share.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "common/program/options.h"

namespace raft {

// Describes a command in the same way as an option: by its usage, such as "put
// K V", its help text, and its first stage.
struct CommandSpec : OptionSpec {
  std::size_t arguments_min = 0;
  std::vector<std::string> options = {};  // its specific options, like "ttl-s"
  std::size_t arguments_more = 0;  // how many further arguments are allowed
};

// The commands that a client of `stage` has, each with its help for that stage.
std::vector<CommandSpec> client_commands(const std::string& stage);

// Lists the commands that take `option`, as in "put, cas and lock". Returns ""
// if all commands take it, or none.
std::string commands_with(const std::string& option);

// Checks `command`, a name and its arguments, against `stage` and the options
// `given`. Returns a one-line error that also says what to do, or "" if the
// command is valid. REQUIRES: `command` is not empty.
std::string command_complaint(const std::string& stage,
                              const Options& given,
                              const std::vector<std::string>& command);

}  // namespace raft
