// A child process: the nodes of a local cluster, and the programs that tests
// run.
//
// Unlike Poco::Process, it distinguishes an exit from a kill, can wait with a
// deadline, and starts with posix_spawn, which is safe in a process with
// threads. Belongs to one thread; a second one may call read_output(), and a
// third one read_error().
#pragma once

#include <map>
#include <optional>
#include <string>
#include <sys/types.h>
#include <vector>

#include "common/deadline.h"

namespace raft {

// How a process ended.
struct ExitStatus {
  int code = 0;  // the exit status, if no signal ended the process
  int signal = 0;  // the signal that ended it; 0 for an exit
  bool operator==(const ExitStatus&) const = default;
};

// "exited with status 1", "was killed by signal 9 (Killed)".
std::string describe(const ExitStatus& status);

struct Pipe {
  int read = -1;
  int write = -1;
};

// Both ends close on exec, so that no other child keeps them open.
Pipe make_pipe();

class ChildProcess {
 public:
  struct Spec {
    std::vector<std::string> command =
        {};  // the path of the program, arguments
    std::map<std::string, std::string> environment = {};  // added to ours
    // read_output() and read_error() get what the child writes to stdout and
    // stderr. Without these flags the child writes to our own.
    bool captures_stdout = false;
    bool captures_stderr = false;
    // The child reads from its stdin what write_input() sends; without this
    // flag, nothing. Makes our process ignore SIGPIPE.
    bool has_input = false;
    // What the child starts gets the same signals, and ends with it. Ctrl-C
    // reaches neither.
    bool leads_session = false;
    // read_pipe() gets what the child writes to the descriptor whose number it
    // finds in this environment variable; empty for none.
    std::string pipe_variable = {};
    // In place of the pipes above: these of ours are its descriptors 0, 1, 2
    // and so on, and it has no others.
    std::vector<int> descriptors = {};
  };

  // Starts the child. Ends our process if the program can't be started.
  explicit ChildProcess(const Spec& spec);

  // Kills the child if it still runs, and waits for its end.
  ~ChildProcess();

  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;

  pid_t pid() const { return pid_; }

  // Waits for output of the child, and appends it to `text`. False when the
  // child has closed the stream, usually by its end, or when `deadline` passes.
  bool read_output(std::string& text, Deadline deadline);
  bool read_error(std::string& text, Deadline deadline);

  // Appends to `text` what the child has written to its pipe, without waiting.
  // The pipe holds a megabyte; then the child waits.
  void read_pipe(std::string& text);

  // What the child writes to its pipe from now on fails.
  void close_pipe();

  // Sends `text` to the child's stdin; close_input() ends it.
  void write_input(const std::string& text);
  void close_input();

  // Does nothing when the child has been waited for.
  void send_signal(int signal);

  // Waits for the child's end; nothing when `deadline` passes first. May be
  // called again after the end.
  std::optional<ExitStatus> wait(Deadline deadline);

 private:
  pid_t pid_ = 0;
  bool leads_session_ = false;
  int input_ = -1;
  int output_ = -1;
  int error_ = -1;
  int pipe_ = -1;
  std::optional<ExitStatus> status_;
};

}  // namespace raft
