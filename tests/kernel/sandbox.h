// A child process in which no system call about sockets, files, threads or time
// can reach the real kernel unnoticed.
//
// calls_of_*.cc replace the calls that the model has. Any other one would act
// on a descriptor that does not exist, and a right function would seem wrong.
// So Linux is told to end the process at such a call (seccomp(2)).
//
// The judge needs nothing else from its host. book/write/sandbox.cc implements
// this header for a web page.
#pragma once

#include <cstddef>
#include <functional>
#include <string>

namespace raft::simulated {

enum class End { kReturned, kCrashed, kLeftTheModel };

// Runs `job` in a sandbox, and discards what it prints. With kLeftTheModel,
// `missing` names what the model lacks. REQUIRES: no other thread.
End run_in_sandbox(const std::function<void()>& job, std::string& missing);

// Whether the sandbox can catch the system calls that are not simulated. It
// can't without seccomp, or with the address or thread sanitizer, which make
// system calls of their own.
bool can_confine();

// Ends the job with kLeftTheModel. REQUIRES: the job runs in a sandbox.
[[noreturn]] void leave_the_model(const char* missing);

// Gives the job one second of CPU time from now. If the job uses that up, it
// counts as crashed.
void renew_time_limit();

// Memory that is zero at first, and that later sandboxes share with the caller.
void* share(std::size_t bytes);

// Returns when a second thread has run `job`. In a sandbox, a job that would
// wait for a lock has left the model.
void run_on_second_thread(const std::function<void()>& job);

// Runs `job` until it returns or calls abandon(), which runs no destructor. An
// exception could not pass the system calls that are declared noexcept.
void attempt(const std::function<void()>& job);
[[noreturn]] void abandon();

// Whether this thread ignores, handles or blocks SIGPIPE.
bool survives_sigpipe();

}  // namespace raft::simulated
