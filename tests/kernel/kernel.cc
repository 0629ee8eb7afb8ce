#include "tests/kernel/kernel.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <cstdio>
#include <cstring>
#include <poll.h>
#include <sys/socket.h>
#include <utility>

#include "common/net/socket/tcp.h"

namespace raft::simulated {
namespace {

constexpr Time kBootTime = 86'400 * kSecond;
constexpr Time kCallTime = 10;

// The tolerances for the function under test. A timeout that is rounded down
// ends a millisecond early, or spins for that long: 100 calls.
constexpr Time kEarlyMax = kMs;
constexpr Time kLateMax = 20 * kMs;
constexpr int kFruitlessCallsMax = 300;
constexpr int kCallsMax = 2000;
constexpr int kReactorCallsMax = 5000;  // enough to accept 1,025 clients

// The errors that calls on sockets can report. The C library's own function for
// their names, strerrorname_np(), is missing before glibc 2.32.
#define NAMED(error) \
  { error, #error }
constexpr std::pair<int, const char*> kErrorNames[] = {
    NAMED(EACCES),       NAMED(EADDRINUSE),   NAMED(EADDRNOTAVAIL),
    NAMED(EAFNOSUPPORT), NAMED(EAGAIN),       NAMED(EALREADY),
    NAMED(EBADF),        NAMED(EBADMSG),      NAMED(EBUSY),
    NAMED(ECANCELED),    NAMED(ECONNABORTED), NAMED(ECONNREFUSED),
    NAMED(ECONNRESET),   NAMED(EEXIST),       NAMED(EFAULT),
    NAMED(EHOSTDOWN),    NAMED(EHOSTUNREACH), NAMED(EINPROGRESS),
    NAMED(EINTR),        NAMED(EINVAL),       NAMED(EIO),
    NAMED(EISCONN),      NAMED(EMFILE),       NAMED(EMSGSIZE),
    NAMED(ENETDOWN),     NAMED(ENETRESET),    NAMED(ENETUNREACH),
    NAMED(ENFILE),       NAMED(ENOBUFS),      NAMED(ENOENT),
    NAMED(ENOMEM),       NAMED(ENOPROTOOPT),  NAMED(ENOSPC),
    NAMED(ENOTCONN),     NAMED(ENOTSOCK),     NAMED(EOPNOTSUPP),
    NAMED(EPERM),        NAMED(EPIPE),        NAMED(EPROTO),
    NAMED(ESHUTDOWN),    NAMED(ETIMEDOUT)};
#undef NAMED

int epolls_left_open = 0;  // in all trials

void advance_to(Time time) {
  kernel.now = std::max(kernel.now, time);
  while (!kernel.events.empty() && kernel.events.begin()->first <= kernel.now) {
    kernel.events.extract(kernel.events.begin()).mapped()();
  }
}

bool means(const Error& failure, int error) {
  return failure.message == failure_of(error).error().message ||
         failure.message == std::strerror(error);
}

// A failure may describe `cause` in the learner's own words, but it must not
// have the message of another errno.
void check_words(const Error& failure, int cause) {
  if (means(failure, cause)) return;
  for (int other = 0; other <= EHWPOISON; ++other) {
    if (!means(failure, other)) continue;
    broken(
        Rule::kTruth,
        "The cause is " +
            (kernel.cause == 0 ? "the deadline (ETIMEDOUT)" : name_of(cause)) +
            ", but the failure names " +
            (other == 0 ? "no error" : name_of(other)) + ".");
  }
}

void check_failure(const Error& failure, bool is_done) {
  const bool says_timeout = means(failure, ETIMEDOUT);
  if (kernel.cause != 0) {
    if (!says_timeout || !is_late()) check_words(failure, kernel.cause);
    return;
  }
  const std::string stale =
      kernel.last_error == 0 && means(failure, errno)
          ? " A call that succeeds leaves errno as it was."
          : "";
  if (is_done && (!is_late() || kernel.sent_at < kernel.now - kLateMax)) {
    broken(Rule::kTruth, "Nothing has failed: the work is done." + stale);
  }
  if (is_late()) return check_words(failure, ETIMEDOUT);
  const int pending = kernel.open[kernel.descriptor].error;
  if (!says_timeout && pending != 0) {
    broken(Rule::kTruth,
           "The cause is " + name_of(pending) +
               ", but your function has only guessed: the error still waits "
               "in the socket, as SO_ERROR.");
  }
  if (!says_timeout) {
    broken(Rule::kTruth,
           "No call has reported a real error, and there is time left." +
               (kernel.last_error != 0 ? likely_mistake() : stale));
  }
  if (pending != 0) {
    broken(Rule::kTruth, "The connection has failed: that is no timeout.");
  }
  broken(Rule::kDeadline,
         "Your function gives up before the deadline." + likely_mistake());
}

// Checks that the function under test may sleep until `next`.
void check_sleep(Time next) {
  if (kernel.is_reactor) {
    broken(Rule::kReactor,
           "Your function sleeps, and all other clients wait with it.");
  }
  if (kernel.needed != 0 && next - kernel.now > kMs &&
      kernel.open[kernel.descriptor].ready() & (kernel.needed | POLLHUP)) {
    broken(Rule::kWaiting,
           std::string("The socket is ready for ") +
               (kernel.needed & POLLOUT ? "POLLOUT" : "POLLIN") +
               ", but your function keeps sleeping.");
  }
  // If the function was called after its deadline, kLateMax counts from the
  // call.
  if (next - kLateMax > std::max(kernel.deadline, kernel.entered_at)) {
    advance_to(kernel.deadline);
    broken(Rule::kDeadline,
           "The deadline has passed, but your function keeps sleeping.");
  }
  if (next == kNever) pass();  // without a deadline, it may sleep forever
}

}  // namespace

Kernel kernel;

void Socket::fail(int with) {
  note("(the connection fails: " + name_of(with) + ")");
  state = kBroken;
  error = with;
}

int Socket::ready() const {
  switch (state) {
    case kConnected:
      return (received < arrived.size() || has_fin ? POLLIN : 0) |
             (has_fin ? POLLRDHUP : 0) | (room > 0 ? POLLOUT : 0);
    case kBroken:
      return POLLHUP | (error != 0 ? POLLERR : 0) |
             (kernel.is_hangup_bare ? 0 : POLLIN | POLLOUT | POLLRDHUP);
    case kListening:
      return queue.empty() ? 0 : POLLIN;
    case kIdle:
      return POLLOUT | POLLHUP;
    default:
      return 0;
  }
}

Socket& boot() {
  kernel = {.now = kBootTime};
  // A busy server's descriptors do not fit into the fd_set of select(). In a
  // process that has closed its standard input, a socket may be descriptor 0.
  kernel.descriptor = one_of({5, 5, 0, 1030});
  kernel.free_from = one_of({5, 5, 0, 1023, 70'000});
  if (kernel.descriptor > 1023) {
    note("(the socket is descriptor 1030; an fd_set ends at 1023)");
  }
  return kernel.open[kernel.descriptor];
}

int open_new(Socket::State state) {
  int& descriptor = kernel.free_from;
  // Skip stdout and stderr, because the function under test may print.
  while (kernel.open.contains(descriptor) || descriptor == 1 ||
         descriptor == 2) {
    ++descriptor;
  }
  kernel.open[descriptor] = {.state = state, .is_callers = !kernel.is_running};
  return descriptor;
}

void enter(const std::string& call) {
  advance_to(kernel.now);
  kernel.is_running = true;
  kernel.entered_at = kernel.now;
  kernel.cause = kernel.last_error = 0;
  kernel.fruitless_calls = kernel.refused_calls = 0;
  kernel.napped = 0;
  // errno may begin with a stale value, because a system call that succeeds
  // leaves it as it was.
  const int stale = one_of({0, EAGAIN, EINTR, EINVAL, EINPROGRESS});
  std::string line = call;
  if (kernel.deadline != kNever) {
    const Time ms = (kernel.deadline - kBootTime) / kMs;
    line += ms < 0 ? ", after its deadline"
                   : ", deadline at " + std::to_string(ms) + " ms";
  }
  note(line + (stale != 0 ? "; errno is still " + name_of(stale) : ""));
  errno = stale;
}

void leave(const std::string& result) {
  note("returns " + result);
  kernel.is_running = false;
  for (const auto& [descriptor, socket] : kernel.open) {
    const std::string name = "Socket " + std::to_string(descriptor);
    // Each of the two threads may keep one epoll descriptor for its next call.
    if (!socket.is_callers && socket.state == Socket::kEpoll) {
      if (++epolls_left_open <= 2) pass();
      broken(Rule::kOwnership,
             "The descriptor of epoll_create1() leaks: it stays open, and the "
             "next call opens another.");
    }
    if (!socket.is_callers) {
      broken(Rule::kOwnership, name + " leaks: nobody will close it.");
    }
    if (socket.is_blocking) broken(Rule::kOwnership, name + " stays blocking.");
  }
}

void leave(const Error* error, bool is_done, const std::string& missing) {
  leave(error ? "the failure \"" + error->message + '"' : "success");
  if (error) return check_failure(*error, is_done);
  if (kernel.cause != 0) {
    broken(Rule::kTruth,
           "Your function hides the error " + name_of(kernel.cause) + ".");
  }
  if (!is_done) broken(Rule::kTruth, "That is no success: " + missing + ".");
}

bool is_late() {
  return kernel.now + kEarlyMax >= kernel.deadline;
}

std::string likely_mistake() {
  switch (kernel.last_error) {
    case EAGAIN:
      return " EAGAIN only means \"not now\".";
    case EINPROGRESS:
    case EALREADY:
      return " " + name_of(kernel.last_error) +
             " only means that the handshake goes on.";
    case EINTR:
      return " EINTR only means that a signal has ended the sleep early.";
  }
  const bool is_far = kernel.deadline - kernel.now > INT_MAX;
  return is_far ? " The time that is left may be too much for an int." : "";
}

void at(Time time, std::function<void()> event) {
  kernel.events.emplace(time, std::move(event));
}

void note(const std::string& text) {
  const auto tenths = static_cast<long long>(kernel.now - kBootTime) / 100;
  std::array<char, 32> time = {};
  std::snprintf(
      time.data(), time.size(), "%6lld.%lld ms  ", tenths / 10, tenths % 10);
  trace(time.data() + text);
}

std::string name_of(int error) {
  for (const auto& [number, name] : kErrorNames) {
    if (number == error) return name;
  }
  return std::to_string(error);
}

void spend_a_call() {
  // After very many calls the trial passes, because a long job in very small
  // steps is slow, but not wrong.
  const int calls_max = kernel.is_reactor ? kReactorCallsMax : kCallsMax;
  if (++kernel.calls > calls_max) pass();
  if (++kernel.fruitless_calls <= kFruitlessCallsMax) {
    return advance_to(kernel.now + kCallTime);
  }
  if (kernel.cause != 0) {
    broken(Rule::kTruth,
           "Your function keeps trying after the error " +
               name_of(kernel.cause) + ".");
  }
  if (kernel.has_seen_fin) {
    broken(Rule::kTruth,
           "recv() has returned 0, the end of the stream, but your function "
           "keeps trying.");
  }
  if (kernel.now > kernel.deadline) {
    broken(Rule::kDeadline,
           "The deadline has passed, but your function keeps trying.");
  }
  if (kernel.open[kernel.descriptor].state == Socket::kBroken) {
    broken(Rule::kWaiting,
           "The connection has ended, but your function keeps waiting for it.");
  }
  broken(Rule::kWaiting,
         "Your function spins: it neither sleeps nor moves a byte.");
}

void let_others_run() {
  if (!kernel.is_running || !kernel.second_thread) return;
  if (kernel.chances_to_skip-- > 0) return;
  // Save the first thread's errno and sent_at, which the second thread may
  // overwrite. In a web page, both threads share one errno.
  const int error = errno;
  const Time sent_at = kernel.sent_at;
  on_another_thread(std::exchange(kernel.second_thread, {}));
  kernel.sent_at = sent_at;
  errno = error;
}

int sleep_until(const std::function<int()>& count_ready, Time timeout) {
  const Time began = kernel.now;
  const Time end = timeout > kNever - began ? kNever : began + timeout;
  kernel.is_signalled = false;
  while (true) {
    if (kernel.now - began >= kMs / 2) kernel.fruitless_calls = 0;
    if (const int count = count_ready()) return count;
    if (kernel.now >= end) return 0;
    if (kernel.is_signalled) return -EINTR;
    const Time next = kernel.events.empty()
                          ? end
                          : std::min(end, kernel.events.begin()->first);
    check_sleep(next);
    advance_to(next);
  }
}

}  // namespace raft::simulated
