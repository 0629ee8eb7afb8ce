// A simulated kernel: non-blocking TCP sockets, and a clock that jumps to the
// next event when the caller sleeps. It checks the rules that hold for every
// function. A trial goes:
//
//   Socket& socket = boot();
//   ...describe the world, see world.h
//   enter("send_all()");
//   const auto result = send_all(kernel.descriptor, ...);
//   leave(error_in(result), is_done, "what is missing");
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>

#include "common/result.h"
#include "tests/kernel/trial.h"

namespace raft::simulated {

using Time = std::int64_t;  // in microseconds
constexpr Time kMs = 1000;
constexpr Time kSecond = 1000 * kMs;
constexpr Time kNever = INT64_MAX;

struct Socket {
  enum State { kIdle, kConnecting, kConnected, kListening, kBroken, kEpoll };

  void fail(int with);
  int ready() const;  // the events of poll(2)

  State state = kConnected;
  // False if the function under test has opened the socket, and has not handed
  // it over to its caller.
  bool is_callers = true;
  bool is_blocking = false;
  bool closes_on_exec = true;
  int error = 0;  // pending, as SO_ERROR has it

  std::string to_send = {};  // what the peer must get
  std::size_t sent = 0;
  std::size_t room = 0;  // in the send buffer
  std::string arrived = {};
  std::size_t received = 0;
  bool has_fin = false;

  std::string address = {};  // the only one that connect() and bind() may name
  int refusal = 0;  // the errno with which connect() and bind() fail at once
  bool is_bound = false;
  std::function<void()> on_connect = [] {};
  std::map<int, int> options = {};  // of SOL_SOCKET
  std::deque<int> queue = {};  // for accept(): 0 is a client, all else an errno
};

struct Kernel {
  Time now = 0;
  Time deadline = kNever;
  std::map<int, Socket> open = {};
  std::multimap<Time, std::function<void()>> events = {};
  int free_from = 0;  // the rest of the process has the descriptors below it
  std::function<void()> second_thread = {};  // see let_others_run()
  std::size_t chances_to_skip = 0;

  // What the trial tells the kernel about the function under test.
  int descriptor = 0;  // its socket
  int needed = 0;  // the poll(2) events that let the function go on
  bool is_reactor = false;
  bool may_nap = false;
  bool is_hangup_bare = false;  // without POLLIN or POLLOUT, as POSIX allows

  // What the function under test has done and learned.
  bool is_running = false;
  Time entered_at = 0;
  int cause = 0;  // the first real error that it has been told
  int last_error = 0;  // of its last call; 0 if that has succeeded
  bool has_seen_fin = false;
  bool is_signalled = false;
  int calls = 0;
  int fruitless_calls = 0;  // since it last slept or moved a byte
  int refused_calls = 0;  // with EAGAIN
  int clock_reads = 0;
  Time napped = 0;
  Time sent_at = kNever;
};
extern Kernel kernel;

// Begins a trial, and returns a connected socket for the function under test.
Socket& boot();

// Returns the descriptor of a new socket: the lowest one that is free.
int open_new(Socket::State state);

// A trial calls enter() before the function under test, and leave() after it.
// `call` and `result` are texts for the trace.
void enter(const std::string& call);
void leave(const std::string& result);

// Like leave(result), but also checks that the function's success or `error`
// tells the truth. `is_done` says whether the work is complete; if it is not,
// `missing` says why.
void leave(const Error* error, bool is_done, const std::string& missing);

template <typename T>
const Error* error_in(const Result<T>& result) {
  return result ? nullptr : &result.error();
}

// Whether the function under test may report a timeout now.
bool is_late();

// For a function that has given up too early: a space and a sentence about what
// has probably misled it, or nothing.
std::string likely_mistake();

void at(Time time, std::function<void()> event);

// Adds a line with the time to the trace.
void note(const std::string& text);

// Returns the name of an errno value, such as "EAGAIN". For a value that has
// nothing to do with sockets, it returns the number.
std::string name_of(int error);

// Advances the clock by the time of one system call. Fails the trial after too
// many calls without progress, and ends it as passed after too many in total.
void spend_a_call();

// Before and after each system call, the second thread has a chance to run.
void let_others_run();

// Sleeps until `count_ready` is not 0, and returns that count. Returns 0 at the
// timeout, and -EINTR after a signal.
int sleep_until(const std::function<int()>& count_ready, Time timeout);

}  // namespace raft::simulated
