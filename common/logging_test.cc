// One event, one line, from the chosen level on.
#include "common/logging.h"

#include <cstdlib>
#include <string>
#include <vector>

#include "tests/support/captured_stderr.h"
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

}  // namespace raft::logging_test
