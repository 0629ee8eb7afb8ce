#include "common/cli/show.h"

#include <cstdio>
#include <unistd.h>

#include "common/escapes.h"
#include "common/files/text_file.h"
#include "common/program/output.h"

namespace raft {
namespace {

// A message may quote a key, a value, or a replicated program's response.
void print_message(const char* kind, const std::string& message) {
  std::fprintf(
      stderr, "%s: %s\n", kind, with_escaped_controls(message).c_str());
}

// Prints JSON or a table. Another program gets it exactly.
void print_report(const std::string& text) {
  print_line(isatty(STDOUT_FILENO) ? with_escaped_controls(text) : text);
}

// Prints a command's only value. Another program gets it exactly.
void print_value(const std::string& value) {
  const bool would_control_terminal =
      isatty(STDOUT_FILENO) && with_escaped_controls(value) != value;
  print_line(would_control_terminal ? quoted_as_in_c(value) : value);
}

// A blank value is quoted, too, because an empty line stands for a deletion.
void print_watched_value(const std::string& value) {
  const bool is_blank = value.find_first_not_of(' ') == std::string::npos;
  print_line(is_blank ? quoted_as_in_c(value) : quoted_if_odd(value));
}

// Prints nothing for a write to the store.
void print_result(const Reply& reply, const ClientOptions& options) {
  const std::string& command = options.command[0];
  const std::string& result = reply.value ? *reply.value : reply.json;
  if (command == "list" || options.prefix) {
    for (const auto& [key, value] : reply.entries) {
      print_line(quoted_if_odd(key) + '\t' + quoted_if_odd(value));
    }
  } else if (command == "watch") {
    print_watched_value(result);
  } else if (command == "get" || command == "run" || command == "ask") {
    print_value(result);
  } else if (command == "status" || command == "snapshot" ||
             command == "members") {
    print_report(result);
  }
}

}  // namespace

int show(const Reply& reply, const ClientOptions& options) {
  const bool is_done = reply.outcome == Outcome::kDone;
  if (is_done && !reply.message.empty()) print_message("note", reply.message);
  // If the backup has gone to stdout, any further output there would corrupt
  // it.
  if (is_done && is_stdout(options.output_file))
    return exit_status(Outcome::kDone);
  if (options.json && !reply.json.empty()) {
    print_report(reply.json);
  } else if (is_done) {
    print_result(reply, options);
  } else {
    print_message("error", reply.message);
  }
  return exit_status(reply.outcome);
}

}  // namespace raft
