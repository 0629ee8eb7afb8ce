// Tells whether a program sleeps until its next input, without sending it any.
// Linux shows the system call of each sleeping thread in /proc, to a process
// that may trace it. Where it does not, no program is ever seen waiting.
//
// Belongs to one thread.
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
    // A thread sleeps in read() on the input, or in an event loop's wait. In a
    // pipeline, such as `tee log | program`, this holds for each part.
    kWaiting,
    kBroken,  // a later part of the pipeline has ended
  };

  // `input` and `output` are our descriptors of the program's stdin and stdout.
  InputWatch(pid_t pid, int input, int output);

  State state();

 private:
  using FileId = std::pair<dev_t, ino_t>;

  // The thread that last waited in one part of a pipeline.
  struct Reader {
    std::string thread = {};  // its folder in /proc
    int misses = 0;  // since then
  };

  bool is_waiting(Reader& reader, const FileId& input) const;

  const pid_t pid_;
  const FileId input_;
  const FileId output_;
  std::array<Reader, 8> readers_;
};

}  // namespace raft
