// Tells whether a program is blocked waiting for input, without sending it any.
// Linux shows the system call of each sleeping thread in /proc, but only to a
// process that may trace the thread. Without that permission, a program always
// appears busy.
//
// Not thread-safe.
#pragma once

#include <array>
#include <string>
#include <sys/types.h>
#include <utility>

namespace raft {

class InputWatch {
 public:
  enum State {
    kBusy,
    // A thread of the program is blocked on its input, in read() or in an event
    // loop. In a pipeline, such as `tee log | program`, this holds for each
    // part.
    kWaiting,
    kBroken,  // a later part of the pipeline has ended
  };

  // `input` and `output` are our descriptors of the program's stdin and stdout.
  InputWatch(pid_t pid, int input, int output);

  State state();

  // Whether the program will certainly do nothing until it gets more input:
  // each of its threads is blocked in a read() of that input, or waits for a
  // child process.
  bool needs_input() const;

 private:
  using FileId = std::pair<dev_t, ino_t>;

  // The thread that was last seen waiting for input in one part of a shell
  // pipeline.
  struct Reader {
    std::string thread = {};  // its folder in /proc
    int misses = 0;  // checks in a row that did not find it waiting
  };

  bool is_waiting(Reader& reader, const FileId& input) const;

  const pid_t pid_;
  const FileId input_;
  const FileId output_;
  std::array<Reader, 8> readers_;
};

}  // namespace raft
