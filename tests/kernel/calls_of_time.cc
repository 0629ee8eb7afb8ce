// Simulates the clocks, and the system calls that wait.
#include <cerrno>
#include <ctime>
#include <poll.h>
#include <span>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/time.h>
#include <utility>
#include <vector>

#include "tests/kernel/calls.h"
#include "tests/kernel/sandbox.h"

namespace raft::simulated {
namespace {

std::string names_of(int events) {
  std::string names;
  if (events & POLLIN) names += " POLLIN";
  if (events & POLLOUT) names += " POLLOUT";
  if (events & POLLERR) names += " POLLERR";
  if (events & POLLHUP) names += " POLLHUP";
  if (events & POLLRDHUP) names += " POLLRDHUP";
  if (events & POLLNVAL) names += " POLLNVAL";
  return names;
}

int count_ready(std::span<pollfd> all) {
  int count = 0;
  for (pollfd& one : all) {
    const auto found = kernel.open.find(one.fd);
    int events = one.fd < 0 ? 0 : POLLNVAL;
    if (found != kernel.open.end()) {
      events = found->second.ready() & (one.events | POLLERR | POLLHUP);
    }
    one.revents = static_cast<short>(events);
    if (events != 0) ++count;
  }
  return count;
}

// Implements poll() and its relatives. A negative `timeout` gives EINVAL.
int wait(const std::string& name, std::span<pollfd> all, Time timeout) {
  let_others_run();
  spend_a_call();
  std::string text = name + "(";
  for (const pollfd& one : all) {
    text += std::to_string(one.fd) + names_of(one.events) + ", ";
  }
  text +=
      timeout == kNever ? "forever)" : std::to_string(timeout / kMs) + " ms)";
  if (timeout < 0) return finish(text, -EINVAL);
  if (timeout > 0 && count_ready(all) == 0) {
    note("  " + std::exchange(text, name + "(...)") + " sleeps");
  }
  const int count = sleep_until([all] { return count_ready(all); }, timeout);
  return finish(text, count, count > 0 ? names_of(all[0].revents) : "");
}

int nap(Time time) {
  spend_a_call();
  note("  sleep(" + std::to_string(time) + " microseconds)");
  kernel.napped += time;
  if (kernel.napped > 2 * kMs && !kernel.may_nap && !kernel.is_reactor) {
    broken(Rule::kWaiting,
           "Your function sleeps for a fixed time. Only poll() wakes as soon "
           "as the socket is ready.");
  }
  sleep_until([] { return 0; }, time);
  return 0;
}

Time time_of(int ms) {
  return ms < 0 ? kNever : ms * kMs;
}

Time time_of(const timespec* time) {
  if (time == nullptr || time->tv_sec > INT32_MAX) return kNever;
  if (time->tv_sec < 0 || time->tv_nsec < 0 || time->tv_nsec >= 1'000'000'000) {
    return -1;
  }
  return time->tv_sec * kSecond + (time->tv_nsec + 999) / 1000;
}

// Reading the clock takes simulated time. Otherwise a loop that only reads the
// clock would never end.
Time read_clock() {
  ++kernel.now;
  if (++kernel.clock_reads % 10 == 0) spend_a_call();
  return kernel.now;
}

// The model's epoll watches one socket, level-triggered.
std::map<int, std::pair<int, epoll_event>> watched;

// Each trial boots a new kernel, so an epoll descriptor that the function under
// test has kept from an earlier trial is gone. Such a function gets no verdict.
void expect_epoll(int descriptor) {
  const auto found = kernel.open.find(descriptor);
  if (found == kernel.open.end() || found->second.state != Socket::kEpoll) {
    leave_the_model("an epoll descriptor from an earlier call");
  }
}

}  // namespace

extern "C" {

int __wrap_poll(pollfd* all, nfds_t count, int ms) {
  if (count == 0 && ms > 0) return nap(ms * kMs);
  return wait("poll", {all, count}, time_of(ms));
}

int __wrap_ppoll(pollfd* all, nfds_t count, const timespec* time, const void*) {
  return wait("ppoll", {all, count}, time_of(time));
}

// As Linux does, this leaves the rest of the time in `left`.
int __wrap_select(
    int end, fd_set* in, fd_set* out, fd_set* other, timeval* left) {
  if (end > FD_SETSIZE) {
    broken(Rule::kSurvival,
           "An fd_set ends at descriptor 1023: FD_SET(" +
               std::to_string(end - 1) + ") overwrites the stack.");
  }
  std::vector<pollfd> all;
  for (int descriptor = 0; descriptor < end; ++descriptor) {
    const int events = (in && FD_ISSET(descriptor, in) ? POLLIN : 0) |
                       (out && FD_ISSET(descriptor, out) ? POLLOUT : 0);
    if (events != 0) all.push_back({descriptor, static_cast<short>(events), 0});
  }
  Time timeout = kNever;
  if (left && left->tv_sec <= INT32_MAX) {
    timeout = left->tv_sec * kSecond + left->tv_usec;
  }
  const Time began = kernel.now;
  const int count = wait("select", all, timeout);
  if (timeout != kNever) {
    const Time rest = std::max<Time>(0, timeout - (kernel.now - began));
    *left = {.tv_sec = rest / kSecond, .tv_usec = rest % kSecond};
  }
  if (count < 0) return count;
  if (other) FD_ZERO(other);
  for (const pollfd& one : all) {
    if (in && !(one.revents & (POLLIN | POLLHUP))) FD_CLR(one.fd, in);
    if (out && !(one.revents & (POLLOUT | POLLHUP))) FD_CLR(one.fd, out);
  }
  return count;
}

int __wrap_epoll_create1(int) {
  const int epoll = open_new(Socket::kEpoll);
  watched.erase(epoll);
  return finish("epoll_create1()", epoll);
}

int __wrap_epoll_ctl(int epoll,
                     int operation,
                     int descriptor,
                     epoll_event* wanted) {
  expect_epoll(epoll);
  const bool is_second = operation == EPOLL_CTL_ADD && watched.contains(epoll);
  const bool is_edge = wanted && wanted->events & (EPOLLET | EPOLLONESHOT);
  if (kernel.is_running && (is_second || is_edge)) {
    leave_the_model("epoll_ctl() with EPOLLET, EPOLLONESHOT or two sockets");
  }
  return call("epoll_ctl", epoll, std::to_string(descriptor), [&](Socket&) {
    watched.erase(epoll);
    if (operation != EPOLL_CTL_DEL) watched[epoll] = {descriptor, *wanted};
    return 0;
  });
}

int __wrap_epoll_wait(int epoll, epoll_event* ready, int, int ms) {
  expect_epoll(epoll);
  if (!watched.contains(epoll)) return wait("epoll_wait", {}, time_of(ms));
  const auto [descriptor, wanted] = watched[epoll];
  pollfd one = {descriptor, static_cast<short>(wanted.events), 0};
  const int count = wait("epoll_wait", {&one, 1}, time_of(ms));
  if (count > 0)
    *ready = {static_cast<std::uint32_t>(one.revents), wanted.data};
  return count;
}

// Only the course's Poller may call eventfd(), before the function under test
// runs.
int __wrap_eventfd(unsigned, int) {
  if (kernel.is_running) leave_the_model("eventfd()");
  return open_new(Socket::kIdle);
}

int __wrap_nanosleep(const timespec* time, timespec*) {
  return nap(time_of(time));
}

int __wrap_usleep(unsigned time) {
  return nap(time);
}

int __wrap_sleep(unsigned seconds) {
  return nap(seconds * kSecond);
}

int __wrap_clock_gettime(clockid_t, timespec* time) {
  const Time now = read_clock();
  *time = {.tv_sec = now / kSecond, .tv_nsec = now % kSecond * 1000};
  return 0;
}

// Linux answers gettimeofday() and time() without a system call, so the sandbox
// would not notice them.
int __wrap_gettimeofday(timeval*, void*) {
  leave_the_model("gettimeofday()");
}

std::time_t __wrap_time(std::time_t*) {
  leave_the_model("time()");
}

// steady_clock::now() and system_clock::now(). They are in a shared library,
// whose own calls --wrap does not reach.
std::int64_t __wrap__ZNSt6chrono3_V212steady_clock3nowEv() {
  return read_clock() * 1000;
}

std::int64_t __wrap__ZNSt6chrono3_V212system_clock3nowEv() {
  return read_clock() * 1000;
}

}  // extern "C"
}  // namespace raft::simulated
