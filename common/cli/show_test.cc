// What the client prints of a stored text, at a terminal and into a file.
#include "common/cli/show.h"

#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <termios.h>
#include <unistd.h>

#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::show_test {

using namespace std::string_literals;

// Runs `act` while stdout and stderr are the file at `path`.
template <typename Act>
void with_output_in(const std::string& path, const Act& act) {
  std::fflush(stdout);
  const int output = dup(STDOUT_FILENO);
  const int error = dup(STDERR_FILENO);
  const int file = open(path.c_str(), O_WRONLY | O_NOCTTY);
  dup2(file, STDOUT_FILENO);
  dup2(file, STDERR_FILENO);
  act();
  std::fflush(stdout);
  dup2(output, STDOUT_FILENO);
  dup2(error, STDERR_FILENO);
  for (const int descriptor : {output, error, file}) close(descriptor);
}

std::string in_file(const Reply& reply, const ClientOptions& options) {
  const TemporaryDirectory directory;
  const std::string file = directory.write("output", "");
  with_output_in(file, [&] { show(reply, options); });
  return text_of_file(file);
}

// Returns what a terminal gets while `act` runs.
template <typename Act>
std::string at_terminal(const Act& act) {
  const int screen = posix_openpt(O_RDWR | O_NOCTTY);
  CPPUNIT_ASSERT_EQUAL(0, grantpt(screen));
  CPPUNIT_ASSERT_EQUAL(0, unlockpt(screen));
  termios settings = {};
  CPPUNIT_ASSERT_EQUAL(0, tcgetattr(screen, &settings));
  cfmakeraw(&settings);  // so that a newline gets no CR
  CPPUNIT_ASSERT_EQUAL(0, tcsetattr(screen, TCSANOW, &settings));
  with_output_in(ptsname(screen), act);
  std::string shown;
  for (char byte = 0; read(screen, &byte, 1) == 1;) shown += byte;
  close(screen);
  return shown;
}

std::string at_terminal(const Reply& reply, const ClientOptions& options) {
  return at_terminal([&] { show(reply, options); });
}

Reply with_value(const std::string& value) {
  return {.outcome = Outcome::kDone, .value = value};
}

TEST(a_list_quotes_only_what_could_be_mistaken) {
  const Reply list{.outcome = Outcome::kDone,
                   .entries = {{"a b", R"({"é": "C:\new"})"},
                               {"empty", ""},
                               {"k\tey", "x\nbob\t\\\"é"},
                               {"\"k\"", "\033\0\x7F\u009B"s}}};
  const std::string expected =
      "a b\t{\"é\": \"C:\\new\"}\n"
      "empty\t\n"
      R"("k\tey")"
      "\t"
      R"("x\nbob\t\\\"é")"
      "\n"
      R"("\"k\"")"
      "\t"
      R"("\033\000\177\302\233")"
      "\n";

  CPPUNIT_ASSERT_EQUAL(expected, in_file(list, {.command = {"list"}}));
  CPPUNIT_ASSERT_EQUAL(expected,
                       in_file(list, {.prefix = true, .command = {"watch"}}));
}

// An empty line means that the key was deleted.
TEST(a_watched_value_is_one_line_that_is_not_blank) {
  const auto watched = [](const std::string& value) {
    return in_file(with_value(value), {.command = {"watch"}});
  };

  CPPUNIT_ASSERT_EQUAL("a b\n"s, watched("a b"));
  CPPUNIT_ASSERT_EQUAL("\"\"\n"s, watched(""));
  CPPUNIT_ASSERT_EQUAL("\" \"\n"s, watched(" "));
  CPPUNIT_ASSERT_EQUAL("\"a\\n\"\n"s, watched("a\n"));
}

TEST(a_single_value_is_exact_unless_it_would_control_a_terminal) {
  for (const std::string command : {"get", "run", "ask"}) {
    const ClientOptions options{.command = {command}};

    CPPUNIT_ASSERT_EQUAL("a\033[2J\r\n"s,
                         in_file(with_value("a\033[2J\r"), options));
    CPPUNIT_ASSERT_EQUAL("\"a\\033[2J\\r\"\n"s,
                         at_terminal(with_value("a\033[2J\r"), options));
    CPPUNIT_ASSERT_EQUAL("a\tb\né\n"s,
                         at_terminal(with_value("a\tb\né"), options));
  }
}

// JSON itself escapes only the controls below the space.
TEST(neither_json_nor_a_message_controls_a_terminal) {
  const Reply reply{.message = "no \033[2J", .json = "\"\u009B2J\""};

  CPPUNIT_ASSERT_EQUAL("error: no \\u001B[2J\n"s,
                       at_terminal(reply, {.command = {"run"}}));
  CPPUNIT_ASSERT_EQUAL("\"\\u009B2J\"\n"s,
                       at_terminal(reply, {.json = true, .command = {"run"}}));
}

TEST(a_backup_is_not_written_to_a_terminal) {
  bool is_accepted = true;

  at_terminal([&] {
    is_accepted =
        parse_command("stage8_membership", {"snapshot", "--output", "-"})
            .has_value();
  });

  CPPUNIT_ASSERT(!is_accepted);
}

}  // namespace raft::show_test
