// main() of the tests that a learner writes in a hunt. trials.py runs the
// program and reads its output. The linker finds this main() before the one in
// test_main.cc.
//
//   program                    prints the name of each test
//   program run NAME...        runs these tests, each in a child process
//   program find NAME...       as run, but hunt 7 does not shrink a failure
//   program announce NAME...   as run, but leaders announce commits at once:
//                              see cluster.cc
//   program lie NAME...        as run, but with random results: see trial.h
//
// Nothing catches an exception. So when a test fails, the stack trace still has
// the learner's lines, and the nodes still exist and can be printed.
#include <array>
#include <cppunit/Exception.h>
#include <cppunit/Test.h>
#include <cppunit/TestResult.h>
#include <cppunit/extensions/TestFactoryRegistry.h>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <exception>
#include <execinfo.h>
#include <map>
#include <string>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/check.h"
#include "learn/hunts/trial.h"

namespace raft::hunt {
namespace {

constexpr int kStackFramesMax = 64;
constexpr std::uint64_t kLyingRuns = 50;

const std::map<std::string, TrialMode> kModes = {
    {"run", TrialMode::kRun},
    {"find", TrialMode::kFind},
    {"announce", TrialMode::kAnnounce},
    {"lie", TrialMode::kLie}};

// Prints the stack, and ends the process by the signal. The first line is the
// same as in ../practice/fault.cc, which does this for SIGSEGV.
void print_stack_trace(int signal) {
  std::array<void*, kStackFramesMax> frames{};
  std::fputs("practice: fault at\n", stderr);
  backtrace_symbols_fd(
      frames.data(), backtrace(frames.data(), kStackFramesMax), STDERR_FILENO);
  std::signal(signal, SIG_DFL);
  std::raise(signal);
}

// Handles an uncaught exception.
[[noreturn]] void report_exception() {
  try {
    if (std::current_exception()) throw;
  } catch (const CppUnit::Exception& failed) {
    const CppUnit::SourceLine place = failed.sourceLine();
    end_test(place.fileName() + ":" + std::to_string(place.lineNumber()) +
             ": Assertion failed:\n" + failed.message().details());
  } catch (const std::exception& error) {
    end_test(std::string("An exception is not caught: ") + error.what());
  } catch (...) {
    end_test("An exception is not caught.");
  }
  std::abort();
}

// Runs the test in a child process, and returns whether it has passed. `seed`
// determines the random results in the "lie" mode.
bool passes(CppUnit::Test& test, std::uint64_t seed) {
  // A flag in memory shared with the child. The exit status alone is not
  // enough, because a test may call exit(0).
  static bool& has_returned = *static_cast<bool*>(mmap(
      nullptr, 1, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0));
  has_returned = false;
  const pid_t child = fork();
  CHECK(child >= 0);
  if (child == 0) {
    liars_seed = seed;
    CppUnit::TestResult result;
    // Without its protector, CppUnit does not catch exceptions.
    result.popProtector();
    test.run(&result);
    has_returned = true;
    _exit(0);
  }
  int status = 0;
  CHECK(waitpid(child, &status, 0) == child);
  if (WIFSIGNALED(status) && WTERMSIG(status) != SIGABRT) {
    std::printf("%s\n", strsignal(WTERMSIG(status)));
  } else if (WIFEXITED(status) && !has_returned) {
    std::printf("The test has called exit().\n");
  }
  return has_returned;
}

bool passes_despite_lies(CppUnit::Test& test) {
  for (std::uint64_t seed = 1; seed <= kLyingRuns; ++seed) {
    if (!passes(test, seed)) return false;
  }
  return true;
}

}  // namespace
}  // namespace raft::hunt

// fatal() in the code under test calls _Exit(). This replacement aborts
// instead, so that the stack trace shows the learner's line.
extern "C" void _Exit(int) noexcept {
  std::abort();
}

int main(int argc, char** argv) {
  using namespace raft::hunt;
  // Use a single unbuffered stream, so that all output appears in order.
  dup2(STDOUT_FILENO, STDERR_FILENO);
  std::setvbuf(stdout, nullptr, _IONBF, 0);
  std::set_terminate(report_exception);
  for (int signal : {SIGABRT, SIGFPE, SIGILL, SIGXCPU}) {
    std::signal(signal, print_stack_trace);
  }
  CppUnit::Test* all = CppUnit::TestFactoryRegistry::getRegistry().makeTest();
  for (int i = 0; argc == 1 && i < all->getChildTestCount(); ++i) {
    std::printf("\nhunt: test %s\n", all->getChildTestAt(i)->getName().c_str());
  }
  for (int i = 2; i < argc; ++i) {
    std::printf("\nhunt: test %s\n", argv[i]);
    CppUnit::Test& test = *all->findTest(argv[i]);
    trial_mode = kModes.at(argv[1]);
    const bool is_lie = trial_mode == TrialMode::kLie;
    if (is_lie ? passes_despite_lies(test) : passes(test, /*seed=*/0)) {
      std::printf("\nhunt: passed\n");
    }
  }
  return 0;
}
