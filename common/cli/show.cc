#include "common/cli/show.h"

#include <cstdio>

#include "common/files/text_file.h"
#include "common/program/output.h"

namespace raft {

int show(const Reply& reply, const ClientOptions& options) {
  const bool is_done = reply.outcome == Outcome::kDone;
  if (is_done && !reply.message.empty()) {
    std::fprintf(stderr, "note: %s\n", reply.message.c_str());
  }
  // If the backup has gone to stdout, any further output there would corrupt
  // it.
  if (is_done && is_stdout(options.output_file))
    return exit_status(Outcome::kDone);
  const std::string& command = options.command[0];
  const bool is_read = command == "get" || command == "watch" ||
                       command == "status" || command == "snapshot" ||
                       command == "members" || command == "run" ||
                       command == "ask";
  if (options.json && !reply.json.empty()) {
    print_line(reply.json);
  } else if (is_done && (command == "list" || options.prefix)) {
    for (const auto& [key, value] : reply.entries) {
      print_line(key + '\t' + value);
    }
  } else if (is_done && is_read) {
    print_line(reply.value.value_or(reply.json));
  } else if (!is_done) {
    std::fprintf(stderr, "error: %s\n", reply.message.c_str());
  }
  return exit_status(reply.outcome);
}

}  // namespace raft
