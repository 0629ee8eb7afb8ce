// Prints a backtrace when a learner's function crashes or makes a CHECK fail.
// Each program with a learner's code links this file (see kit.bzl), and
// faults.py turns the backtrace into a line of the learner's file.
#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <execinfo.h>
#include <unistd.h>

namespace {

constexpr int kFramesMax = 32;

// The previous handler of SIGABRT: trace_recorder.cc installs one.
void (*previous_abort_handler)(int) = SIG_DFL;

// The signal handler. Prints the backtrace, the innermost call first.
void print_backtrace(int signal_number) {
  std::array<void*, kFramesMax> frames{};
  std::fputs("practice: fault at\n", stderr);
  backtrace_symbols_fd(
      frames.data(), backtrace(frames.data(), kFramesMax), STDERR_FILENO);
  if (signal_number == SIGABRT && previous_abort_handler != SIG_DFL) {
    previous_abort_handler(signal_number);
  }
  // The signal is raised again after the return, and then ends the process.
  std::signal(signal_number, SIG_DFL);
}

// Installs the handler before main() begins. The handler gets a stack of its
// own, because endless recursion leaves no room on the usual one.
const bool is_handler_installed = [] {
  static std::array<char, 1 << 16> memory;
  const stack_t stack{
      .ss_sp = memory.data(), .ss_flags = 0, .ss_size = memory.size()};
  sigaltstack(&stack, nullptr);
  struct sigaction action = {};
  action.sa_handler = print_backtrace;
  action.sa_flags = SA_ONSTACK;
  sigaction(SIGSEGV, &action, nullptr);
  // Only tests set this variable. In a server, the message of a failed CHECK
  // must stay the last output.
  if (std::getenv("PRACTICE_ALL_FAULTS") != nullptr) {
    previous_abort_handler = std::signal(SIGABRT, print_backtrace);
    for (const int signal_number : {SIGILL, SIGTRAP, SIGFPE}) {
      std::signal(signal_number, print_backtrace);
    }
  }
  return true;
}();

}  // namespace
