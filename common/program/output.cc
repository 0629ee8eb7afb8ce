#include "common/program/output.h"

#include <cstdio>
#include <poll.h>
#include <unistd.h>

#include "common/threads/helper_thread.h"

namespace raft {

void print_line(std::string_view text) {
  std::fwrite(text.data(), 1, text.size(), stdout);
  std::fputc('\n', stdout);
}

void end_with_reader() {
  // Without this thread, the program ends at its next output.
  start_detached_helper([] {
    pollfd output{.fd = STDOUT_FILENO, .events = 0, .revents = 0};
    while (::poll(&output, 1, -1) != 1) continue;
    ::_exit(0);
  });
}

int end_output(int status) {
  const bool is_written = std::fflush(stdout) == 0 && std::ferror(stdout) == 0;
  if (is_written) return status;
  std::fprintf(stderr,
               "error: not all of the output could be written%s\n",
               status == 0 ? "; the command itself was done" : "");
  return status == 0 ? kExitOutputLost : status;
}

}  // namespace raft
