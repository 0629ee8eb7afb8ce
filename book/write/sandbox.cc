// Implements tests/kernel/sandbox.h for a web page, together with trial.js.
// Each test has its own WebAssembly instance, so a crash or a missing system
// call simply ends the test.
#include "tests/kernel/sandbox.h"

#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "book/write/suite.h"

// The first calls act(what), and the second returns from that call at once. A
// JavaScript exception unwinds WebAssembly's frames, in place of longjmp().
extern "C" OF_PAGE("attempt") void attempt_in_page(void (*act)(void*),
                                                   void* what);
extern "C" OF_PAGE("abandon") [[noreturn]] void abandon_in_page();
// Ends the test without a verdict. `text` names what the simulated kernel
// lacks.
extern "C" OF_PAGE("lack")
    [[noreturn]] void lack(const char* text, std::size_t size);
// Discards the output so far, and tells the page that the test makes progress.
extern "C" OF_PAGE("begin_trial") void begin_trial();

// Not null if the learner has a thread_local variable: see linux/two_threads.h.
extern "C" [[gnu::weak]] char __start_per_thread[];

// A web page has no environment variables.
extern "C" char* getenv(const char*) {
  return nullptr;
}

namespace raft::simulated {

static bool is_second_thread = false;

End run_in_sandbox(const std::function<void()>& job, std::string&) {
  job();
  renew_time_limit();
  return End::kReturned;
}

void leave_the_model(const char* missing) {
  lack(missing, std::strlen(missing));
}

void renew_time_limit() {
  std::fflush(stdout);
  begin_trial();
}

// Here, any memory is shared.
void* share(std::size_t bytes) {
  return std::calloc(bytes, 1);
}

// Runs the job on the only thread. If the learner has thread_local variables,
// the job is skipped: it would share them, and a right function would seem
// wrong.
void run_on_second_thread(const std::function<void()>& job) {
  if (__start_per_thread != nullptr) return;
  is_second_thread = true;
  job();
  is_second_thread = false;
}

// Is called for a mutex that is held. A real second thread would continue only
// later, when it can no longer interfere, so its job is abandoned.
void wait_for_lock() {
  if (is_second_thread) abandon();
  leave_the_model("a wait for a lock");
}

// The copy gives this function a stack frame. So its return resets the stack
// pointer, which abandoned frames have left too low.
void attempt(const std::function<void()>& job) {
  std::function<void()> copy = job;
  attempt_in_page([](void* what) { (*static_cast<decltype(copy)*>(what))(); },
                  &copy);
}

void abandon() {
  std::fflush(stdout);
  abandon_in_page();
}

// A web page has no signals, so nothing can ignore, handle or block SIGPIPE.
bool survives_sigpipe() {
  return false;
}

}  // namespace raft::simulated
