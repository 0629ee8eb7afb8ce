// One event, one line, from the chosen level on.
#include "common/logging.h"

#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <string>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>
#include <vector>

#include "tests/support/captured_stderr.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::logging_test {

using namespace std::string_literals;

std::string levels_logged_from(const std::string& level) {
  CPPUNIT_ASSERT(init_logging(level));
  const CapturedStderr log;
  log_error("e");
  log_warning("w");
  log_information("i");
  log_debug("d");
  std::string levels;
  for (const std::string& line : log.lines()) levels += line.back();
  return levels;
}

constexpr std::size_t kTimeBytes = sizeof "2026-01-31 12:00:00.123 " - 1;

// Logs an error while `descriptor` is the process's stderr.
void log_to(int descriptor, const std::string& line) {
  const int original = dup(STDERR_FILENO);
  dup2(descriptor, STDERR_FILENO);
  log_error(line);
  dup2(original, STDERR_FILENO);
  close(original);
}

// Logs "lost" twice to a file that has only so much room, and then "kept" when
// it has enough. Returns the file's text.
std::string logged_around_a_full_disk(rlim_t room_bytes) {
  CPPUNIT_ASSERT(init_logging("error"));
  const TemporaryDirectory directory;
  const std::string path = directory.write("output", "");
  const int file = open(path.c_str(), O_WRONLY);
  rlimit usual = {};
  CPPUNIT_ASSERT_EQUAL(0, getrlimit(RLIMIT_FSIZE, &usual));
  const rlimit full = {.rlim_cur = room_bytes, .rlim_max = usual.rlim_max};
  std::signal(SIGXFSZ, SIG_IGN);

  CPPUNIT_ASSERT_EQUAL(0, setrlimit(RLIMIT_FSIZE, &full));
  log_to(file, "lost");
  log_to(file, "lost");
  CPPUNIT_ASSERT_EQUAL(0, setrlimit(RLIMIT_FSIZE, &usual));
  log_to(file, "kept");

  close(file);
  return text_of_file(path);
}

// In this order.
TEST(a_line_has_the_time_the_level_and_the_event) {
  CPPUNIT_ASSERT(init_logging("debug"));
  const CapturedStderr log;
  log_error("one");
  log_warning("two");
  log_information("three %s {}");
  log_debug("é");

  const std::vector<std::string> expected = {
      "Error one", "Warning two", "Information three %s {}", "Debug é"};
  CPPUNIT_ASSERT(expected == log.lines());
}

// A line may quote a client, or a replicated program.
TEST(no_line_controls_a_terminal) {
  CPPUNIT_ASSERT(init_logging("debug"));
  const CapturedStderr log;
  log_error("a\033[2J\u009B2J\x9B");

  const std::vector<std::string> expected = {R"(Error a [2J\u009B2J\x9B)"};
  CPPUNIT_ASSERT(expected == log.lines());
}

// And what is graver.
TEST(a_level_prints_its_own_lines_and_graver_ones) {
  CPPUNIT_ASSERT_EQUAL(""s, levels_logged_from("none"));
  CPPUNIT_ASSERT_EQUAL(""s, levels_logged_from("fatal"));
  CPPUNIT_ASSERT_EQUAL(""s, levels_logged_from("critical"));
  CPPUNIT_ASSERT_EQUAL("e"s, levels_logged_from("error"));
  CPPUNIT_ASSERT_EQUAL("ew"s, levels_logged_from("warning"));
  CPPUNIT_ASSERT_EQUAL("ew"s, levels_logged_from("notice"));
  CPPUNIT_ASSERT_EQUAL("ewi"s, levels_logged_from("information"));
  CPPUNIT_ASSERT_EQUAL("ewid"s, levels_logged_from("debug"));
  CPPUNIT_ASSERT_EQUAL("ewid"s, levels_logged_from("trace"));
}

// Or a client could write lines of its own into the log.
TEST(an_event_stays_one_line) {
  CPPUNIT_ASSERT(init_logging("information"));
  const CapturedStderr log;
  log_information("a\nb\r\nc\td\0e\x1B"s + "f");

  const std::vector<std::string> expected = {"Information a b  c d e f"};
  CPPUNIT_ASSERT(expected == log.lines());
}

// Otherwise the lines of two nodes in one terminal could run together. This
// kind of socket delivers each write as a message of its own.
TEST(a_line_and_its_newline_are_one_write) {
  CPPUNIT_ASSERT(init_logging("error"));
  int ends[2] = {};
  CPPUNIT_ASSERT_EQUAL(0, socketpair(AF_UNIX, SOCK_DGRAM, 0, ends));

  for (const std::string& event : {"short"s, std::string(20'000, 'x')}) {
    log_to(ends[0], event);

    std::string first(30'000, '\0');
    const auto size = recv(ends[1], first.data(), first.size(), MSG_DONTWAIT);
    CPPUNIT_ASSERT(size > 0);
    first.resize(static_cast<std::size_t>(size));
    CPPUNIT_ASSERT_EQUAL("Error " + event + "\n", first.substr(kTimeBytes));
  }
  for (const int end : ends) close(end);
}

TEST(logging_resumes_after_a_failed_write) {
  CPPUNIT_ASSERT_EQUAL("Error kept\n"s,
                       logged_around_a_full_disk(0).erase(0, kTimeBytes));
}

TEST(a_line_that_was_cut_short_does_not_join_the_next_one) {
  const std::string fits = "Error lo";

  std::string text = logged_around_a_full_disk(kTimeBytes + fits.size());

  text.erase(0, kTimeBytes).erase(fits.size() + 1, kTimeBytes);
  CPPUNIT_ASSERT_EQUAL(fits + "\nError kept\n", text);
}

TEST(a_users_text_cannot_leave_its_quotes) {
  for (const auto& [text, quoted] :
       std::vector<std::pair<std::string, std::string>>{
           {"", R"("")"},
           {"grün 青", R"("grün 青")"},
           {R"(a" "b\)", R"("a\" \"b\\")"},
           {"a\n\r\x1B[2J\0"s, R"("a\n\u000D\u001B[2J\u0000")"},
           {"\u0085\u2028\u202E", R"("\u0085\u2028\u202E")"},
           {"\xFF\xC3", R"("\xFF\xC3")"},
           {std::string(41, 'a'),
            '"' + std::string(40, 'a') + "\"... (41 bytes)"}}) {
    CPPUNIT_ASSERT_EQUAL(quoted, quoted_for_log(text));
  }
}

// A service may redirect stderr to a file, and still inherits the variable.
TEST(a_line_has_its_time_unless_stderr_itself_is_the_journal) {
  setenv("JOURNAL_STREAM", "0:0", 1);

  CPPUNIT_ASSERT_EQUAL("e"s, levels_logged_from("error"));
}

// The journal would give a line with <8> the service's default priority.
TEST(a_trace_line_has_the_lowest_priority_that_the_journal_knows) {
  struct stat file = {};
  CPPUNIT_ASSERT_EQUAL(0, fstat(STDERR_FILENO, &file));
  const std::string stream =
      std::to_string(file.st_dev) + ":" + std::to_string(file.st_ino);
  setenv("JOURNAL_STREAM", stream.c_str(), 1);
  CPPUNIT_ASSERT(init_logging("trace"));
  const CapturedStderr log;

  log_warning("w");
  log_trace("t");

  CPPUNIT_ASSERT_EQUAL("<4>w\n<7>t\n"s, log.text());
}

}  // namespace raft::logging_test
