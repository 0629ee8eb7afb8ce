// Tests judge() of trial.h: it finds a broken rule and shrinks the trial,
// survives a crash, and gives no verdict on a call that is not simulated.
#include <csignal>
#include <cstdio>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>

#include "tests/kernel/sandbox.h"
#include "tests/kernel/world.h"
#include "tests/support/test.h"

namespace raft::judge_test {

using namespace simulated;

void send_once() {
  Socket& socket = boot();
  socket.to_send = "abcdefghij";
  draw_reader(socket);
  enter("send_once()");
  ::send(kernel.descriptor, "abcdefghij", 10, MSG_NOSIGNAL);
  leave(nullptr, socket.sent == 10, "bytes are missing");
}

TEST(a_failure_is_shrunk_and_names_its_rule) {
  const Verdict verdict = judge(send_once);

  CPPUNIT_ASSERT_EQUAL(Verdict::kBroken, verdict.kind);
  const std::string& report = verdict.report;
  CPPUNIT_ASSERT_MESSAGE(
      report,
      report.starts_with("This rule is broken: The result tells the truth"));
  CPPUNIT_ASSERT_EQUAL(std::string("):\n"
                                   "     0.0 ms  send_once()\n"
                                   "     0.0 ms    send(5, 10 bytes) = 3\n"
                                   "     0.0 ms  returns success\n"
                                   "That is no success: bytes are missing.\n"),
                       report.substr(report.find("):\n")));
}

TEST(a_sleep_past_the_deadline_takes_no_real_time) {
  const Verdict verdict = judge([] {
    boot();
    kernel.deadline = kernel.now + 3600 * kSecond;
    enter("wait()");
    pollfd wanted = {kernel.descriptor, POLLIN, 0};
    ::poll(&wanted, 1, -1);
  });

  CPPUNIT_ASSERT_MESSAGE(
      verdict.report,
      verdict.report.ends_with(
          "The deadline has passed, but your function keeps sleeping.\n"));
}

// A function that is called after its deadline may still sleep for a
// millisecond, because a correct one may round its timeout up.
TEST(a_late_caller_may_sleep_for_a_millisecond) {
  const Verdict verdict = judge([] {
    boot();
    kernel.deadline = kernel.now - kSecond;
    enter("wait()");
    pollfd wanted = {kernel.descriptor, POLLIN, 0};
    ::poll(&wanted, 1, 1);
  });

  CPPUNIT_ASSERT_EQUAL(std::string(), verdict.report);
}

TEST(sigpipe_counts_even_if_the_program_has_blocked_it) {
  sigset_t blocked, before;
  sigemptyset(&blocked);
  sigaddset(&blocked, SIGPIPE);
  ::pthread_sigmask(SIG_BLOCK, &blocked, &before);

  const Verdict verdict = judge([] {
    boot().fail(EPIPE);
    enter("send()");
    ::send(kernel.descriptor, "a", 1, 0);
  });
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);

  CPPUNIT_ASSERT_MESSAGE(
      verdict.report,
      verdict.report.ends_with("The signal SIGPIPE ends the process.\n"));
}

TEST(a_crash_ends_only_the_sandbox_and_leaves_its_calls) {
  const Verdict verdict = judge([] {
    boot();
    enter("send()");
    if (::send(kernel.descriptor, "a", 1, 0) < 0) std::abort();
  });

  CPPUNIT_ASSERT_EQUAL(Verdict::kCrashed, verdict.kind);
  CPPUNIT_ASSERT_MESSAGE(
      verdict.report,
      verdict.report.ends_with("-1 EAGAIN\nYour function gets no further:\n"));
}

TEST(a_function_that_prints_or_yields_is_judged) {
  const Verdict verdict = judge([] {
    std::perror("send");
    std::this_thread::yield();
    send_once();
  });

  CPPUNIT_ASSERT_EQUAL(Verdict::kBroken, verdict.kind);
}

TEST(an_epoll_descriptor_may_be_kept_but_must_not_leak) {
  const Verdict leaked = judge([] {
    boot();
    enter("wait()");
    ::epoll_create1(0);
    leave("false");
  });
  const Verdict kept = judge([] {
    boot();
    enter("wait()");
    static const int epoll = ::epoll_create1(0);
    epoll_event ready = {};
    ::epoll_wait(epoll, &ready, 1, 0);
    leave("false");
  });

  CPPUNIT_ASSERT_EQUAL(Verdict::kBroken, leaked.kind);
  CPPUNIT_ASSERT_EQUAL(Verdict::kNotJudged, kept.kind);
}

// The real dup() would fail, because the real kernel has no such socket.
TEST(a_call_that_the_model_lacks_is_not_judged) {
  const Verdict verdict = judge([] {
    boot();
    if (::dup(kernel.descriptor) < 0) broken(Rule::kTruth, "It has failed.");
  });

  CPPUNIT_ASSERT_EQUAL(can_confine() ? Verdict::kNotJudged : Verdict::kBroken,
                       verdict.kind);
  if (can_confine()) CPPUNIT_ASSERT_EQUAL(std::string("dup()"), verdict.report);
}

}  // namespace raft::judge_test
