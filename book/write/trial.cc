// The parts of a page's test program besides the suites: the simulator's entry
// point, a minimal runtime for its exceptions, and the trace (the "tape"),
// which goes to trial.js instead of a file. The trace records calls into a
// RaftNode's methods: each tick, received message and taken Output is a "call".
#include <cstdio>
#include <cstdlib>
#include <typeinfo>

#include "tests/sim/run/sim.h"
#include "tests/support/test.h"

// Returns after how many calls the trace ends: 0 for never, below 0 for no
// trace. The tracing code reads its settings from the environment, and opens a
// file, so getenv() and fopen() are replaced. trial.js reads descriptor 9.
extern "C" OF_PAGE("tape") int calls_max();
extern "C" char* getenv(const char* name) {
  static std::string text;
  const bool is_limit = std::string_view(name) == "PRACTICE_CALLS";
  text = std::to_string(calls_max());
  return text[0] == '-' || (is_limit && text == "0") ? nullptr : text.data();
}
namespace std {
inline FILE* open_tape() {
  return fdopen(9, "w");
}
// The tracing code also installs a handler for SIGABRT. WebAssembly has no
// signals, so this and the macro below only let that line compile.
inline void signal(int, void (*)(int)) {}
}  // namespace std
#define SIGABRT 0
#define fopen(name, mode) open_tape()
#include "learn/practice/trace_recorder.cc"
#include "tests/sim/run/node_calls.cc"

extern "C" __attribute__((export_name("calls"))) unsigned calls_so_far() {
  return static_cast<unsigned>(raft::calls.count);
}

static std::uint32_t current_seed = 0;
static std::string faults;  // the faults to inject; empty for all

// Resizes `faults` and returns its address, so that trial.js can fill it.
extern "C" __attribute__((export_name("room"))) char* room(std::size_t size) {
  faults.resize(size);
  return faults.data();
}

extern "C" __attribute__((export_name("sim"))) void run_seed(
    std::uint32_t seed) {
  raft::SimOptions options{.seed = current_seed = seed};
  // The simulator's option --only turns all other faults off.
  if (!faults.empty()) set_option(options, "--only", faults);
  raft::Sim(options).run();
}

// The code that clang generates for a `catch` calls these. Each `try` here has
// one `catch`, so the first handler is always selected.
extern "C" {
struct {
  void* landing_pad = nullptr;
  void* table = nullptr;
  int selector = 1;
} __wasm_lpad_context;
int _Unwind_CallPersonality(void*) {
  return 0;
}
void* __cxa_allocate_exception(std::size_t size) noexcept {
  return std::malloc(size);
}
void __cxa_free_exception(void*) noexcept {}
void* __cxa_begin_catch(void* thrown) noexcept {
  return thrown;
}
void __cxa_end_catch() {}
// Only the standard library's streams and containers throw again, and no
// simulated crash passes through them.
[[noreturn]] void __cxa_rethrow() {
  raft::fail("It throws an exception.");
}
[[noreturn]] void __cxa_throw(void* thrown,
                              std::type_info* type,
                              void (*)(void*)) {
  // Nobody catches a Violation: it ends the run.
  if (std::string_view(type->name()).ends_with("ViolationE")) {
    const auto& violation = *static_cast<raft::Violation*>(thrown);
    raft::fail(raft::verdict_of(current_seed, violation) + ": " +
               violation.detail);
  }
  // Only the crash of a simulated process is caught.
  if (!std::string_view(type->name()).ends_with("SimCrashE")) {
    raft::fail("It throws an exception.");
  }
  __builtin_wasm_throw(0, thrown);
}
}

// The tag by which WebAssembly tells C++'s exceptions from others. From version
// 22 on, clang leaves it to its runtime library, but Debian's lacks it.
#if __clang_major__ >= 22
asm(".globl __cpp_exception\n"
    ".tagtype __cpp_exception i32\n"
    "__cpp_exception:\n");
#endif
