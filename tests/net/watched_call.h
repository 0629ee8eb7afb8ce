// Calls a function on a thread of its own, and says what it does: "it sleeps",
// "it spins", or what it has returned. The test plays the other end of the
// function's socket, and acts when the function sleeps. So a full buffer, half
// a line and a signal are certain, whichever system calls the function makes.
//
//   WatchedCall call([&] { return receive_some(ours, input, patience()); });
//   CPPUNIT_ASSERT_EQUAL(kSleeps, call.next());
//   they_send("abc");
//   CPPUNIT_ASSERT_EQUAL("it returns [3]"s, call.end());
#pragma once

#include <atomic>
#include <cerrno>
#include <csignal>
#include <ctime>
#include <exception>
#include <fstream>
#include <pthread.h>
#include <sstream>
#include <string>
#include <sys/syscall.h>
#include <thread>
#include <unistd.h>

#include "common/deadline.h"
#include "common/net/socket/tcp.h"
#include "common/result.h"

namespace raft {

inline const std::string kSleeps = "it sleeps";

// Whether `does` describes a failure with the errno `error`. A function may use
// its own words, but not the message of another errno.
inline bool is_failure_with(int error, const std::string& does) {
  const auto names = [&](int one) {
    return does == "it fails: " + failure_of(one).error().message;
  };
  if (names(error)) return true;
  for (int other = 0; other <= EHWPOISON; ++other) {
    if (names(other)) return false;
  }
  return does.starts_with("it fails");
}

class WatchedCall {
 public:
  template <typename Function>
  explicit WatchedCall(Function function)
      : thread_([this, function] {
          id_ = ::syscall(SYS_gettid);
          // Unblock SIGPIPE, which Poco blocks, so that the function runs as in
          // any other program.
          const sigset_t none = {};
          pthread_sigmask(SIG_SETMASK, &none, nullptr);
          try {
            result_ = words_of(function());
          } catch (const std::exception& exception) {
            result_ = std::string("it throws: ") + exception.what();
          }
          has_ended_ = true;
        }) {}

  // Cancels the thread if the function still waits, as it may after a failed
  // assertion.
  ~WatchedCall() {
    if (!has_ended_) pthread_cancel(thread_.native_handle());
    thread_.join();
  }

  // Waits until the function has fallen asleep again, or until end().
  std::string next() { return watch(true); }

  // Waits until the function has returned, or seems never to.
  std::string end() { return watch(false); }

  // Like next(), but then interrupts the function's sleep with a signal.
  std::string interrupt() {
    std::signal(SIGUSR1, [](int) {});
    const std::string does = next();
    if (does == kSleeps) pthread_kill(thread_.native_handle(), SIGUSR1);
    return does;
  }

 private:
  static constexpr std::int64_t kSleepMsMax = 2'000;
  static constexpr std::int64_t kWorkNsMax = 1'000'000'000;

  static std::string words_of(bool is_so) {
    return is_so ? "it returns true" : "it returns false";
  }
  template <typename T>
  static std::string words_of(const Result<T>& result) {
    if (!result) return "it fails: " + result.error().message;
    std::ostringstream words;
    words << "it returns";
    if constexpr (!std::is_void_v<T>) words << " [" << *result << ']';
    return words.str();
  }

  std::string watch(bool until_sleep) {
    Deadline rest_until = deadline_in_ms(kSleepMsMax);
    for (; !has_ended_; ::usleep(200)) {
      if (processor_time() > kWorkNsMax) {
        return "it spins: it waits without sleeping";
      }
      const std::string sleeps = status("voluntary_ctxt_switches:");
      // Read the count again, because the thread may have run between the
      // reads.
      const bool is_asleep = status("State:") == "S" &&
                             status("voluntary_ctxt_switches:") == sleeps;
      if (!is_asleep || sleeps != sleeps_) {
        rest_until = deadline_in_ms(kSleepMsMax);
        if (!is_asleep || has_ended_) continue;
        sleeps_ = sleeps;
        if (until_sleep) return kSleeps;
      } else if (Clock::now() > rest_until) {
        return "it does not wake up";
      }
    }
    return result_;
  }

  // A field of the thread's status, see proc(5). Empty when it has ended.
  std::string status(const std::string& field) const {
    std::ifstream file("/proc/self/task/" + std::to_string(id_) + "/status");
    std::string word, value;
    while (file >> word && word != field) {
    }
    file >> value;
    return value;
  }

  // Returns the thread's CPU time in nanoseconds, or 0 if it has ended.
  std::int64_t processor_time() {
    clockid_t clock = {};
    timespec time = {};
    if (pthread_getcpuclockid(thread_.native_handle(), &clock) != 0) return 0;
    clock_gettime(clock, &time);
    return time.tv_sec * 1'000'000'000 + time.tv_nsec;
  }

  std::atomic<long> id_ = 0;  // the thread's id in the kernel
  std::atomic<bool> has_ended_ = false;
  std::string result_;
  std::string sleeps_;  // how often it had slept when it was last seen asleep
  std::thread thread_;  // last: it uses the rest
};

}  // namespace raft
