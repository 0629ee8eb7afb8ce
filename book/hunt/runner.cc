// Runs a learner's tests in a web page, as learn/hunts/runner.cc does in a
// terminal. hunt_program.js creates a WebAssembly instance for each test, and
// calls the exported functions.
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <new>
#include <string>
#include <string_view>
#include <typeinfo>
#include <vector>

#include "learn/hunts/assertion.h"
#include "learn/hunts/trial.h"

// Declares a function that the page's JavaScript implements.
#define OF_PAGE(name) [[clang::import_module("page"), clang::import_name(name)]]

// Ends the test, and records the call stack.
extern "C" OF_PAGE("end") [[noreturn]] void end_in_page();
// Ends the test, and reports that it has called exit().
extern "C" OF_PAGE("exit") [[noreturn]] void exit_in_page();
// Ends the test if its time is up.
extern "C" OF_PAGE("check_time") void check_time();

namespace raft::hunt {
namespace {

constexpr unsigned kBranchesPerCheck = 256;

// A TEST() of the learner. Registration, below, records it at startup.
struct Registered {
  const char* name = "";
  Test* (*make)() = nullptr;
};

std::vector<Registered>& tests() {
  static std::vector<Registered> all;
  return all;
}

// Runs before the constructors of the learner's global variables, which may
// print or allocate.
[[gnu::constructor(101)]] void prepare() {
  std::setvbuf(stdout, nullptr, _IONBF, 0);
  std::set_new_handler([] {
    std::puts("An exception is not caught: std::bad_alloc");
    std::abort();
  });
}

}  // namespace

// Prints a line for each test, in the order of the indexes that run() takes.
[[clang::export_name("print_names")]] void print_names() {
  for (const Registered& test : tests()) std::printf("\nhunt: %s", test.name);
}

// Runs the test with this index. With `announces`, leaders announce each commit
// at once. With a seed other than 0, the nodes give random false answers: see
// learn/hunts/trial.h.
[[clang::export_name("run")]] void run(std::size_t number,
                                       bool announces,
                                       unsigned seed) {
  if (announces) trial_mode = TrialMode::kAnnounce;
  if (seed != 0) trial_mode = TrialMode::kLie;
  liars_seed = seed;
  Test* test = tests()[number].make();
  test->setUp();
  test->runTest();
  test->tearDown();
  delete test;
}

}  // namespace raft::hunt

raft::Registration::Registration(const char* name, Test* (*make)()) {
  hunt::tests().push_back({name, make});
}

void CppUnit::Asserter::fail(const std::string& detail,
                             SourceLine place,
                             const std::string& message) {
  raft::hunt::end_test(std::string(place.file) + ":" +
                       std::to_string(place.line) + ": Assertion failed:\n- " +
                       detail + (message.empty() ? "" : "\n- " + message));
}

// These functions replace those of the C and C++ runtime libraries.
extern "C" {

// The compiler calls this at each branch: see COUNTED in compiler.js.
[[clang::no_sanitize("coverage")]] void __sanitizer_cov_trace_pc() {
  static unsigned branches = 0;
  if (++branches % raft::hunt::kBranchesPerCheck == 0) check_time();
  // WebAssembly allows writes to address 0, and -fsanitize=null ignores
  // volatile values. So this detects a write through a null pointer afterwards.
  if (*static_cast<volatile int*>(nullptr) != 0) __builtin_trap();
}

void abort() {
  end_in_page();
}

void exit(int) {
  exit_in_page();
}

// The core's fatal() ends here.
void _Exit(int) {
  end_in_page();
}

void __assert_fail(const char* claim, const char* file, int line, const char*) {
  std::printf("%s:%d: Assertion `%s' failed.\n", file, line, claim);
  end_in_page();
}

void* __cxa_allocate_exception(std::size_t size) noexcept {
  return std::malloc(size);
}

// Nothing can be caught here. Only the standard library's exceptions are known
// to have a what(). Their mangled names begin with "St".
void __cxa_throw(void* thrown, std::type_info* type, void (*)(void*)) {
  const std::string_view name = type->name();
  if (!name.starts_with("St")) {
    raft::hunt::end_test("An exception is not caught.");
  }
  raft::hunt::end_test(std::string("An exception is not caught: ") +
                       static_cast<std::exception*>(thrown)->what());
}
}
