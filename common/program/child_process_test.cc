// How a process starts, what it writes, and how it ended.
#include "common/program/child_process.h"

#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdlib>

#include "tests/support/program.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::child_process_test {

using namespace std::string_literals;

ChildProcess::Spec shell(const std::string& script) {
  return {.command = {"/bin/sh", "-c", script}};
}

// Adds what the child writes to `text` until `part` is in it.
void await_output(ChildProcess& process,
                  std::string& text,
                  const std::string& part) {
  const Deadline deadline = patience();
  while (!text.contains(part)) {
    CPPUNIT_ASSERT_MESSAGE("no \"" + part + "\" in the output: " + text,
                           process.read_output(text, deadline));
  }
}

// A line of a child's /proc/self/status: a bit for each signal.
std::uint64_t signals_of_a_child(const std::string& name) {
  const Finished finished =
      run_to_end({"/bin/grep", name, "/proc/self/status"});
  return std::stoull(finished.output.substr(name.size() + 1), nullptr, 16);
}

// A signal has no exit status, and the other way round.
TEST(an_exit_is_distinguished_from_a_kill) {
  CPPUNIT_ASSERT((ExitStatus{.code = 0}) ==
                 ChildProcess(shell("exit 0")).wait(patience()));
  CPPUNIT_ASSERT((ExitStatus{.code = 137}) ==
                 ChildProcess(shell("exit 137")).wait(patience()));
  CPPUNIT_ASSERT((ExitStatus{.signal = SIGTERM}) ==
                 ChildProcess(shell("kill -TERM $$")).wait(patience()));
  CPPUNIT_ASSERT((ExitStatus{.signal = SIGKILL}) ==
                 ChildProcess(shell("kill -KILL $$")).wait(patience()));
}

// Piece by piece, and its end.
TEST(input_arrives_at_its_stdin) {
  ChildProcess cat(
      {.command = {"/bin/cat"}, .captures_stdout = true, .has_input = true});
  std::string output;
  cat.write_input("one\n");
  await_output(cat, output, "one\n");
  cat.write_input("two\n");
  cat.close_input();

  CPPUNIT_ASSERT((ExitStatus{}) == cat.wait(patience()));
  await_output(cat, output, "two\n");
  CPPUNIT_ASSERT_EQUAL("one\ntwo\n"s, output);
}

// No signal ends us.
TEST(input_for_a_child_that_has_ended_is_dropped) {
  ChildProcess child({.command = {"/bin/true"}, .has_input = true});
  CPPUNIT_ASSERT((ExitStatus{}) == child.wait(patience()));

  child.write_input("nobody reads this");
  child.close_input();
  child.close_input();
}

