// Implements rehearsal.h with fork(). A rehearsal happens in a child process,
// which is ended if one of its steps does not finish.
#include <array>
#include <atomic>
#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <new>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/check.h"
#include "learn/playground/rehearsal.h"

namespace raft::playground {
namespace {

// A step takes milliseconds, so a step that lasts a whole period of either
// timer is stuck. The first timer detects an endless loop. It counts the
// child's own CPU time, so a busy machine can't trip it. The second timer
// detects a function that blocks forever.
constexpr timeval kComputingPeriod = {.tv_sec = 0, .tv_usec = 500'000};
constexpr timeval kWaitingPeriod = {.tv_sec = 10, .tv_usec = 0};

constexpr char kEndlessLoop[] =
    "is stopped: one of its functions does not return.";

constexpr int kLoopStatus = 124;  // the exit status of a child that is stuck
constexpr std::size_t kLastLineBytesMax = 400;

// The child's progress, in memory that it shares with its parent.
struct Progress {
  std::atomic<Step> step = kNoStep;
  std::atomic<std::uint64_t> count = 0;  // of all steps, also of kNoStep
  std::atomic<bool> is_done = false;
};

Progress& progress() {
  static void* const memory = mmap(nullptr,
                                   sizeof(Progress),
                                   PROT_READ | PROT_WRITE,
                                   MAP_SHARED | MAP_ANONYMOUS,
                                   /*fd=*/-1,
                                   /*offset=*/0);
  CHECK(memory != MAP_FAILED);
  static Progress* const shared = new (memory) Progress();
  return *shared;
}

// Handles both timers. Exits if no step has begun since this timer last fired.
void end_if_stuck(int signal) {
  static std::array<std::uint64_t, 2> counts_before = {};
  std::uint64_t& before = counts_before[signal == SIGPROF ? 0 : 1];
  if (before == progress().count) std::_Exit(kLoopStatus);
  before = progress().count;
}

// Prepares the child: redirects its standard error to the descriptor `errors`,
// turns core dumps off, and starts the timers.
void prepare_child(int errors) {
  dup2(errors, STDERR_FILENO);
  dup2(open("/dev/null", O_WRONLY), STDOUT_FILENO);
  const rlimit no_core_dump = {};
  setrlimit(RLIMIT_CORE, &no_core_dump);
  std::signal(SIGPROF, end_if_stuck);
  std::signal(SIGALRM, end_if_stuck);
  const itimerval computing = {kComputingPeriod, kComputingPeriod};
  const itimerval waiting = {kWaitingPeriod, kWaitingPeriod};
  setitimer(ITIMER_PROF, &computing, nullptr);
  setitimer(ITIMER_REAL, &waiting, nullptr);
}

// Reads to the end, and returns the beginning of the last line.
std::string last_line_of(int descriptor) {
  std::string line;
  bool has_ended = false;
  std::array<char, 4096> bytes{};
  for (ssize_t count = 0;
       (count = read(descriptor, bytes.data(), bytes.size())) > 0;) {
    for (const char byte : std::string_view(bytes.data(), std::size_t(count))) {
      if (has_ended) line.clear();
      has_ended = byte == '\n';
      if (!has_ended && line.size() < kLastLineBytesMax) line += byte;
    }
  }
  return line;
}

// Returns the words that follow the node's name in the report. `status` is from
// waitpid().
std::string describe_death(int status, const std::string& last_line) {
  if (WIFEXITED(status)) {
    const bool is_loop = WEXITSTATUS(status) == kLoopStatus;
    return is_loop ? kEndlessLoop : crash_after(last_line);
  }
  switch (WTERMSIG(status)) {
    case SIGABRT:
      return crash_after(last_line);
    case SIGSEGV:
    case SIGBUS:
      return "crashes: it uses memory that is not its own.";
    case SIGFPE:
      return "crashes: it divides by zero.";
    default:
      return "crashes.";
  }
}

}  // namespace

void note_step(Step step) {
  progress().step = step;
  ++progress().count;
}

std::optional<Death> rehearse(const std::function<void()>& work) {
  progress().is_done = false;
  std::array<int, 2> errors{};
  if (pipe(errors.data()) != 0) fatal("can't make a pipe");
  const pid_t child = fork();
  if (child < 0) fatal("can't start a process");
  if (child == 0) {
    close(errors[0]);
    prepare_child(errors[1]);
    work();
    progress().is_done = true;
    std::_Exit(0);
  }
  close(errors[1]);
  const std::string last_line = last_line_of(errors[0]);
  close(errors[0]);
  int status = 0;
  CHECK(waitpid(child, &status, 0) == child);
  if (progress().is_done) return std::nullopt;
  return Death{.step = progress().step,
               .how = describe_death(status, last_line)};
}

}  // namespace raft::playground
