// The playground's engine as a program, which ./practice playground starts. For
// each line of commands on its standard input, it writes a line of JSON: see
// conversation.h. The output of a learner's function goes to the standard
// error.
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <string>
#include <unistd.h>

#include "learn/playground/conversation.h"

int main() {
  // Move the protocol to private descriptors, so that a learner's function can
  // neither read the commands nor print into the JSON.
  std::FILE* lines = fdopen(dup(STDIN_FILENO), "r");
  std::FILE* answers = fdopen(dup(STDOUT_FILENO), "w");
  dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
  dup2(STDERR_FILENO, STDOUT_FILENO);
  std::setvbuf(stdout, nullptr, _IONBF, 0);

  raft::playground::Conversation conversation;
  char* line = nullptr;
  std::size_t capacity = 0;
  for (ssize_t size = 0; (size = getline(&line, &capacity, lines)) > 0;) {
    const std::string answer =
        conversation.answer({line, static_cast<std::size_t>(size)});
    std::fprintf(answers, "%s\n", answer.c_str());
    std::fflush(answers);
  }
  std::free(line);
}
