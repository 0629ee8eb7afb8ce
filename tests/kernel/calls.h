// What the simulated system calls share. The linker's --wrap sends each use of
// `send` to `__wrap_send`: BUILD lists the calls.
#pragma once

#include <functional>
#include <string>

#include "tests/kernel/kernel.h"

namespace raft::simulated {

// Adds a call to the trace, and returns as a system call does: if `result` is a
// negated errno, this sets errno and returns -1.
int finish(const std::string& call, int result, const std::string& more = "");

// Simulates one system call on a descriptor. `act` returns the call's result or
// a negated errno. It may set `more`, which ends the call's line in the trace.
int call(const std::string& name,
         int descriptor,
         const std::string& arguments,
         const std::function<int(Socket&)>& act,
         const std::string& more = "");

// Returns -error, and records that the function under test must pass an error
// on to its caller.
int report(int error);

// Returns -EAGAIN, for a call that would have to wait. If the socket is
// blocking, the trial fails instead.
int would_block(const Socket& socket);

}  // namespace raft::simulated
