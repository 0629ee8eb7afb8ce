// Says where a learner's function has ended its process, by a crash or by a
// call that fails a CHECK: each kit links it, and faults.py reads its line.
#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <execinfo.h>
#include <unistd.h>

namespace {

constexpr int kFramesMax = 32;

// tape.cc has a handler of its own.
void (*earlier_on_abort)(int) = SIG_DFL;

// The places of the calls, the last one first.
void say_where(int number) {
  std::array<void*, kFramesMax> frames{};
  std::fputs("practice: fault at\n", stderr);
  backtrace_symbols_fd(
      frames.data(), backtrace(frames.data(), kFramesMax), STDERR_FILENO);
  if (number == SIGABRT && earlier_on_abort != SIG_DFL) {
    earlier_on_abort(number);
  }
  // The same signal follows, and ends the process.
  std::signal(number, SIG_DFL);
}

// A function that calls itself for ever leaves no room on the usual stack.
const bool is_watched = [] {
  static std::array<char, 1 << 16> room;
  const stack_t stack{
      .ss_sp = room.data(), .ss_flags = 0, .ss_size = room.size()};
  sigaltstack(&stack, nullptr);
  struct sigaction action = {};
  action.sa_handler = say_where;
  action.sa_flags = SA_ONSTACK;
  sigaction(SIGSEGV, &action, nullptr);
  // Only tests ask for this. A server must end with the words of its CHECK.
  if (std::getenv("PRACTICE_ALL_FAULTS") != nullptr) {
    earlier_on_abort = std::signal(SIGABRT, say_where);
    for (const int number : {SIGILL, SIGTRAP, SIGFPE}) {
      std::signal(number, say_where);
    }
  }
  return true;
}();

}  // namespace