// Beside stdout and stderr; it holds much before anybody reads.
TEST(a_pipe_of_its_own_is_read_without_waiting) {
  ChildProcess child({.command = {"/bin/sh",
                                  "-c",
                                  "trap '' PIPE; eval \"exec 4>&$OWN\"; "
                                  "read go; echo first >&4; "
                                  "head -c 500000 /dev/zero >&4; echo done; "
                                  "read go; echo last >&4; echo done"},
                      .captures_stdout = true,
                      .captures_stderr = true,
                      .has_input = true,
                      .pipe_variable = "OWN"});
  std::string text;
  child.read_pipe(text);
  CPPUNIT_ASSERT_EQUAL(""s, text);

  std::string output;
  child.write_input("go\n");
  await_output(child, output, "done\n");
  child.read_pipe(text);
  CPPUNIT_ASSERT_EQUAL("first\n"s + std::string(500'000, '\0'), text);

  output.clear();
  child.close_pipe();
  child.write_input("go\n");
  await_output(child, output, "done\n");
}

// One that is there already gets the new value.
TEST(the_environment_is_ours_with_additions) {
  setenv("RAFT_TEST_KEPT", "kept", 1);
  setenv("RAFT_TEST_CHANGED", "old", 1);

  const Finished finished = run_to_end(
      {"/bin/sh",
       "-c",
       "echo $RAFT_TEST_KEPT $RAFT_TEST_CHANGED $RAFT_TEST_ADDED"},
      {{"RAFT_TEST_CHANGED", "new"}, {"RAFT_TEST_ADDED", "added = x"}});

  CPPUNIT_ASSERT_EQUAL("kept new added = x\n"s, finished.output);
}

// And goes on afterwards.
TEST(reading_ends_at_the_deadline) {
  ChildProcess cat(
      {.command = {"/bin/cat"}, .captures_stdout = true, .has_input = true});
  std::string text = "before ";

  CPPUNIT_ASSERT(!cat.read_output(text, deadline_in_ms(10)));
  CPPUNIT_ASSERT(!cat.read_output(text, Clock::now()));
  cat.write_input("after");
  CPPUNIT_ASSERT(cat.read_output(text, patience()));
  CPPUNIT_ASSERT_EQUAL("before after"s, text);
  cat.close_input();
  CPPUNIT_ASSERT(!cat.read_output(text, patience()));
}

// The child runs on.
TEST(waiting_ends_at_the_deadline) {
  ChildProcess cat({.command = {"/bin/cat"}, .has_input = true});

  CPPUNIT_ASSERT(!cat.wait(deadline_in_ms(10)));
  CPPUNIT_ASSERT(!cat.wait(Clock::now()));
  cat.close_input();
  CPPUNIT_ASSERT((ExitStatus{}) == cat.wait(patience()));
}

// Its process id may be another process's by then.
TEST(a_status_is_told_again_and_a_signal_then_does_nothing) {
  ChildProcess child(shell("exit 3"));

  for (int i = 0; i < 3; ++i) {
    CPPUNIT_ASSERT((ExitStatus{.code = 3}) == child.wait(patience()));
    child.send_signal(SIGKILL);
  }
}

// Also a child that would rather not end.
TEST(the_destructor_kills) {
  pid_t pid = 0;
  {
    ChildProcess child(
        {.command = {"/bin/sh", "-c", "trap '' TERM INT; echo ready; cat"},
         .captures_stdout = true,
         .has_input = true});
    pid = child.pid();
    std::string text;
    await_output(child, text, "ready");
    CPPUNIT_ASSERT_EQUAL(0, kill(pid, 0));
  }
  CPPUNIT_ASSERT_EQUAL(-1, kill(pid, 0));
  CPPUNIT_ASSERT_EQUAL(ESRCH, errno);
}

// Whatever the thread that starts it does; our servers wait for signals that
// they block.
TEST(a_child_blocks_no_signal) {
  sigset_t blocked;
  sigset_t before;
  sigemptyset(&blocked);
  for (int signal : {SIGINT, SIGTERM, SIGCHLD}) sigaddset(&blocked, signal);
  CPPUNIT_ASSERT_EQUAL(0, pthread_sigmask(SIG_BLOCK, &blocked, &before));

  const std::uint64_t blocked_bits = signals_of_a_child("SigBlk");

  CPPUNIT_ASSERT_EQUAL(0, pthread_sigmask(SIG_SETMASK, &before, nullptr));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, blocked_bits);
}

// With `nohup server &` the cluster outlives its terminal. SIGPIPE is ignored
// by our choice, not by the user's.
TEST(a_signal_that_was_ignored_stays_ignored) {
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGHUP, SIG_IGN);

  const std::uint64_t ignored_bits = signals_of_a_child("SigIgn");

  std::signal(SIGHUP, SIG_DFL);
  // Of signals from 32 on, libc keeps some for itself.
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{1} << (SIGHUP - 1),
                       ignored_bits & 0x7FFF'FFFF);
}

// As do some programs that start others.
TEST(the_end_of_a_child_is_known_though_a_parent_ignored_sigchld) {
  std::signal(SIGCHLD, SIG_IGN);
  ChildProcess child({.command = {"/bin/sh", "-c", "exit 7"}});

  CPPUNIT_ASSERT((ExitStatus{.code = 7}) == child.wait(patience()));
}

// Or the end of the first one's input would come with the second one's end.
TEST(a_child_does_not_hold_the_pipes_of_another_one) {
  ChildProcess first({.command = {"/bin/cat"}, .has_input = true});
  ChildProcess second({.command = {"/bin/cat"}, .has_input = true});

  first.close_input();

  CPPUNIT_ASSERT((ExitStatus{}) == first.wait(patience()));
  CPPUNIT_ASSERT(!second.wait(Clock::now()));
}

// There is nothing to go on with.
TEST(a_program_that_cannot_be_started_ends_ours) {
  const Finished finished =
      run_to_end({kTestProgram, "start", "/no/such/program"});

  CPPUNIT_ASSERT_EQUAL("exited with status 1"s, describe(finished.status));
  CPPUNIT_ASSERT_EQUAL(
      "error: cannot start /no/such/program: No such file or directory\n"s,
      finished.error);
}

}  // namespace raft::child_process_test
