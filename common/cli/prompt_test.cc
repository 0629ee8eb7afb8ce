// The prompt on a terminal. prompt.transcript has lines from a pipe.
#include "common/cli/prompt.h"

#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <poll.h>
#include <sys/stat.h>
#include <termios.h>
#include <unistd.h>

#include "common/program/child_process.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::prompt_test {

using namespace std::string_literals;

constexpr char kProgram[] = "tests/support/test_program";

// The prompt on a terminal of its own.
class Terminal {
 public:
  explicit Terminal(const TemporaryDirectory& home)
      : keys_(open_terminal()),
        process_({.command = {"/bin/sh",
                              "-c",
                              "exec \"$0\" prompt stage1_client <\"$1\" "
                              ">\"$1\" 2>&1",
                              kProgram,
                              ptsname(keys_)},
                  // A bare machine has no locale.
                  .environment = {{"HOME", home.path()},
                                  {"LANG", ""},
                                  {"LC_ALL", ""},
                                  {"LC_CTYPE", ""},
                                  {"TERM", "vt100"}}}) {}

  ~Terminal() { close(keys_); }

  Terminal(const Terminal&) = delete;
  Terminal& operator=(const Terminal&) = delete;

  void type(const std::string& keys) {
    CPPUNIT_ASSERT_EQUAL(static_cast<ssize_t>(keys.size()),
                         write(keys_, keys.data(), keys.size()));
  }

  // Returns when `part` has come since the last such call.
  void await(const std::string& part) {
    std::size_t at = 0;
    while ((at = shown_.find(part)) == std::string::npos) {
      pollfd wanted{.fd = keys_, .events = POLLIN, .revents = 0};
      char chunk[4096];
      const bool is_ready = poll(&wanted, 1, 50'000) == 1;
      const ssize_t size = is_ready ? read(keys_, chunk, sizeof chunk) : 0;
      CPPUNIT_ASSERT_MESSAGE("no \"" + part + "\" in " + shown_, size > 0);
      shown_.append(chunk, static_cast<std::size_t>(size));
    }
    shown_.erase(0, at + part.size());
  }

  // How the process ended. Types `keys` until then: a Ctrl-D that comes between
  // the prompt and the change of the terminal's mode is a NUL in the line,
  // which Ctrl-U empties.
  std::string end(const std::string& keys) {
    const Deadline deadline = patience();
    while (true) {
      type(keys);
      if (const auto status = process_.wait(deadline_in_ms(50))) {
        return describe(*status);
      }
      CPPUNIT_ASSERT(Clock::now() < deadline);
    }
  }

 private:
  static int open_terminal() {
    const int keys = posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC);
    CPPUNIT_ASSERT(keys >= 0);
    CPPUNIT_ASSERT_EQUAL(0, grantpt(keys));
    CPPUNIT_ASSERT_EQUAL(0, unlockpt(keys));
    // As terminals do. Until the prompt takes over, the kernel edits the line,
    // and must delete whole characters, too.
    termios settings = {};
    CPPUNIT_ASSERT_EQUAL(0, tcgetattr(keys, &settings));
    settings.c_iflag |= IUTF8;
    CPPUNIT_ASSERT_EQUAL(0, tcsetattr(keys, TCSANOW, &settings));
    return keys;
  }

  const int keys_;
  std::string shown_;
  ChildProcess process_;
};

// Tab finishes a command's name; Ctrl-D ends it.
TEST(a_terminal_has_a_prompt_and_completion) {
  const TemporaryDirectory home;
  Terminal terminal(home);
  terminal.await(
      "stage1_client at 127.0.0.1:7001; \"help\" lists the "
      "commands\r\n");
  terminal.await("raft> ");
  terminal.type("de\tk\n");
  terminal.await("[delete][k] 77\r\n");
  terminal.await("raft> ");

  CPPUNIT_ASSERT_EQUAL("exited with status 0"s, terminal.end("\x15\x04"));
}

// Values may be secrets. Arrow-up brings back lines of the last session, with
// characters of any length.
TEST(a_terminal_has_a_history_that_only_its_owner_can_read) {
  const TemporaryDirectory home;
  {
    Terminal terminal(home);
    terminal.await("raft> ");
    terminal.type("put Zoë \"é € 😀\"\n");
    terminal.await("[put][Zoë][é € 😀] 77\r\n");
    terminal.await("raft> ");
    CPPUNIT_ASSERT_EQUAL("exited with status 0"s, terminal.end("exit\n"));
  }
  struct stat file {};
  const std::string name = home.file(".raft_client_history");
  CPPUNIT_ASSERT_EQUAL(0, stat(name.c_str(), &file));
  CPPUNIT_ASSERT_EQUAL(mode_t{0600}, file.st_mode & mode_t{0777});

  Terminal terminal(home);
  terminal.await("raft> ");
  terminal.type("\x10\x10\n");  // Ctrl-P, as arrow-up: before "exit"
  terminal.await("[put][Zoë][é € 😀] 77\r\n");
}

// Unlike a script, a person sees the error before typing the next command.
TEST(a_terminal_goes_on_after_a_failure_and_asks_for_the_rest_of_a_command) {
  const TemporaryDirectory home;
  Terminal terminal(home);
  for (const std::string line : {"nope\n", "put k status4\n", "put k 'a\n"}) {
    terminal.await("raft> ");
    terminal.type(line);
  }
  terminal.await("\n> ");
  terminal.type("b'\n");
  terminal.await("[put][k][a\r\nb] 77\r\n");
  terminal.await("raft> ");

  CPPUNIT_ASSERT_EQUAL("exited with status 0"s, terminal.end("exit\n"));
}

// A half of a character would be no UTF-8.
TEST(a_terminal_deletes_whole_characters) {
  const TemporaryDirectory home;
  Terminal terminal(home);
  terminal.await("raft> ");
  terminal.type("put k éa€é\x7F\x7F\n");
  terminal.await("[put][k][éa] 77\r\n");
}

TEST(tab_lists_the_commands_that_fit_and_beeps_if_none_does) {
  const TemporaryDirectory home;
  Terminal terminal(home);
  terminal.await("raft> ");
  terminal.type("\t");
  terminal.await("help  exit  get  put  delete  cas  status  \r\n");
  terminal.type("x\t");
  terminal.await("\a");
}

TEST(a_history_that_cannot_be_saved_is_reported) {
  const TemporaryDirectory home;
  const std::string history = home.file(".raft_client_history");
  std::filesystem::create_directory(history);
  Terminal terminal(home);
  terminal.await("raft> ");
  terminal.type("exit\n");
  terminal.await("error: cannot save the history in " + history +
                 ": Is a directory\r\n");
}

}  // namespace raft::prompt_test
